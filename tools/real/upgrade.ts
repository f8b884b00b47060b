/**
 * `node tools/real/upgrade.ts`: tests that a student's swarm survives a host upgrade from Debian 12 to 13, which
 * takes the engine from 20.10 to 26, and then a move of the engine's programs to the paths that Docker's own
 * packages use. Each stage is a separate Debian tree (debian.sh) whose programs run on this host's kernel.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ClusterHost } from '../../src/host/index.ts';
import { run } from '../../src/backend/cluster/command.ts';
import { ControlGroups } from '../../src/backend/cluster/control-groups.ts';
import { groupOf } from '../../src/backend/cluster/prepare.ts';
import { Checks, until } from './checks.ts';
import { comeTo, enter, typeAt } from './member.ts';
import { endBackend, startBackendIn, type OwnBackend } from './own-backend.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/upgrade.ts

Test that clusters survive a Debian upgrade (requires root)`);

const STATE = '/var/lib/drydock-proof-upgrade';
const WORK = [
  'echo of a pupil >index.html',
  `printf 'FROM nginx\\nCOPY index.html /usr/share/nginx/html/\\n' | docker build -q -t mine -f - .`,
  'docker run --rm -v kept:/kept busybox sh -c "echo in a volume >/kept/file"',
  'docker swarm init --advertise-addr eth0',
  'docker service create -d --name web -p 80:80 --constraint node.role==manager --no-resolve-image mine',
].join('; ');
const CALL = 'curl -sm3 --retry 60 --retry-delay 2 --retry-all-errors localhost:80';
const LAB_IMAGES = [
  "docker run --rm python sh -c 'pip install -q flask && flask --version'",
  'docker run -d --name db redis; docker run -d -p 5000:5000 registry:2',
  'for i in $(seq 30); do docker exec db redis-cli ping && break; sleep 1; done',
  'curl -s --retry 30 --retry-all-errors localhost:5000/v2/_catalog',
].join('; ');

const checks = new Checks();
const { check } = checks;
const older = debian(12);
const newer = debian(13);
const moved = `${newer}-ce`;
clear();
mkdirSync(STATE, { mode: 0o700 });
let backend: OwnBackend | undefined;
let cluster: ClusterHost;
try {
  const cookie = await work();
  await upgrade(cookie);
  await movePrograms(cookie);
} finally {
  if (backend) await endBackend(backend);
  clear();
}
checks.end();

async function work(): Promise<string> {
  backend = await startBackendIn(older, STATE);
  const cookie = await enter(backend.link);
  cluster = await comeTo(backend.link, 2, cookie);
  await typeAt(cluster, 'node1', WORK);
  await joinSwarm('node2');
  await checkWork('on Debian 12', ['20', '20']);
  return cookie;
}

async function upgrade(cookie: string): Promise<void> {
  await stop();
  await start(newer, cookie);
  await checkWork('after the upgrade, still running', ['20', '20']);
  await joinSwarm(await cluster.addNode());
  await cluster.chaos('restart node2');
  await checkWork('after restarting a node and adding one', ['20', '26', '26']);
  await switchOff();
  await start(newer, cookie);
  await checkWork('after a power cycle', ['26', '26', '26']);
}

async function movePrograms(cookie: string): Promise<void> {
  await switchOff();
  // Copy with hard links, leaving the original tree unchanged.
  await run(['cp', '-al', newer, moved]);
  writeFileSync(join(moved, 'var/lib/dpkg/info/containerd.io.list'), '');
  const own = ['dockerd', 'docker-proxy', 'docker-init', 'runc'].flatMap((name) => [
    '-o',
    '-name',
    name,
  ]);
  const found = await run(['find', join(moved, 'usr/sbin'), '-false', ...own]);
  check(
    'Debian and Docker install dockerd in different folders',
    found.includes('/dockerd'),
    found,
  );
  for (const path of found.trim().split('\n'))
    await run([
      'sh',
      '-c',
      'cp -L --remove-destination "$1" "$2"; rm "$1"',
      'sh',
      path,
      join(moved, 'usr/bin', basename(path)),
    ]);
  await start(moved, cookie);
  await checkWork("with the programs where Docker's packages put them", ['26', '26', '26']);
  const fresh = await comeTo(backend!.link, 1);
  const page = await typeAt(fresh, 'node1', `docker run -d --init -p 80:80 nginx; ${CALL}`);
  check('a new student gets a cluster', page.includes('Welcome to nginx'), page);
  const served = await typeAt(fresh, 'node1', LAB_IMAGES);
  check(
    "the lab images are built from that Debian's programs",
    /Flask 3[^]*PONG[^]*"repositories"/.test(served),
    served,
  );
  await fresh.stop();

  await switchOff();
  const dockerd = join(moved, 'usr/bin/dockerd');
  const hidden = join(moved, 'usr/local/bin/dockerd');
  renameSync(dockerd, hidden);
  const told = await start(moved, cookie).then(() => 'started', String);
  checks.broken("with dockerd in a folder that nodes can't see", told === 'started');
  // host-check.test.ts has the message. Only this test can show that Docker's packages are detected.
  check("the suggested fix keeps Docker's packages installed", told.includes('docker-ce'), told);
  renameSync(hidden, dockerd);
  rmSync(join(STATE, 'seed'), { recursive: true });
  const lost = await start(moved, cookie).then(findWork, String);
  checks.broken('without the files that the older Debian created', isWhole(lost), lost);
}

/** `engines` lists the expected major version of Docker Engine on each node. */
async function checkWork(when: string, engines: readonly string[]): Promise<void> {
  const nodes = engines.map((_, i) => `node${i + 1}`);
  const all = (line: string) => Promise.all(nodes.map((node) => typeAt(cluster, node, line)));
  const versions = await all(`docker version -f 'engine {{.Server.Version}}'`);
  const majors = versions.map((text) => /engine (\d+)\./.exec(text)?.[1]);
  check(
    `${when}: the engines are ${engines.join(', ')}`,
    `${majors}` === `${engines}`,
    `${versions}`,
  );
  const pages = await all(CALL);
  const answers = pages.every((page) => page.includes('of a pupil'));
  check('  the service responds on each node', answers, `${pages}`);
  const found = await findWork();
  check('  the file, image and volume are intact, and the Hub works', isWhole(found), found);
}

