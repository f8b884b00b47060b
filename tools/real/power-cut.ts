/**
 * Tests that a student's work survives a power cut on the host. The script runs twice in an emulated host,
 * which is killed between the runs (kernel.sh). In the first run, two students do some work; in the second,
 * they reconnect. The second student's session record is deliberately deleted.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../src/backend/cluster/command.ts';
import { PRIVATE, replaceFileSync } from '../../src/host/node/write-file.ts';
import { Checks } from './checks.ts';
import { insistOnEmulatedHost } from './emulated-host.ts';
import { comeTo, enter, typeAt } from './member.ts';
import { endBackend, startBackend } from './own-backend.ts';
import { TEST_STATE } from './test-cluster.ts';

insistOnEmulatedHost('power-cut');

const COOKIES = '/root/cookies.json';
const WORK = 'echo of a pupil >work; docker run -d --name web --restart always -p 80:80 nginx';
/**
 * A shell loop that constantly creates and deletes files, so that the power cut interrupts a change to the
 * disk.
 */
const BUSY =
  'while :; do for i in $(seq 40); do mkdir -p busy/$i; seq 999 >busy/$i/file; done; sync busy/7/file; rm -r busy; sleep 1; done';
/**
 * How long to wait for data to reach the disk. Linux flushes dirty data after half a minute, and that happens
 * twice: in the node, then on the host.
 */
const WRITTEN_MS = 75_000;

if (existsSync(COOKIES)) await comeBack(JSON.parse(readFileSync(COOKIES, 'utf8')) as string[]);
else await work();

async function work(): Promise<void> {
  const { link } = await startBackend();
  const cookies = [await enter(link), await enter(link)];
  const first = await comeTo(link, 1, cookies[0]);
  const second = await comeTo(link, 1, cookies[1]);
  await typeAt(second, 'node1', 'echo of a pupil >work');
  console.log(await typeAt(first, 'node1', `${WORK}; setsid -f sh -c '${BUSY}' >/dev/null 2>&1`));
  await setTimeout(WRITTEN_MS);
  replaceFileSync(COOKIES, JSON.stringify(cookies), PRIVATE);
  await run(['sync', '/root']);
  console.log('Cut the power now.');
}

async function comeBack([first, second]: readonly string[]): Promise<never> {
  const checks = new Checks();
  const { check } = checks;
  const folderOf = (cookie: string) => join(TEST_STATE, 'sessions', cookie.split('.')[1]!);
  const stateOf = async () =>
    /^Filesystem state: +(.*)/m.exec(
      await run(['dumpe2fs', '-h', join(folderOf(first!), 'node1/disk.img')]),
    )![1]!;
  check(
    "the power cut left a node's disk unclean",
    (await stateOf()) === 'not clean',
    await stateOf(),
  );
  rmSync(join(folderOf(second!), 'cluster.json'));
  const backend = await startBackend();
  const cluster = await comeTo(backend.link, 1, first);
  const file = await typeAt(cluster, 'node1', 'cat work');
  check('a returning user finds their files', file.includes('of a pupil'), file);
  const page = await typeAt(
    cluster,
    'node1',
    'curl -s --retry 20 --retry-all-errors localhost; docker images',
  );
  check(
    'the image is there and the container is running',
    /Welcome to nginx[^]*nginx +latest/.test(page),
    page,
  );
  const more = await typeAt(
    cluster,
    'node1',
    'rm -rf busy && cp -r /etc busy && docker run --rm busybox echo $((6 * 7))th',
  );
  check('the node still works', more.includes('42th'), more);
  await cluster.chaos('stop node1');
  check('the filesystem is consistent', (await stateOf()) === 'clean', await stateOf());
  const lost = await typeAt(await comeTo(backend.link, 1, second), 'node1', 'cat work');
  checks.broken('without its record', lost.includes('of a pupil'), lost);
  await endBackend(backend);
  return checks.end();
}
