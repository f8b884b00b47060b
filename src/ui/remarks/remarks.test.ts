import { expect, test } from 'vitest';
import { commandsOf, type Command, type Group } from '../../docker/cli';
import { InlineCluster } from '../../host/inline';
import { hubNamed, isHubRepository } from '../../docker/hub';
import { RELEASES } from '../../api/versions';
import { DOCKER_WORDS } from './docker-words';
import { WELL_KNOWN } from './names';
import { remarkOn } from './remarks';

const SECOND = 1_000_000;

/** A room where lines are typed, and what is remarked on each: "text | node$ command". */
function room(nodes = 3) {
  const cluster = new InlineCluster({ seed: 1, nodes });
  cluster.runFor(SECOND);
  const look = () => Object.fromEntries(cluster.nodes.map((name) => [name, cluster.screen(name)]));
  const after = (node: string, text: string, unread?: string): string => {
    const before = look();
    cluster.exec(node, text, { timeoutUs: 20 * SECOND });
    cluster.runFor(6 * SECOND);
    const remark = remarkOn({ node, text }, { screens: look(), before, unread });
    if (!remark) return '';
    const { command, interrupts } = remark;
    const [where, what] = command ? [command.node, command.text] : [interrupts, '^C'];
    return `${remark.text}${where === undefined ? '' : ` | ${where}$ ${what}`}`;
  };
  const token = (role: string) =>
    cluster.exec('node1', `docker swarm join-token -q ${role}`).stdout.trim();
  return { cluster, after, token };
}

test('who is in which swarm', () => {
  const { after, token } = room(4);
  const init = 'docker swarm init --advertise-addr eth0';
  expect(after('node1', 'docker service ls')).toBe(
    `node1 is in no swarm, and there is none yet. This makes one: | node1$ ${init}`,
  );
  expect(after('node2', 'docker swarm join --token <token> <ip>:2377')).toBe(
    `<token> holds the place of a token, which a swarm gives out. There is none yet: | node1$ ${init}`,
  );
  expect(after('node1', init)).toBe('');
  expect(after('node1', init)).toMatch(
    /^node1 is in a swarm already.* \| node1\$ docker swarm join-token worker$/,
  );

  const join = 'docker swarm join --token {worker-token} 192.168.0.11:2377';
  expect(after('node2', 'docker swarm join --token <token> 192.168.0.11:2377')).toBe(
    `<token> holds the place of the token that node1 gives out. This is the whole line: | node2$ ${join}`,
  );
  expect(after('node2', join)).toContain(`This is the whole line: | node2$ ${join}`);

  expect(after('node2', 'docker swarm init')).toBe(
    'node2 and node1 are two swarms now, each with a leader of its own. To bring node2 into that of node1:' +
      ` | node2$ docker swarm leave --force && ${join}`,
  );
  const typed = join.replace('{worker-token}', token('worker'));
  expect(after('node2', typed)).toBe(
    'node2 has a swarm of its own, and a machine is in one at a time. It has to leave that first:' +
      ` | node2$ docker swarm leave --force && ${join}`,
  );
  expect(after('node2', `docker swarm leave --force && ${typed}`)).toBe('');
  expect(after('node2', typed)).toBe(
    'node2 is in this swarm already. node3 is not yet. Who belongs to it: | node1$ docker node ls',
  );
  expect(after('node2', 'docker node ls')).toBe(
    'node2 is a worker: it runs tasks, and does not know the swarm. Ask node1, which leads it:' +
      ' | node1$ docker node ls',
  );
  expect(after('node3', 'docker service create nginx')).toBe(
    'node3 is in no swarm. Ask node1, which leads it: | node1$ docker service create nginx',
  );
  expect(after('node1', 'docker node ls')).toBe('');
  // Somebody else is asked.
  expect(after('node3', 'DOCKER_HOST=ssh://node1 docker node ls')).toBe('');
  expect(after('node3', 'ssh node1 docker node ls')).toBe('');
});

