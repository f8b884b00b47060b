/**
 * `node tools/real/keep.ts`: tests that a student's work survives events on the host: a killed backend, an upgrade
 * of the programs that images are made from, a start with a wrong flag, Ctrl-C, and a period of downtime.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { jsonRequest } from '../../src/api/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../src/lib/base/index.ts';
import type { ClusterHost } from '../../src/host/index.ts';
import { run } from '../../src/backend/cluster/command.ts';
import { ControlGroups } from '../../src/backend/cluster/control-groups.ts';
import { groupOf } from '../../src/backend/cluster/prepare.ts';
import { SHUTS_DOWN } from '../../src/backend/server/session.ts';
import { TIME_LIMIT } from '../../src/backend/server/sessions.ts';
import { Checks, happens } from './checks.ts';
import { comeTo, enter, typeAt } from './member.ts';
import { endBackend, startBackend } from './own-backend.ts';
import { TEST_STATE } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/keep.ts

Test that clusters survive server restarts and time limits (requires root)`);

const FLAGS = ['--resume', '20s'];
/** A folder with different images than at the first start, as after an upgrade. */
const IMAGES = join(TEST_STATE, 'more-images');
/** The snapshot is on the new template disk only, so it tells new nodes from old ones. */
const UPGRADED = [...FLAGS, '--images', IMAGES, '--repo', 'teacher/todo=e2e/repositories/todo'];
const CLONE = 'GIT_ALLOW_PROTOCOL=file git clone -q https://github.com/teacher/todo; ls todo';
const PUSH =
  'docker login -u alice -p harbor; docker pull alpine; docker tag alpine alice/app; docker push alice/app';

const checks = new Checks();
const { check } = checks;
const first = await startBackend(...FLAGS);
const cookie = await enter(first.link);
const cluster = await come(first.link);
await cluster.writeFile('node1', '/root/work', encodeUtf8('of a pupil'), 0o644);
const classmate = await enter(first.link);
await typeAt(await comeTo(first.link, 1, classmate), 'node1', PUSH);
const made = await engineOf(cluster);
first.process.kill('SIGKILL');
await first.ended;

const wrong = await startBackend(...FLAGS, '--cert', '/etc/hosts').then(() => 'started', String);
check('startup with an invalid flag fails', wrong.includes('--cert'), wrong);

await makeArchive();
const second = await startBackend(...UPGRADED, '--on-interrupt', 'ask');
const again = await come(second.link);
const found = await engineOf(again);
check('engines keep running after kill -9 and an upgrade', found === made, `${made} ${found}`);
const added = await again.addNode().catch(String);
check('a node can still be added to the cluster', added === 'node3', added);
await clearNodes(second.link);
// With `--on-interrupt ask` but no terminal to ask on, the backend keeps the cluster when it gets Ctrl-C.
await endBackend(second);

const groups = new ControlGroups(groupOf(TEST_STATE));
check(
  "clusters don't run forever without a backend",
  await happens(() => groups.processes('.').length === 0, 90),
);
const third = await startBackend(...UPGRADED, '--idle', '20s');
// Collect notices from the beginning, because the idle warning may arrive while the nodes are still starting.
const told: string[] = [];
const woken = await comeTo(third.link, 2, cookie, told);
const file = await woken.look('node1', jsonRequest('GET', '/xray/files?path=/root/work'));
check(
  "the cluster's files are still there later",
  decodeUtf8(file.body) === 'of a pupil',
  decodeUtf8(file.body),
);
const [id = ''] = (await engineOf(woken)).split(' ');
check('its engine is restarted', made.startsWith(`${id} `), id);

const isOver = await happens(() => told.some((text) => text.startsWith(TIME_LIMIT)), 90);
check('an idle user is warned first', told.join().includes(SHUTS_DOWN));
check('the idle cluster is then powered off', isOver, told.join('\n'));
const back = await come(third.link);
check('the idle cluster can be resumed', (await engineOf(back)).startsWith(`${id} `));
third.process.kill('SIGKILL');
await third.ended;
rmSync(join(TEST_STATE, 'sessions', cookie.split('.')[1]!, 'cluster.json'));
const fourth = await startBackend(...UPGRADED);
checks.broken('without its record', (await engineOf(await come(fourth.link))).startsWith(`${id} `));
await endBackend(fourth);
rmSync(IMAGES, { recursive: true });
checks.end();

function come(link: string): Promise<ClusterHost> {
  return comeTo(link, 2, cookie);
}

/** Tests **Clear the nodes** on a cluster from before the upgrade. */
async function clearNodes(link: string): Promise<void> {
  const host = await comeTo(link, 1, classmate);
  const before = await typeAt(host, 'node1', CLONE);
  const { origin } = new URL(link);
  const headers = { cookie: classmate, origin };
  const answer = await fetch(`${origin}/reset?nodes=2`, { method: 'POST', headers });
  check("an old cluster's nodes can be cleared", answer.ok, await answer.text());
  const after = await typeAt(host, 'node1', CLONE);
  check('the new nodes have the new template disk', after.includes('Dockerfile'), after);
  checks.broken('on the old nodes', before.includes('Dockerfile'), before);
  const state = await typeAt(host, 'node1', 'ssh node2 systemctl is-active docker');
  check('they have ssh and systemctl', /\bactive/.test(state), state);
  const pulled = await typeAt(host, 'node2', 'docker pull alice/app');
  check('they pull an image that the old nodes pushed', pulled.includes('Downloaded'), pulled);
}

/** Returns the engine's ID, which persists on its disk, and its PID. */
async function engineOf(host: ClusterHost): Promise<string> {
  const [info, pid] = await Promise.all([
    host.requestApi('node1', jsonRequest('GET', '/info')),
    host.look('node1', jsonRequest('GET', '/xray/files?path=/run/docker.pid')),
  ]);
  return `${(JSON.parse(decodeUtf8(info.body)) as { ID: string }).ID} ${decodeUtf8(pid.body)}`;
}

/**
 * Puts an empty image archive in IMAGES, so that the backend's image files differ from those at its first start.
 */
async function makeArchive(): Promise<void> {
  mkdirSync(IMAGES, { recursive: true });
  const archive = join(IMAGES, 'one.tar');
  await run([
    'sh',
    '-c',
    `cd ${IMAGES} && echo '[]' >manifest.json && tar -cf ${archive} manifest.json`,
  ]);
}
