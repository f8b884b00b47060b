/** Tests of the advice in free play. */
import { expect, test } from 'vitest';
import { RELEASES } from '../../api/versions/index.ts';
import { commandsOf } from '../../docker/cli/index.ts';
import { factText, type Chain } from '../../model/why/index.ts';
import { adviceTexts } from './advise.ts';
import { terminals } from './testdata/terminals.ts';
import { SUBCOMMANDS } from './typed.ts';

const WEB = 'docker run -d --name web nginx';

/** Types each line, which may start with `nodeN$`, and lists it with its advice. Long lines are wrapped. */
async function transcript({ type }: ReturnType<typeof terminals>, lines: readonly string[]) {
  const said = [];
  for (const line of lines) {
    const [, node = 'node1', text = ''] = /^(?:(node\d)\$ )?(.*)$/s.exec(line)!;
    said.push(`${line}\n  ${(await type(text, { node })) || 'no advice'}`);
  }
  return said.join('\n').replace(/(?=.{92})(.{1,90}) /g, '$1\n  ');
}

test('typing mistakes', async () => {
  const { type } = terminals(1);
  for (const slip of [
    'Docker run -d --name web nginx',
    'dokcer run -d --name web nginx',
    'doker run -d --name web nginx',
    'run -d --name web nginx',
    'docker rnu -d --name web nginx',
    'docker run -d -name web nginx',
    'docker run –d —name web nginx',
    'docker run-d --name web nginx',
    `[node1] ~ # ${WEB}`,
    `# ${WEB}`,
  ])
    expect((await type(slip)).split(' | ')[1], slip).toBe(WEB);
  expect(await type('service ls')).toBe('without-docker | docker service ls');
  expect(await type('docker compose pu')).toMatch(/^unknown-command/);
  expect(await type('docker swarm join --token <token> <ip>:2377')).toMatch(/^token-without-swarm/);
  await type(`${WEB}; docker swarm init`);
  expect(await type('docker pull <name>')).toBe('placeholder-example | docker pull nginx');
  expect(await type('docker build -t <name> .')).toMatch(/^placeholder(?!-)/);
  expect(await type('docker logs <container>')).toBe('placeholder-example | docker logs web');
  expect(await type('docker swarm join --token <token> a')).toContain(
    '{worker-token} 192.168.0.11',
  );
});

test('correct commands get no advice', { tags: ['slow'] }, async () => {
  const { type } = terminals(1);
  for (const line of [
    WEB,
    'echo docker stop wbe',
    'false && docker sevice ls',
    'docker service ls --help',
    'docker exec web false',
    'docker exec web find /etc -name motd',
    "docker ps --format '{{.Names}}'",
    'docker run --rm alpine echo hello',
    'docker run hello-world',
    'docker stop web',
    'docker events',
    'docker swarm init',
    'docker service create --name nginx1 --replicas 2 nginx:1.12',
    'docker service update --image nginx:1.13 nginx1',
  ])
    expect(await type(line), line).toBe('');
});

test('a healthy wait gets no advice, and one that is stuck does', { tags: ['slow'] }, async () => {
  const { type } = terminals(1);
  await type('docker swarm init; docker service create -q --name web --replicas 3 nginx:alpine');
  expect(await type('docker service update --force --update-delay 5m web')).toBe('');
  expect(await type('docker service create --mode replicated-job alpine sleep 999')).toBe('');
  const stuck = 'docker service create --constraint node.labels.a==b nginx:alpine';
  expect(await type(stuck)).not.toBe('');
});

test('terminals that accept no commands', async () => {
  const { type } = terminals(1);
  expect(await type('echo "web')).toBe('open-quote | ^C');
  for (const keys of ['\x03', '"\r']) expect(await type('echo "web', { keys })).toBe('');
  const shell = 'docker run --rm -it alpine';
  for (const keys of ['docker ps\r', '\x03'])
    expect(await type(shell, { keys })).toBe('container-shell | exit');
  expect(await type(shell, { keys: 'vim\r' })).toBe('');
  expect(await type('docker run --name front nginx')).toBe('attached | ^C');
  expect(await type('docker run --name calm alpine sleep 999', { keys: '\x03' })).toBe(
    'ignores-interrupt | docker kill calm',
  );
  await type("echo 'services: {web: {image: nginx}}' > compose.yaml");
  for (const line of ['docker events', 'docker compose up'])
    expect(await type(line, { isUnread: true })).toBe('endless | ^C');
});

