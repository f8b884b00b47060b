/**
 * `node tools/real/attach.ts`: tests a backend that is attached read-only to an existing swarm of three real
 * engines (over Unix sockets, and TCP with TLS). Reading the swarm's state must work, and every attempt to
 * change it must fail.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { jsonRequest } from '../../src/api/index.ts';
import { decodeUtf8 } from '../../src/lib/base/index.ts';
import type { ClusterHost, ClusterUpdate } from '../../src/host/index.ts';
import { READ_ONLY } from '../../src/backend/attach/permitted.ts';
import { run } from '../../src/backend/cluster/command.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { Checks, until } from './checks.ts';
import { joinBackend } from './member.ts';
import { TEST_STATE, makeCluster, shell, withGround } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/attach.ts

Test --attach against a real swarm (requires root)`);

const MAIN = fileURLToPath(new URL('../../src/backend/main.ts', import.meta.url));
const TLS_PORT = 2376;
/**
 * A script that creates TLS certificates for the engine and for the backend, which connects to it at
 * 127.0.0.1.
 */
const CERTIFICATES = `set -e; cd "$0"
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=ca -keyout ca-key.pem -out ca.pem
for who in server client; do
  openssl req -newkey rsa:2048 -nodes -subj /CN=$who -keyout $who-key.pem -out $who.csr
  printf 'subjectAltName=IP:127.0.0.1\\nextendedKeyUsage=%sAuth\\n' $who >$who.ext
  openssl x509 -req -in $who.csr -CA ca.pem -CAkey ca-key.pem -CAcreateserial -extfile $who.ext \\
    -days 2 -out $who.pem
done
cp client.pem cert.pem; cp client-key.pem key.pem`;
const TLS_ENGINE =
  `dockerd -H unix:///run/docker.sock -H tcp://0.0.0.0:${TLS_PORT} --storage-driver overlay2 --tlsverify ` +
  '--tlscacert /srv/tls/ca.pem --tlscert /srv/tls/server.pem --tlskey /srv/tls/server-key.pem ' +
  '>>/var/log/dockerd.log 2>&1 &';

/**
 * Commands that try to change a swarm that is attached read-only. The test types them into a terminal on the
 * page; each must be rejected and change nothing.
 */
const CHANGES = [
  'docker run -d busybox sleep 9',
  'docker run --privileged -v /:/host busybox sh',
  'docker rm -f $(docker ps -aq)',
  'docker exec $(docker ps -q | head -1) touch /x',
  'docker cp /etc/passwd $(docker ps -q | head -1):/',
  'docker service create busybox sleep 9',
  'docker service update --env-add A=1 web',
  'docker service update --force web',
  'docker service rm web',
  'docker node update --availability drain node1',
  'docker node demote node2',
  'docker swarm leave --force',
  'docker swarm join-token manager',
  'docker swarm unlock-key',
  'docker network create n',
  'docker volume create v',
  'docker system prune -af',
  'docker pull busybox',
  'echo FROM busybox | docker build -',
  'echo FROM busybox | DOCKER_BUILDKIT=1 docker build -',
  'curl -sS --unix-socket /run/docker.sock -X POST d/containers/create',
  'curl -sS --unix-socket /run/docker.sock --path-as-is d/images/../swarm',
];

const checks = new Checks();
const { check } = checks;

await withGround(async (ground) => {
  const cluster = await makeCluster(ground, 'attached', 3);
  await formSwarm(cluster);
  const tls = await serveOverTls(cluster);
  // Restarting node3's engine replaced a task, so wait for the new one.
  await until(async () => (await shell(cluster, 'node3', 'docker ps -q')) !== '');
  await until(async () => (await recordsOf(cluster)).includes('3/3'));
  const before = await recordsOf(cluster);
  const hosts = ['node1', 'node2'].map((name) => `unix://${cluster.machine(name)!.socket}`);
  const wrong = await start(['unix:///nowhere/docker.sock'], {});
  check('startup fails if a host is wrong', wrong.links.length === 0, wrong.told);
  const { backend, links, told } = await start([...hosts, tls.host], {
    DOCKER_CERT_PATH: tls.folder,
  });
  try {
    check('the backend starts, with one engine over TLS', links.length === 2, told);
    await look(await joinBackend(links[0]!, 3));
    const after = await recordsOf(cluster);
    check('the swarm is unchanged', after === before, `${before}became\n${after}`);
  } finally {
    backend.kill('SIGINT');
    tls.close();
    await cluster.end();
  }
});
checks.end();

async function formSwarm(cluster: ManagedCluster): Promise<void> {
  await shell(cluster, 'node1', 'docker swarm init --advertise-addr eth0');
  for (const [node, role] of [
    ['node2', 'manager'],
    ['node3', 'worker'],
  ] as const) {
    const token = (await shell(cluster, 'node1', `docker swarm join-token -q ${role}`)).trim();
    await shell(cluster, node, `docker swarm join --token ${token} node1:2377`);
  }
  await shell(
    cluster,
    'node1',
    'docker service create --name web --mode global busybox sleep 100000',
  );
}