test('majorities: promoting to two, and losing one of them', () => {
  const { cluster, after, token } = room(3);
  after('node1', 'docker swarm init --advertise-addr eth0');
  const join = `docker swarm join --token ${token('worker')} 192.168.0.11:2377`;
  expect(after('node2', join)).toBe('');
  expect(after('node3', join)).toBe('');
  expect(after('node1', 'docker node promote node2')).toBe(
    '2 managers: a majority is 2, so none may be lost, no more than with 1. With 3 it would be 1:' +
      ' | node1$ docker node promote node3',
  );
  cluster.chaos('crash node2');
  cluster.runFor(30 * SECOND);
  expect(after('node1', 'docker node ls')).toBe(
    'Of 2 managers 2 have to agree, and only node1 runs: nobody can change the swarm. ' +
      'It goes on once node2 is back: | node1$ chaos start node2',
  );
  cluster.chaos('start node2');
  cluster.runFor(30 * SECOND);
  expect(after('node1', 'docker node promote node3')).toBe('');
  expect(after('node3', 'docker swarm leave --force')).toBe(
    'node3 has left, but still counts as a manager: of 3 it takes 2, and 2 are left. ' +
      'Demoted first, it would not count any more: | node1$ docker node demote node3',
  );
});

test('words and names that are mistyped', () => {
  const { after } = room(2);
  const said = (line: string, node = 'node1') => after(node, line).split(' | ');
  expect(after('node1', 'swarm init')).toBe(
    '`swarm` is no program, but a word of `docker`: | node1$ docker swarm init',
  );
  expect(said('run -d nginx')[1]).toBe('node1$ docker run -d nginx');
  expect(after('node1', 'docker swarm innit')).toBe(
    '`docker swarm` has no innit, but init: | node1$ docker swarm init',
  );
  expect(said('docker sevice ls')[1]).toBe('node1$ docker service ls');
  expect(after('node1', 'docker run -d --name web ngnix:alpine')).toBe(
    'Neither this machine nor the Hub has an image ngnix, but nginx:' +
      ' | node1$ docker run -d --name web nginx:alpine',
  );
  expect(after('node1', 'docker run -d --name web nginx:alpine')).toBe('');
  expect(after('node1', 'docker stop wbe')).toBe(
    'There is no container wbe, but web: | node1$ docker stop web',
  );
  expect(after('node2', 'docker logs web')).toBe(
    'An engine knows the containers of its own machine, and this one is on node1: | node1$ docker logs web',
  );
  expect(after('node1', 'docker logs <container>')).toBe(
    '<container> holds the place of something of yours, web for example: | node1$ docker logs web',
  );
  expect(after('node1', "docker ps --format '{{.Names}}'")).toBe('');

  after('node1', 'docker swarm init');
  expect(after('node1', 'docker service create -d --name shop redis')).toBe('');
  expect(after('node1', 'docker service ps shpo')).toBe(
    'There is no service shpo, but shop: | node1$ docker service ps shop',
  );
  expect(after('node1', 'docker service scale shp=3')).toContain(
    '| node1$ docker service scale shop=3',
  );
  expect(after('node1', 'docker service scale -d shop=3')).toBe('');
  expect(after('node1', 'docker service rm shop')).toBe('');
  expect(said('docker service create -d --name db postgrs')[1]).toBe(
    'node1$ docker service rm db && docker service create -d --name db postgres',
  );
});

test('slips of a first `docker run`', () => {
  const { after } = room(1);
  const offered = (line: string) => after('node1', line).split(' | node1$ ')[1];
  const meant = 'docker run -d --name web nginx';
  expect(offered('Docker run -d --name web nginx')).toBe(meant);
  expect(offered('docker run -d -name web nginx')).toBe(meant);
  expect(offered('docker run -d –name web nginx')).toBe(meant);
  expect(offered('docker run-d --name web nginx')).toBe(meant);
  expect(offered('docker run nginx -d --name web')).toBe(meant);
  expect(offered('docker run -d --name site -p 80:8080 nginx')).toBe(
    'docker rm -f site && docker run -d --name site -p 8080:80 nginx',
  );
  expect(after('node1', 'docker exec site find /etc -name motd')).toBe('');
  expect(after('node1', 'docker run --rm nginx find /etc -name motd')).toBe('');
  expect(after('node1', 'docker run --name redis -d nginx')).toBe('');
});

