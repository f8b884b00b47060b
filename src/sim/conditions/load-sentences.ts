/** Check sentences about load: the rate of `chaos traffic`, its time to answer, and its retries. */
import { MAX_LATEST_REQUESTS, answerTimeOf, type RequestEnding } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { count, unless, type SENTENCES } from './sentences.ts';
import type { CheckResult, LabView } from './view.ts';

/** The numbers from 1 to `MAX_LATEST_REQUESTS`. A sentence about more requests could never hold. */
const LAST = `the last ([1-9]\\d?|1\\d\\d|${MAX_LATEST_REQUESTS}) requests`;
const SHARE = `([1-9]\\d?|100)% of ${LAST}`;

function aboutLast(
  n: string | undefined,
  { requests }: LabView,
  evaluate: (last: readonly RequestEnding[]) => CheckResult,
): CheckResult {
  if (!requests) return unless(false, { kind: 'no-traffic' });
  const last = requests.latest?.slice(-Number(n)) ?? [];
  return last.length < Number(n) ? count(last.length, Number(n)) : evaluate(last);
}

function share(
  percent: string | undefined,
  last: readonly RequestEnding[],
  matches: (timeUs: number) => boolean,
): CheckResult {
  const matching = last.filter(({ timeUs = Infinity }) => matches(timeUs)).length;
  const timesUs = last.flatMap(({ timeUs }) => timeUs ?? []);
  return unless(100 * matching >= Number(percent) * last.length, {
    kind: 'answer-time',
    count: timesUs.length,
    of: last.length,
    p95Us: answerTimeOf(timesUs)?.p95Us,
  });
}

export const LOAD_SENTENCES: typeof SENTENCES = [
  [
    '95% of the last 50 requests were answered within 0.5 seconds',
    new RegExp(`^${SHARE} were (not )?answered within (\\d+(?:\\.\\d+)?) seconds?$`),
    ([percent, n, not, seconds], view) =>
      aboutLast(n, view, (last) =>
        share(percent, last, (us) => us <= Math.round(Number(seconds) * SECOND_US) === !not),
      ),
  ],
  [
    '80% of the last 50 requests failed',
    new RegExp(`^${SHARE} (failed|were answered)$`),
    ([percent, n, how], view) =>
      aboutLast(n, view, (last) =>
        share(percent, last, (us) => (us === Infinity) === (how === 'failed')),
      ),
  ],
  [
    'the last 50 requests needed at least 150 attempts',
    new RegExp(`^${LAST} needed at least (\\d+) attempts$`),
    ([n, least], view) =>
      aboutLast(n, view, (last) => {
        const attempts = last.reduce((sum, each) => sum + each.attempts, 0);
        return count(Math.min(attempts, Number(least)), Number(least));
      }),
  ],
  [
    'the clients send at least 24 requests per second',
    /^the clients send at least (\d+) requests? per second$/,
    ([least], { requests }) =>
      requests?.rate
        ? unless(requests.rate >= Number(least), { kind: 'request-rate', count: requests.rate })
        : unless(false, { kind: 'no-traffic' }),
  ],
];
