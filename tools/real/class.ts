/**
 * `node tools/real/class.ts`: tests that each student on the class list gets the nodes, disk space and time
 * that the teacher assigned.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ClassList, ClassRoster } from '../../src/host/index.ts';
import { Access } from '../../src/backend/server/access.ts';
import { tooManyNodes } from '../../src/backend/cluster/cluster.ts';
import { LINK_ENDED } from '../../src/backend/server/http.ts';
import { TIME_USED_UP } from '../../src/backend/server/roster.ts';
import { SHUTS_DOWN } from '../../src/backend/server/session.ts';
import { Checks, happens } from './checks.ts';
import { comeTo, enter, typeAt } from './member.ts';
import { endBackend, startBackend } from './own-backend.ts';
import { TEST_STATE } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/class.ts

Test class lists, quotas and personal links (requires root)`);

const LISTS = join(TEST_STATE, 'pupils.json');
const FILL = 'fallocate -l 900m /var/big && echo "it has" room; rm /var/big';
const until = Date.now() + 86_400_000;

const checks = new Checks();
const { check } = checks;
rmSync(LISTS, { force: true });
let backend = await startBackend();
const { tokens } = new Access(readFileSync(join(TEST_STATE, 'secret')));
const linkOf = (token: string) => new URL(`/?join=${token}`, backend.link).href;
const teacher = await enter(linkOf(tokens.teacher));
try {
  await teach();
} finally {
  await endBackend(backend);
  rmSync(LISTS, { force: true });
}
checks.end();

async function teach(): Promise<void> {
  const terms = { until, machines: 1, diskBytes: 2 ** 30 };
  const [ada] = (await order({ verb: 'add', list: '7b', names: 'Ada', terms })).pupils;
  const ids = [ada!.id];
  const told: string[] = [];
  const come = async () => comeTo(backend.link, 3, await enter(linkOf(ada!.token)), told);
  const cluster = await come();
  const [row] = (await ask<ClassList>('/class')).clusters;
  check(
    "the teacher sees the student's name and one node",
    `${row?.name} ${row?.machines.length}` === 'Ada 1',
  );
  const isHeld = async () => {
    const fill = await typeAt(cluster, 'node1', FILL);
    return [
      /No space left/.test(fill),
      (await cluster.addNode().catch(String)).includes(tooManyNodes(1)),
    ];
  };
  const held = await isHeld();
  check("the student can't exceed her disk or node quota", !held.includes(false), `${held}`);
  await order({ verb: 'terms', ids, terms: { until } });
  await happens(async () => /it has room/.test(await typeAt(cluster, 'node1', FILL)), 5);
  checks.broken('without her quota', (await isHeld()).includes(true));

  await typeAt(cluster, 'node1', 'echo of Ada >work');
  const { usedMs } = (await ask<ClassRoster>('/class/pupils')).pupils[0]!;
  await order({ verb: 'terms', ids, terms: { until, timeMs: usedMs + 20_000 } });
  const isOver = await happens(() => told.some((text) => text.startsWith(TIME_USED_UP)));
  check(
    'the student is warned, then her time runs out',
    isOver && told.join().includes(SHUTS_DOWN),
    told.join('\n'),
  );
  backend.process.kill('SIGTERM');
  await backend.ended;
  backend = await startBackend();
  const refusal = await come().then(() => 'she came in', String);
  check('the time limit survives a backend restart', refusal.includes(TIME_USED_UP), refusal);
  await order({ verb: 'terms', ids, terms: { until } });
  const work = await typeAt(await come(), 'node1', 'cat work');
  check('with more time, she gets her work back', work.includes('of Ada'), work);

  await order({ verb: 'terms', ids, terms: { until: Date.now() } });
  const isOff = await happens(async () => (await ask<ClassList>('/class')).clusters.length === 0);
  const late = await come().then(() => 'she came in', String);
  check('her cluster powers off when her link expires', isOff && late.includes(LINK_ENDED), late);
  await order({ verb: 'remove', ids });
  check(
    'removing a student deletes all their data',
    !existsSync(join(TEST_STATE, 'sessions', ada!.id)),
  );
}

function order(body: object): Promise<ClassRoster> {
  return ask('/class/pupils', { method: 'POST', body: JSON.stringify(body) });
}

async function ask<T>(path: string, request: RequestInit = {}): Promise<T> {
  const { origin } = new URL(backend.link);
  const headers = { origin, cookie: teacher, 'content-type': 'application/json' };
  const answer = await fetch(origin + path, { ...request, headers });
  if (!answer.ok) throw new Error(await answer.text());
  return (await answer.json()) as T;
}
