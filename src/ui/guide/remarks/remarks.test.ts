import { expect, test } from 'vitest';
import { commandsOf } from '../../../docker/cli';
import { hubNamed, isHubRepository } from '../../../docker/hub';
import { RELEASES } from '../../../api/versions';
import { WELL_KNOWN } from './names';
import { terminals } from './testdata/learner';
import { tipText } from './tip-words';
import { SUBCOMMANDS } from './typed';

const SECOND = 1_000_000;

/** A cluster to type commands in. Each returns its tip as "text | node$ command". */
function room(nodes = 3) {
  const { cluster, type } = terminals(nodes);
  const after = (node: string, text: string, unread?: string): string => {
    const remark = type(node, text, { unread });
    if (!remark) return '';
    const { command, interrupts } = remark;
    const [where, what] = command ? [command.node, command.text] : [interrupts, '^C'];
    return `${tipText(remark)}${where === undefined ? '' : ` | ${where}$ ${what}`}`;
  };
  const token = (role: string) =>
    cluster.exec('node1', `docker swarm join-token -q ${role}`).stdout.trim();
  return { cluster, after, token, type };
}

test('swarm membership', () => {
  const { after, token } = room(4);
  const init = 'docker swarm init --advertise-addr eth0';
  expect(after('node1', 'docker service ls')).toBe(
    `node1 is not in a swarm, and none exists yet. To create one: | node1$ ${init}`,
  );
  expect(after('node2', 'docker swarm join --token <token> <ip>:2377')).toBe(
    `<token> is a placeholder for a join token. Create a swarm first to get one: | node1$ ${init}`,
  );
  expect(after('node1', init)).toBe('');
  expect(after('node1', init)).toMatch(
    /^node1 is already in a swarm.* \| node1\$ docker swarm join-token worker$/,
  );

  const join = 'docker swarm join --token {worker-token} 192.168.0.11:2377';
  expect(after('node2', 'docker swarm join --token <token> 192.168.0.11:2377')).toBe(
    `<token> is a placeholder for the join token that node1 issues. Here is the full command: | node2$ ${join}`,
  );
  expect(after('node2', join)).toContain(`Here is the full command: | node2$ ${join}`);

  expect(after('node2', 'docker swarm init')).toBe(
    "node2 and node1 are now two separate swarms, each with its own leader. To move node2 into node1's swarm:" +
      ` | node2$ docker swarm leave --force && ${join}`,
  );
  const typed = join.replace('{worker-token}', token('worker'));
  expect(after('node2', typed)).toBe(
    'node2 is already in another swarm, and a node can only be in one. It must leave that swarm first:' +
      ` | node2$ docker swarm leave --force && ${join}`,
  );
  expect(after('node2', `docker swarm leave --force && ${typed}`)).toBe('');
  expect(after('node2', typed)).toBe(
    "node2 is already in this swarm. node3 hasn't joined yet. To list its nodes: | node1$ docker node ls",
  );
  expect(after('node2', 'docker node ls')).toBe(
    'node2 is a worker, and only managers can view or change the swarm. Run this on the leader, node1:' +
      ' | node1$ docker node ls',
  );
  expect(after('node3', 'docker service create nginx')).toBe(
    'node3 is not in a swarm. Run this on the leader, node1: | node1$ docker service create nginx',
  );
  expect(after('node1', 'docker node ls')).toBe('');
  // These commands go to a remote engine.
  expect(after('node3', 'DOCKER_HOST=ssh://node1 docker node ls')).toBe('');
  expect(after('node3', 'ssh node1 docker node ls')).toBe('');
});

test('quorum: promoting to two managers, and losing one', () => {
  const { cluster, after, token } = room(3);
  after('node1', 'docker swarm init --advertise-addr eth0');
  const join = `docker swarm join --token ${token('worker')} 192.168.0.11:2377`;
  expect(after('node2', join)).toBe('');
  expect(after('node3', join)).toBe('');
  expect(after('node1', 'docker node promote node2')).toBe(
    'With 2 managers the quorum is 2, so the swarm tolerates no failures, the same as with 1. With 3 it would tolerate 1:' +
      ' | node1$ docker node promote node3',
  );
  cluster.chaos('crash node2');
  cluster.runFor(30 * SECOND);
  expect(after('node1', 'docker node ls')).toBe(
    "A quorum is 2 of 2 managers, but only node1 is running, so the swarm can't be changed. " +
      'It recovers when node2 is back: | node1$ chaos start node2',
  );
  cluster.chaos('start node2');
  cluster.runFor(30 * SECOND);
  expect(after('node1', 'docker node promote node3')).toBe('');
  expect(after('node3', 'docker swarm leave --force')).toBe(
    'node3 has left, but still counts as a manager. A quorum is 2 of 3, and 2 remain. ' +
      'Demote it so that it no longer counts: | node1$ docker node demote node3',
  );
});