function findWork(): Promise<string> {
  const volume = 'docker run --rm -v kept:/kept mine cat /kept/file';
  return typeAt(cluster, 'node1', `cat index.html; ${volume}; docker pull -q alpine`);
}

function isWhole(found: string): boolean {
  return /of a pupil[^]*in a volume[^]*library\/alpine:latest/.test(found);
}

async function joinSwarm(node: string): Promise<void> {
  const told = await typeAt(cluster, 'node1', 'docker swarm join-token worker');
  await typeAt(cluster, node, /docker swarm join .*:2377/.exec(told)![0]);
}

/** Starts a backend, configured so that its clusters are powered off one second after the backend stops. */
async function start(tree: string, cookie: string): Promise<void> {
  backend = await startBackendIn(tree, STATE, '--resume', '1s');
  cluster = await comeTo(backend.link, 2, cookie);
}

/** Stops the backend as systemd does. */
async function stop(): Promise<void> {
  await cluster.stop();
  backend!.process.kill('SIGTERM');
  await backend!.ended;
  backend = undefined;
}

/**
 * Stops the backend, then waits until its clusters power off, which happens when no new backend takes them
 * over in time.
 */
async function switchOff(): Promise<void> {
  await stop();
  await until(() => new ControlGroups(groupOf(STATE)).processes('.').length === 0);
}

function debian(version: number): string {
  const script = join(import.meta.dirname, 'debian.sh');
  return execFileSync('sh', [script, String(version)], { encoding: 'utf8' }).trim();
}

function clear(): void {
  for (const folder of [STATE, moved]) rmSync(folder, { recursive: true, force: true });
}
