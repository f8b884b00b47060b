import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { Fork } from '../../../model/index.ts';
import { Outcome } from '../what-if/Outcome.tsx';
import type { RequestLoad, RequestReport, RequestSecond } from '../../../api/index.ts';
import { answerTimesOf } from '../../../model/cluster/answer-times.ts';
import { cpuTexts, latestTime, loadText, retriesText, waitText } from './load-words.ts';
import { timePaths } from './shapes.ts';

const QUEUE: RequestLoad = {
  arriving: 12,
  answered: 4.5,
  wasted: 0,
  waiting: 20,
  abandoned: 5,
  isBehind: true,
};

test('the words name the limit and the queue', () => {
  const load = { cpus: 0.25, busy: 1, quotaCpus: 0.25, limit: 'quota', requests: QUEUE } as const;
  expect(waitText(QUEUE)).toBe('15 wait');
  expect(loadText(load)).toBe(
    'at its CPU limit of 0.25, answers 5 per second, requests waiting: 20, of those, clients that gave up: 5',
  );
  expect(cpuTexts({ cpus: 0.2, busy: 0.81, quotaCpus: 0.25 })[0]).toBe(
    '80% of its CPU limit of 0.25',
  );
});

const answered = (count: number, p95Us: number) => ({
  answered: { shop: count },
  attempts: count,
  time: { medianUs: p95Us, p95Us },
});

function timesOf(...given: Partial<RequestSecond>[]) {
  const seconds = given.map((each, second) => ({ second, answered: {}, failed: {}, ...each }));
  const report: RequestReport = { port: 80, rate: 4, answered: {}, failed: {}, seconds };
  expect(answerTimesOf(report)).toBeUndefined();
  return answerTimesOf({ ...report, timeoutUs: 2e6 })!;
}

test('the time to answer leaves out a second whose slow requests are still waiting', () => {
  const times = timesOf(answered(4, 50_000), answered(4, 1.5e6), answered(1, 50_000));
  expect(latestTime(times)).toEqual({ text: '1.5 s', tone: 'pending' });
});

test('timeouts are drawn at the timeout, and refusals leave a gap', () => {
  const times = timesOf(
    answered(4, 1e6),
    { failed: { refused: 4 }, attempts: 4 },
    { ...answered(3, 1e6), failed: { timeout: 1 }, attempts: 4 },
    { attempts: 8, retried: 4 },
    { attempts: 5, retried: 2 },
  );
  expect(timePaths(times, (second) => 10 * second, 100)).toEqual({
    line: 'M4 50h0M24 0h0L34 0',
    retries: 'M30 100V50H38V100Z',
  });
  expect([latestTime(times).text, retriesText(times)]).toEqual(['over 2 s', '+ 4 retries']);
});

function caption(...sides: (readonly [failed: number, p95Us?: number])[]): string {
  const forks = sides.map(([failed, p95Us]) => ({
    frames: [{ partitions: [], requests: { failed } }],
    time: p95Us && { medianUs: p95Us / 2, p95Us },
  })) as unknown as Fork[];
  const timeline = { actions: [], from: 0 } as never;
  const props = {
    timeline,
    fault: undefined,
    titles: [],
    caption: undefined,
    why: 'Queues.',
    forks,
    isSimulating: false,
  };
  return renderToStaticMarkup(createElement(Outcome, props));
}

test("a what-if's caption has both times to answer, if both sides answered and they differ", () => {
  expect(caption([90, 1_874_000], [0, 200_000])).toContain(
    '90 without the change, 0 with it. Most answers (95%) took up to 1.88 s without it, and 0.2 s with it.',
  );
  expect(caption([0, 250_000], [0, 200_000])).not.toContain('95%');
  expect(caption([9, 1_800_000], [0, 1_690_000])).not.toContain('95%');
  expect(caption([90], [0, 200_000])).not.toContain('95%');
});