test('what only one can have, and terminals that are held', () => {
  const { after } = room(1);
  expect(after('node1', 'docker run -d --name web -p 80:80 nginx')).toBe('');
  expect(after('node1', 'docker run -d --name site -p 80:80 nginx')).toBe(
    'Port 80 belongs to the container web, and a port belongs to one at a time. 8080 is free:' +
      ' | node1$ docker rm site && docker run -d --name site -p 8080:80 nginx',
  );
  expect(after('node1', 'docker rm site && docker run -d --name site -p 8080:80 nginx')).toBe('');
  expect(after('node1', 'docker run -d --name web redis')).toBe(
    'A container web runs already, and a name belongs to one at a time. Another name is free:' +
      ' | node1$ docker run -d --name web2 redis',
  );
  after('node1', 'docker stop web');
  expect(after('node1', 'docker run -d --name web redis')).toContain(
    '| node1$ docker rm web && docker run -d --name web redis',
  );
  after('node1', 'docker swarm init');
  expect(after('node1', 'docker service create -d --name a -p 90:80 nginx')).toBe('');
  expect(after('node1', 'docker service create -d --name b -p 90:80 nginx')).toBe(
    'Port 90 belongs to the service a, and a port belongs to one at a time. 8090 is free:' +
      ' | node1$ docker service create -d --name b -p 8090:80 nginx',
  );
  expect(after('node1', 'docker swarm init --force-new-cluster')).toBe('');
  expect(after('node1', 'docker run --name front nginx')).toBe(
    'This terminal belongs to front until Ctrl-C ends it. With -d, a container runs in the background.' +
      ' | node1$ ^C',
  );
  expect(after('node1', 'docker run --rm alpine echo hello')).toBe('');
  expect(after('node1', 'docker events', 'node1')).toBe(
    '`docker events` goes on until you end it, and does not read what you type. Ctrl-C ends it. | node1$ ^C',
  );
  expect(after('node1', 'docker events')).toBe('');
});

test('services that do not do what was meant', () => {
  const { after } = room(1);
  after('node1', 'docker swarm init');
  const create = 'docker service create -d --name';
  expect(after('node1', `${create} web --constraint 'disk==ssd' nginx:1.12`)).toBe(
    '"disk" is nothing that a node has, so this holds on 0 of 1 node. A label of a node is asked for by its' +
      " full name: | node1$ docker service update -d --constraint-rm 'disk==ssd'" +
      " --constraint-add 'node.labels.disk==ssd' web",
  );
  expect(after('node1', "docker service update -d --constraint-rm 'disk==ssd' web")).toBe('');
  expect(after('node1', 'docker service update -d --image nginx:1.13 web')).toContain(
    'web has no health check',
  );
  const port = '--publish mode=host,published=8080,target=80';
  const mesh =
    'docker service update -d --publish-rm published=8080,target=80,mode=host --publish-add published=8080,target=80 api';
  expect(after('node1', `${create} api --replicas 4 ${port} nginx`)).toMatch(
    new RegExp(`4 replicas on 1 node leave 3 waiting.*${mesh}$`),
  );
  expect(after('node1', mesh)).toBe('');
  expect(after('node1', 'docker service ps api --format {{.CurrentState}} | grep -c Running')).toBe(
    '',
  );
});

test('the words of docker are those of its command line', () => {
  const namesOf = (item: Command | Group) => [
    item.name,
    ...('aliases' in item ? (item.aliases ?? []) : []),
  ];
  const found: Record<string, Set<string>> = {};
  const add = (group: string, { commands }: Group) => {
    for (const item of commands) (found[group] ??= new Set()).add(item.name);
    for (const name of commands.flatMap(namesOf)) found[group]!.add(name);
  };
  for (const release of RELEASES) {
    const root = commandsOf(release);
    add('', root);
    for (const item of root.commands)
      if (item.kind === 'group' && !item.isPlugin) add(item.name, item);
  }
  const words = Object.fromEntries(
    Object.entries(found).map(([group, names]) => [group, [...names].toSorted().join(' ')]),
  );
  expect(DOCKER_WORDS).toEqual(words);
});

test('what is well known is on the Hub', () => {
  expect(
    WELL_KNOWN.filter((name) => !isHubRepository(hubNamed('real'), `library/${name}`)),
  ).toEqual([]);
});