/** Restarts node3's engine with a TCP port, and forwards a host port to it. */
async function serveOverTls(cluster: ManagedCluster) {
  const machine = cluster.machine('node3')!;
  const folder = join(TEST_STATE, 'sessions/attached/tls');
  mkdirSync(folder, { recursive: true });
  await run(['sh', '-c', CERTIFICATES, folder]);
  await shell(cluster, 'node3', 'mkdir /srv/tls');
  for (const file of ['ca.pem', 'server.pem', 'server-key.pem']) {
    const input = readFileSync(join(folder, file));
    await machine.execute(['sh', '-c', `cat >/srv/tls/${file}`], { input });
  }
  await machine.stopEngine();
  await shell(cluster, 'node3', TLS_ENGINE);
  await until(async () => (await shell(cluster, 'node3', 'docker info -f ok')).startsWith('ok'));
  const proxy = createServer((caller) => {
    const engine = cluster.dial('node3', TLS_PORT);
    for (const end of [caller, engine]) end.on('error', () => undefined);
    caller.pipe(engine).pipe(caller);
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  const { port } = proxy.address() as AddressInfo;
  return { host: `tcp://127.0.0.1:${port}`, folder, close: () => proxy.close() };
}

/**
 * Returns a listing of the swarm's nodes, services, tasks, containers, images, networks and volumes, which a
 * user would expect to stay unchanged.
 */
async function recordsOf(cluster: ManagedCluster): Promise<string> {
  const line =
    'docker node ls --format "{{.Hostname}} {{.Availability}} {{.ManagerStatus}}"; docker service ls; ' +
    'docker service ps -q web; docker ps -aq; docker images -q; docker network ls -q; docker volume ls -q';
  return shell(cluster, 'node1', line);
}

/** Starts a backend and waits until it prints its links or exits. */
async function start(hosts: readonly string[], environment: NodeJS.ProcessEnv) {
  const state = join(TEST_STATE, 'visitor');
  const flags = ['--port', '0', '--state', state, '--attach', ...hosts];
  const backend: ChildProcess = spawn(process.execPath, [MAIN, ...flags], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...environment },
  });
  const lines: string[] = [];
  for (const stream of [backend.stdout!, backend.stderr!]) {
    createInterface({ input: stream }).on('line', (line) => lines.push(line));
  }
  const links = () => lines.flatMap((line) => /http\S+join=\S+/.exec(line)?.[0] ?? []);
  await until(() => links().length === 2 || backend.exitCode !== null);
  return { backend, links: links(), told: lines.join('\n') };
}

async function look(host: ClusterHost): Promise<void> {
  const seen: { last?: ClusterUpdate; screens: ClusterUpdate['screens'] } = { screens: {} };
  host.subscribe((update) => {
    seen.last = update;
    seen.screens = { ...seen.screens, ...update.screens };
  });
  await host.start();
  const screens = () => Object.values(seen.screens);
  await until(() => Promise.resolve(screens().filter((s) => s.containers.length > 0).length === 3));
  check('the page shows three nodes, each with its container', true);
  const tasks = seen.screens['node1']?.cluster?.tasks.length ?? 0;
  check("the page sees the managers' records", tasks >= 3, `${tasks} tasks`);
  const id = seen.screens['node3']!.containers[0]!.Id;
  const facts = await host.look('node3', jsonRequest('GET', `/xray/containers/${id}`));
  const text = decodeUtf8(facts.body);
  check('the Containers view shows processes, over TLS', text.includes('sleep 100000'), text);
  const chaos = await host.chaos('crash node1');
  check('chaos is refused', chaos.exitCode === 1, chaos.text);
  const ask = await terminalOf(host, 'node1');
  const list = await ask('docker node ls');
  check('a terminal answers `docker node ls`', /node3 +Ready/.test(list), list);
  for (const line of CHANGES) {
    const answer = await ask(line);
    check(`refused: ${line}`, answer.includes(READ_ONLY), answer);
  }
  const out = await ask('curl -sm2 http://192.168.0.11:80; ls /home /var/lib; cat /etc/shadow');
  check("a terminal can't access the host's network or files", !/root:|docker/.test(out), out);
  await host.stop();
}

/** Types commands one at a time and returns the output of each. */
async function terminalOf(host: ClusterHost, node: string) {
  let text = '';
  const line = host.openTerminal(node, 200, 50, {
    data: (data) => void (text += data),
    closed: () => (text += '(closed)'),
  });
  const prompt = () => Promise.resolve(/ # (\x1b\[K)?$/.test(text) || text.endsWith('(closed)'));
  await until(prompt);
  return async (command: string) => {
    text = '';
    line.write(`${command}\r`);
    await until(() => Promise.resolve(text.includes('\n')));
    await until(prompt);
    return text;
  };
}
