import { expect, it } from 'vitest';
import type { StoreRequest, TrialEvent, TrialRecording } from '../../api/index.ts';
import { RandomStream } from '../../lib/base/index.ts';
import { lostWrite } from '../../testing/stores/failure.ts';
import { readLab } from '../format/read-lab.ts';
import type { StorePromise } from './goal.ts';
import { violationOf } from './judge.ts';
import { seededTrial } from './seeded.ts';
import { shrink } from './shrink.ts';
import { parseEvent, trialText } from './trial-text.ts';
import { trialsOfSearch } from './varied.ts';
import { violationText } from './words.ts';

const REPLICAS = ['node1', 'node2', 'node3'];
const PROMISES: StorePromise[] = [
  { kind: 'durable' },
  { kind: 'convergent', withinUs: 1 },
  { kind: 'fresh' },
];

/** `w:a:1-2` is a write of "a" from time 1 to 2, `r:a:3-4` a read, and a final `?` means no answer. */
function requestOf(text: string, phase: StoreRequest['phase'] = 'planned'): StoreRequest {
  const [kind, value, sentAt, endedAt] = text.split(/[:?-]/);
  const times = { sentAt: Number(sentAt), endedAt: Number(endedAt) };
  const rest = { node: 'node1', method: '', path: '', phase, isAnswered: !text.endsWith('?') };
  return { ...times, ...rest, kind: kind === 'w' ? 'write' : 'read', value: value || undefined };
}

/** The kinds of violation, for each promise. `finals` has a character for each replica, and `_` is absent. */
function verdicts(planned: string, finals: string, faultAt = 0): string {
  const finalReads = finals
    .split('')
    .map((value, i) =>
      requestOf(`r:${value.replace('_', '')}:${100 + 2 * i}-${101 + 2 * i}`, 'final'),
    );
  const recording: TrialRecording = {
    replicas: REPLICAS,
    startedAt: 0,
    healedAt: 90,
    endedAt: 110,
    requests: [...planned.split(' ').map((text) => requestOf(text)), ...finalReads],
    messages: [],
    faults: [{ kind: 'crash', node: 'node1', from: faultAt, until: 80 }],
    finalReads,
    unanswered: undefined,
    run: undefined,
  };
  return PROMISES.map((promise) => violationOf(recording, promise)?.kind ?? 'ok').join(' ');
}

it.each([
  ['w:a:1-2 w:b:3-4', 'bbb', 'ok ok ok'],
  ['w:a:1-2 w:b:3-4', 'aaa', 'lost ok outdated'],
  ['w:a:1-2', '___', 'lost ok outdated'],
  ['w:a:1-2 w:b:3-4', 'a_a', 'lost disagree outdated'],
  ['w:a:1-2 w:b:3-4', 'aba', 'ok disagree outdated'],
  ['w:a:1-3 w:b:2-4', 'aaa', 'ok ok ok'],
  ['w:a:1-2 w:b:3-4?', 'aaa', 'ok ok ok'],
  ['w:a:1-2? w:b:3-4 r:b:5-6', 'aaa', 'ok ok ok'],
  ['w:a:1-2 w:b:3-4? r:b:5-6 r:a:7-8', 'bbb', 'ok ok outdated'],
  ['w:a:1-2 w:b:3-9 r:b:4-7 r:a:5-6', 'bbb', 'ok ok ok'],
  ['w:a:1-2 r::3-4?', 'aaa', 'ok ok ok'],
  ['w:a:1-2 r:x:3-4', 'aaa', 'invented invented invented'],
])('judges %s, and then %s', (planned, finals, expected) => {
  expect(verdicts(planned, finals)).toBe(expected);
});

it('judges 40 simultaneous requests', () => {
  const values = 'abcdefghijklmnopqrst'.split('');
  const requests = values.map((value) => `w:${value}:1-2 r:${value}:1-2`).join(' ');
  expect(verdicts(requests, 'aaa')).toBe('ok ok ok');
  expect(verdicts(requests, 'aab')).toBe('ok disagree outdated');
});

it('leaves direction marks out of a quotation', () => {
  const text = violationText({ kind: 'invented', read: requestOf('r:a\u202eb:1-2') });
  expect(text).toBe('node1 returned “ab”. No client had written that value.');
});

it('requires an answer to a lone request before the first fault', () => {
  expect(verdicts('w:a:1-2?', '___', 50)).toBe('refused refused refused');
  expect(verdicts('w:a:1-3? w:b:2-4', 'bbb', 50)).toBe('ok ok ok');
});

it('shrinks until no single event can go', async () => {
  for (let seed = 0; seed < 20; seed++) {
    const { events } = seededTrial(seed, REPLICAS);
    const needed = new RandomStream(seed, 'needed').shuffle(events).slice(0, 1 + (seed % 4));
    const fails = (fewer: readonly TrialEvent[]) => needed.every((each) => fewer.includes(each));
    const left = await shrink(events, async (fewer) => fails(fewer));
    expect(new Set(left)).toEqual(new Set(needed));
  }
});