test('words and names that are mistyped', () => {
  const { after } = room(2);
  const said = (line: string, node = 'node1') => after(node, line).split(' | ');
  expect(after('node1', 'swarm init')).toBe(
    '`swarm` is a subcommand of `docker`, not a program: | node1$ docker swarm init',
  );
  expect(said('run -d nginx')[1]).toBe('node1$ docker run -d nginx');
  expect(after('node1', 'docker swarm innit')).toBe(
    '`docker swarm` has no command innit. Did you mean init? | node1$ docker swarm init',
  );
  expect(said('docker sevice ls')[1]).toBe('node1$ docker service ls');
  expect(after('node1', 'docker run -d --name web ngnix:alpine')).toBe(
    'There is no image named ngnix on this node or on Docker Hub. Did you mean nginx?' +
      ' | node1$ docker run -d --name web nginx:alpine',
  );
  expect(after('node1', 'docker run -d --name web nginx:alpine')).toBe('');
  expect(after('node1', 'docker stop wbe')).toBe(
    'There is no container named wbe. Did you mean web? | node1$ docker stop web',
  );
  expect(after('node2', 'docker logs web')).toBe(
    'Each engine only manages its own containers, and this one is on node1: | node1$ docker logs web',
  );
  expect(after('node1', 'docker logs <container>')).toBe(
    '<container> is a placeholder. Replace it with your own value, such as web: | node1$ docker logs web',
  );
  expect(after('node1', "docker ps --format '{{.Names}}'")).toBe('');

  after('node1', 'docker swarm init');
  expect(after('node1', 'docker service create -d --name shop redis')).toBe('');
  expect(after('node1', 'docker service ps shpo')).toBe(
    'There is no service named shpo. Did you mean shop? | node1$ docker service ps shop',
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

test('mistakes in a first `docker run`', () => {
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

test('port and name conflicts, and busy terminals', () => {
  const { after } = room(1);
  expect(after('node1', 'docker run -d --name web -p 80:80 nginx')).toBe('');
  expect(after('node1', 'docker run -d --name site -p 80:80 nginx')).toBe(
    'Port 80 is already published by the container web. Port 8080 is free:' +
      ' | node1$ docker rm site && docker run -d --name site -p 8080:80 nginx',
  );
  expect(after('node1', 'docker rm site && docker run -d --name site -p 8080:80 nginx')).toBe('');
  expect(after('node1', 'docker run -d --name web redis')).toBe(
    'A container named web is already running, and names must be unique. Use another name:' +
      ' | node1$ docker run -d --name web2 redis',
  );
  after('node1', 'docker stop web');
  expect(after('node1', 'docker run -d --name web redis')).toContain(
    '| node1$ docker rm web && docker run -d --name web redis',
  );
  after('node1', 'docker swarm init');
  expect(after('node1', 'docker service create -d --name a -p 90:80 nginx')).toBe('');
  expect(after('node1', 'docker service create -d --name b -p 90:80 nginx')).toBe(
    'Port 90 is already published by the service a. Port 8090 is free:' +
      ' | node1$ docker service create -d --name b -p 8090:80 nginx',
  );
  expect(after('node1', 'docker swarm init --force-new-cluster')).toBe('');
  expect(after('node1', 'docker run --name front nginx')).toBe(
    'This terminal is attached to front. Press Ctrl-C to stop it. Use -d to run a container in the background.' +
      ' | node1$ ^C',
  );
  expect(after('node1', 'docker run --rm alpine echo hello')).toBe('');
  expect(after('node1', 'docker events', 'node1')).toBe(
    '`docker events` runs until you stop it, and ignores what you type. Press Ctrl-C to stop it. | node1$ ^C',
  );
  expect(after('node1', 'docker events')).toBe('');
});

test('services that do not do what was meant', () => {
  const { after } = room(1);
  after('node1', 'docker swarm init');
  const create = 'docker service create -d --name';
  expect(after('node1', `${create} web --constraint 'disk==ssd' nginx:1.12`)).toBe(
    '"disk" is not a node attribute, so the constraint matches 0 of 1 node. Node labels need the prefix' +
      " `node.labels`: | node1$ docker service update -d --constraint-rm 'disk==ssd'" +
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
    new RegExp(`4 replicas on 1 node leave 3 pending.*${mesh}$`),
  );
  expect(after('node1', mesh)).toBe('');
  expect(after('node1', 'docker service ps api --format {{.CurrentState}} | grep -c Running')).toBe(
    '',
  );
});

test('tips follow what ran, not what was typed', () => {
  const { cluster, after } = room(1);
  after('node1', 'docker run -d --name web nginx:alpine');
  for (const line of [
    'echo docker stop wbe',
    'false && docker sevice ls',
    'docker service ls --help',
    'docker exec web false',
    'docker logs --tail 1 web',
  ])
    expect(after('node1', line), line).toBe('');
  const typo = 'There is no container named wbe. Did you mean web?';
  cluster.writeFile('node1', '/root/stop.sh', 'docker stop wbe');
  expect(after('node1', 'sh stop.sh')).toBe(typo);
  expect(after('node1', 'echo wbe | xargs docker stop')).toBe(
    `${typo} | node1$ echo web | xargs docker stop`,
  );
  expect(after('node1', 'docker ps\rdocker logs wbe')).toBe(`${typo} | node1$ docker logs web`);
  expect(after('node1', 'service ls')).toContain('| node1$ docker service ls');
  expect(after('node1', 'docker compose pu')).toContain('`docker compose` has no command pu');
});

test('an update that was rolled back gets no tip about health checks', () => {
  const { after } = room(1);
  after('node1', 'docker swarm init');
  after('node1', 'docker service create --name web --update-failure-action rollback nginx:1.28');
  expect(after('node1', 'docker service update --image nginx:1.29 --args false web')).toBe('');
});

test('SUBCOMMANDS are commands of the CLI', () => {
  const names = commandsOf(RELEASES.at(-1)!).commands.map(({ name }) => name);
  expect(SUBCOMMANDS.filter((name) => !names.includes(name))).toEqual([]);
});

test('the well-known images are on Docker Hub', () => {
  expect(
    WELL_KNOWN.filter((name) => !isHubRepository(hubNamed('real'), `library/${name}`)),
  ).toEqual([]);
});

test('the tip about a worker ends with the step that asked the worker on purpose', () => {
  const { type, after, token } = room(2);
  after('node1', 'docker swarm init --advertise-addr eth0');
  after('node2', `docker swarm join --token ${token('worker')} 192.168.0.11:2377`);
  const text = 'docker node ls';
  const lesson = { earlier: [], shown: [], solution: [], typed: [], isDone: true };
  const tip = (intended: string[], isPast: boolean) =>
    type('node2', text, { lesson: { ...lesson, intended, directory: undefined }, isPast });
  expect(tip([text], false)?.tip.kind).toBe('asked-worker');
  expect(tip([], true)?.tip.kind).toBe('asked-worker');
  expect(tip([text], true)).toBeUndefined();
});

test.each([
  ['docker run --name web nginx -d -p 80:80'],
  ['docker run -d --name web nginx -p 80:80'],
  ['docker run -d --rm --name web nginx -p 80:80'],
  ['docker run -dit --name web alpine -e A=1'],
  ['docker run -d --name web nginx -p 80:80', 'docker run -d --name web nginx -p 80:80'],
  ['docker create --name web nginx', 'docker rm web && docker run -d --name web nginx -p 80:80'],
])('the command that is offered after `%s` starts the container, case %#', (...lines) => {
  const { cluster, type } = room(1);
  const remark = lines.map((line) => type('node1', line)).at(-1)!;
  expect(type('node1', remark.command!.text)).toBeUndefined();
  expect(cluster.exec('node1', 'docker ps --format {{.Names}}').stdout).toBe('web\n');
});