test('mistakes with containers', { tags: ['slow'] }, async () => {
  const said = await transcript(terminals(2), [
    'docker run -d --name web ngnix:alpine',
    'docker run -d --name web -p 80:80 nginx:alpine',
    'docker stop wbe',
    'docker logs nginx',
    'node2$ docker logs web',
    'docker exec web bash',
    'docker run -d --name site -p 80:80 nginx',
    'docker run -d --name web redis',
    'docker stop web',
    'docker exec web ps',
    'docker run -d --name late nginx -p 81:80',
    'docker run -d --name turned -p 80:8080 nginx',
    'docker ps',
    'docker rm -f turned',
  ]);
  expect(said).toMatchInlineSnapshot(`
    "docker run -d --name web ngnix:alpine
      name-typo | docker run -d --name web nginx:alpine
    docker run -d --name web -p 80:80 nginx:alpine
      no advice
    docker stop wbe
      name-typo | docker stop web
    docker logs nginx
      image-not-container | docker logs web
    node2$ docker logs web
      container-elsewhere | docker logs web
    docker exec web bash
      no-bash | docker exec web sh
    docker run -d --name site -p 80:80 nginx
      port-held-by-container | docker rm -f site && docker run -d --name site -p 8080:80 nginx
    docker run -d --name web redis
      name-taken | docker run -d --name web2 redis
    docker stop web
      no advice
    docker exec web ps
      stopped-by-command | docker start web
    docker run -d --name late nginx -p 81:80
      flag-after-image | docker rm -f late && docker run -d --name late -p 81:80 nginx
    docker run -d --name turned -p 80:8080 nginx
      ports-swapped | docker rm -f turned && docker run -d --name turned -p 8080:80 nginx
    docker ps
      ports-swapped | docker rm -f turned && docker run -d --name turned -p 8080:80 nginx
    docker rm -f turned
      no advice"
  `);
});

test('mistakes with swarms and services', { tags: ['slow'] }, async () => {
  const join = 'docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1';
  const said = await transcript(terminals(2), [
    'docker service ls',
    'docker swarm init',
    'docker swarm init',
    'node2$ docker swarm init',
    `node2$ docker swarm leave -f; ${join}`,
    'node2$ docker node ls',
    'node2$ ssh node1 docker node ls',
    'docker service create -d --name shop -p 90:80 nginx',
    'docker service scale shp=3',
    'docker service create -d --name b -p 90:80 nginx',
    'docker service create -d --name db postgrs',
    'docker service create -d --name c --constraint disk==ssd nginx',
    'docker service create -d --name d --replicas 3 -p mode=host,published=81,target=80 nginx',
    'docker node promote node2',
    'chaos crash node2; sleep 20',
    'docker node ls',
  ]);
  expect(said).toMatchInlineSnapshot(`
    "docker service ls
      not-in-swarm | docker swarm init --advertise-addr eth0 && docker service ls
    docker swarm init
      no advice
    docker swarm init
      already-in-swarm
    node2$ docker swarm init
      two-swarms | node2$ docker swarm leave --force && docker swarm join --token $(ssh node1
      docker swarm join-token -q worker) 192.168.0.11:2377
    node2$ docker swarm leave -f; docker swarm join --token $(ssh node1 docker swarm
      join-token -q worker) node1
      no advice
    node2$ docker node ls
      not-a-manager | docker node ls
    node2$ ssh node1 docker node ls
      no advice
    docker service create -d --name shop -p 90:80 nginx
      no advice
    docker service scale shp=3
      name-typo | docker service scale shop=3
    docker service create -d --name b -p 90:80 nginx
      service-port-taken | docker service create -d --name b -p 8090:80 nginx
    docker service create -d --name db postgrs
      name-typo
    docker service create -d --name c --constraint disk==ssd nginx
      constraint-key-unknown | docker service update -d --constraint-rm disk==ssd c
    docker service create -d --name d --replicas 3 -p mode=host,published=81,target=80 nginx
      host-port-busy | docker service update -d --publish-rm
      published=81,target=80,protocol=tcp,mode=host --publish-add
      published=81,target=80,protocol=tcp d
    docker node promote node2
      no advice
    chaos crash node2; sleep 20
      no advice
    docker node ls
      node-off | chaos restart node2"
  `);
});

test('a command that converged isn’t said to wait after a crash', { tags: ['slow'] }, async () => {
  const { type } = terminals(2);
  await type('docker swarm init --advertise-addr eth0');
  await type('ssh node2 docker swarm join --token $(docker swarm join-token -q worker) node1');
  const create = 'docker service create -q --name web --replicas 3 nginx';
  expect(await type(`${create}; sleep 2; chaos crash node2`)).toBe('');
});

test('SUBCOMMANDS are commands of the CLI', () => {
  const names = commandsOf(RELEASES.at(-1)!).commands.map(({ name }) => name);
  expect(SUBCOMMANDS.filter((name) => !names.includes(name))).toEqual([]);
});

test.each([
  [{ kind: 'idle-command', server: 'web', command: 'sh' }, 1],
  [{ kind: 'image-only-local', nodes: ['node1'] }, 1],
  [{ kind: 'memory-limit', mebibytes: 64 }, 2],
  [{ kind: 'no-bash' }, 2],
])('the cause %j is shown with the link before it only if it names nothing', (cause, count) => {
  const facts = [{ kind: 'no-tty' }, { kind: 'nothing-listens', server: 'web' }, cause];
  const shownBy = { node: 'node1', command: 'docker ps' };
  const links = facts.map((fact) => ({ fact, relation: 'because', shownBy }) as const);
  const chain: Chain = { subject: { type: 'command' }, verdict: 'cause', links, fixes: [] };
  const [, text] = adviceTexts({ kind: 'finding', about: { node: 'node1', text: '' }, chain });
  expect(text).toBe(links.slice(-count).map(factText).join(' '));
});