it('keeps the rule on faults, and unsynced writes only where they matter', async () => {
  const lines = ['limit only crashes', '0s crash node1 for 1s', '1s crash node2 for 1s'];
  const losing = (line: string) => line.replace(/crash .*/, '$& losing unsynced writes');
  const events = lines.map((line) => parseEvent(losing(line), []) as TrialEvent);
  const fails = async (fewer: readonly TrialEvent[]) => /node1.*\n.*losing/.test(trialText(fewer));
  expect(trialText(await shrink(events, fails))).toBe(lines.with(2, losing(lines[2]!)).join('\n'));
});

it('reads the trials that it prints, and damaged lines without throwing', () => {
  const random = new RandomStream(1, 'damage');
  const seven = [...REPLICAS, 'node4', 'node5', 'node6', 'node7'];
  for (const { events } of [REPLICAS, seven].flatMap((all) => trialsOfSearch(1, 60, all, true))) {
    const lines = trialText(events).split('\n');
    expect(lines.map((line, i) => parseEvent(line, events.slice(0, i)))).toEqual(events);
    for (const words of lines.map((line) => line.split(' '))) {
      const damaged = words.with(
        random.below(words.length),
        random.pick(['', '--1s', '1.e9s', '\0']),
      );
      const event = parseEvent(damaged.join(' '), []);
      expect(typeof event).toBe('string');
    }
  }
});

const CHECK = 'the store on port 8000 never loses an acknowledged write';
const labWith = (trial: string, check = CHECK) =>
  readLab(
    'lab',
    `---\nformat: 2\n---\n## Step\n~~~trial Early\n${trial}\n~~~\n~~~check\n${check}\n~~~\n`.replaceAll(
      '~~~',
      '```',
    ),
  );

it("gives a step's trials to its checks", () => {
  expect(labWith('# A comment\r\n0.5s write a to node1').lab?.steps[0]?.checks[0]?.store).toEqual({
    port: 8000,
    promise: { kind: 'durable' },
    expectsFailure: false,
    isInLab: true,
    trials: [
      { title: 'Early', events: [{ kind: 'write', atUs: 500_000, node: 'node1', value: 'a' }] },
    ],
  });
});

it.each([
  ['0s write a to node1\n1s write a to node2', CHECK, 7, 'its own value'],
  ['0s write a to node1\n1s cut node1 node1 for 1s', CHECK, 7, 'a trial has lines such as'],
  ['59s crash node1 for 2s', CHECK, 6, 'must end within 60s'],
  ['0s write crêpe to node1', CHECK, 6, 'a value has at most 40 characters'],
  ['0,5s write a to node1', CHECK, 6, `"0,5s" isn't a time`],
  ['0s crash node1 for 1m', CHECK, 6, `"1m" isn't a time`],
  ['0s crash node1 for 1s after 100 messages', CHECK, 6, '1 to 99 messages'],
  ['0s freeze node1 for 1s losing unsynced writes', CHECK, 6, 'only a crash'],
  ['0s skew node1 by -61s for 1s', CHECK, 6, 'at most 60s'],
  ['0s limit only crashes', CHECK, 6, 'has no time'],
  ['0s write a to node9', CHECK, 6, 'starts without node9'],
  ['0s write a to node1', CHECK.replace('loses', 'looses'), 9, `valid check: ${CHECK}`],
  ['0s write a to node1', CHECK.replace('8000', '65536'), 9, `valid check: ${CHECK}`],
  [
    '0s write a to node1',
    'the replicas of the store on port 65535 agree within 61 seconds after healing',
    9,
    'from 1 to 60',
  ],
  ['0s read from node1', CHECK, 5, 'needs a write'],
  ['0s write a to node1', 'node1 is the leader', 5, 'needs a check about a store'],
])('refuses the trial %j', (trial, check, line, text) => {
  expect(labWith(trial, check).problems).toMatchObject([
    { line, text: expect.stringContaining(text) },
  ]);
});

it("lets a prediction expect one of its step's store checks, with that check's trials", () => {
  const found = CHECK.replace('never loses', 'can lose');
  const expecting = (claim: string) =>
    labWith('0s write a to node1', `${found}\n~~~\n~~~predict\nLost?\n= yes\nexpect: ${claim}`);
  const step = expecting(found).lab?.steps[0];
  expect(step?.parts[0]).toMatchObject({
    question: { expect: { store: { expectsFailure: true, trials: [{ title: 'Early' }] } } },
  });
  expect(expecting(CHECK).problems).toMatchObject([
    { line: 14, text: expect.stringContaining('needs the same check') },
  ]);
});

it('names only the unsynced file that held a value of the trial, if it knows one', () => {
  const lostFiles = ['/data/test', '/data/fruit'];
  const faults = [{ kind: 'crash', node: 'node3', from: 0, until: 1, lostFiles }] as const;
  const named = (text: string) => {
    const files = [{ node: 'node3', at: 0, path: '/data/fruit.new', text }];
    const { recording } = lostWrite({ faults, files });
    return violationOf(recording, { kind: 'durable' })?.unsynced?.[0]?.files;
  };
  expect(named('1 pear')).toEqual(['/data/fruit']);
  expect(named('ok')).toEqual(lostFiles);
});
