/**
 * The record of calls. For parents, forty overlapping requests pass an ID along, and a call's parent must be the
 * request with its ID, or unknown.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { APP_HEADERS, type CallLogScreen } from '../api/index.ts';
import { InlineCluster } from '../host/inline/index.ts';
import { SECOND_US, decodeUtf8 } from '../lib/base/index.ts';
import { CallRecorder } from '../linux/kernel/net/call-recorder.ts';
import { CALLERS, type Caller } from './testdata/callers.ts';
import { sample } from './sample.ts';

const REQUESTS = 40;

/** The ID that each call really carried, which no record has. */
const carried = new Map<string, string>();
const sent = Reflect.get(CallRecorder.prototype, 'sent');
const spy = vi.spyOn(CallRecorder.prototype, 'sent');
let cluster: InlineCluster;

function run(command: string): void {
  const { stderr, exitCode } = cluster.exec('node1', command, { timeoutUs: 600 * SECOND_US });
  expect(exitCode, `${command}: ${stderr}`).toBe(0);
}

beforeAll(() => {
  spy.mockImplementation(function (this: CallRecorder, data, origin) {
    const { open: before } = this as unknown as { open?: { id: string } };
    sent.call(this, data, origin);
    const { open } = this as unknown as { open?: { id: string } };
    const id = /rq\d+/.exec(decodeUtf8(data))?.[0];
    if (open && open !== before && id) carried.set(open.id, id);
  });
  cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.runFor(SECOND_US);
  run('docker network create net');
  run('docker run -d --network net --name back traefik/whoami');
});
afterAll(() => spy.mockRestore());

/** The number of calls with the right parent, with none, and with another request's. */
function parentsOf({ made, served }: CallLogScreen, since: number) {
  const count = { right: 0, unknown: 0, wrong: 0 };
  for (const { id, parent, container, startedAt } of Object.values(made)) {
    if (container === undefined || startedAt < since || !carried.has(id)) continue;
    const asked = parent && /rq\d+/.exec(served[parent]!.label!)![0];
    count[asked === undefined ? 'unknown' : asked === carried.get(id) ? 'right' : 'wrong']++;
  }
  return count;
}

function play({ files, start, stop = 'true', prefix = '', calls = 1 }: Caller) {
  run('docker rm -f app db; rm -rf app; mkdir app');
  for (const [name, text] of Object.entries(files))
    cluster.writeFile('node1', `/root/app/${name}`, `${text}\n`);
  run(start.replaceAll('RUN ', 'docker run -d --network net -v /root/app:/app -w /app '));
  run(`until curl -sf -m 1 127.0.0.1${prefix}/ready; do sleep 1; done`);
  const since = cluster.now;
  // A placeholder passes on only this header.
  const curl = `curl -s -m 30 -H "${APP_HEADERS.called}: rq$i"`;
  const clients = `for i in $(seq ${REQUESTS}); do ${curl} "127.0.0.1${prefix}/rq$i?wait=100ms" & done`;
  run(`(${clients}) >/dev/null 2>&1 &`);
  const read = () => cluster.machine('node1').observe(['call-log']).callLog!;
  const isOpen = ({ endedAt }: { endedAt: number | undefined }) => endedAt === undefined;
  cluster.runUntil(() => Object.values(read().served).filter(isOpen).length >= REQUESTS / 4);
  // A copy in mid-request replays every program from its journal.
  const snapshot = cluster.clone();
  cluster.runFor(30 * SECOND_US);
  const { now } = cluster;
  const original = read();
  // A rewind restores a copy of a snapshot, and stops later in mid-request, where the next snapshot is taken.
  cluster = snapshot.clone();
  cluster.runFor(SECOND_US / 25);
  expect(Object.values(read().served).some(isOpen)).toBe(true);
  cluster = cluster.clone();
  cluster.runTo(now);
  const log = read();
  expect(log).toEqual(original);
  run(stop);
  return { ...parentsOf(log, since), total: calls * REQUESTS };
}

test.each(sample(CALLERS, CALLERS.length))('$name', (caller) => {
  const { right, unknown, wrong, total } = play(caller);
  expect(wrong).toBe(0);
  if (caller.isNested) expect({ right, unknown }).toEqual({ right: total, unknown: 0 });
  else expect(right + unknown).toBeGreaterThan(0);
});

test('edges count answers, waits and failures, but no health checks', { tags: ['slow'] }, () => {
  const start = 'docker run -d --network net';
  run(`docker rm -f app db; ${start} --name db redis:alpine; sleep 1`);
  const check = "--health-cmd 'wget -qO- back' --health-interval 1s";
  const work = [
    'redis-cli -h db blpop jobs 0 &',
    "wget -qO- 'back/?wait=1m' &",
    'while :; do wget -qO- nosuch; wget -qO- back:81; redis-cli -h db incr n; sleep 1; done',
  ];
  run(`${start} --name app ${check} redis:alpine sh -c "${work.join(' ')}"; sleep 10`);
  const app = cluster.exec('node1', 'docker ps -q --no-trunc -f name=app').stdout.trim();
  const { calls } = cluster.machine('node1').observe(['calls']);
  const edges = Object.values(calls!).filter(({ container }) => container === app);
  expect(
    Object.fromEntries(edges.map((edge) => [`${edge.host}:${edge.port}`, edge])),
  ).toMatchObject({
    'db:6379': { rate: 1, waiting: 0, failures: [], lastOutcome: 'answered' },
    'back:80': { rate: 0, waiting: 1, lastOutcome: undefined },
    'back:81': { rate: 1, failures: [{ outcome: 'refused', count: 10 }] },
    'nosuch:0': { failures: [{ outcome: 'unknown-name' }] },
  });
});

test('the records of ten minutes are no more than those of two', { tags: ['slow'] }, () => {
  run('docker rm -f app; docker run -d --name app -p 80:80 nginx:alpine');
  cluster.chaos('traffic 80 100');
  const sizeAfter = (minutes: number) => {
    cluster.runFor(minutes * 60 * SECOND_US);
    const { made, served } = cluster.machine('node1').observe(['call-log']).callLog!;
    const isEnded = ({ endedAt }: { endedAt: number | undefined }) => endedAt !== undefined;
    return [...Object.values(made), ...Object.values(served)].filter(isEnded).length;
  };
  expect(sizeAfter(2)).toBe(sizeAfter(8));
});
