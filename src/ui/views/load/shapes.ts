/** The SVG paths of the time to answer, which the Overview and the stage share. */
import type { AnswerTimes } from '../../../model/cluster/answer-times.ts';

const round = (value: number) => Math.round(10 * value) / 10;

/** The timeout is at the top, as are the retries of the second that has the most attempts. */
export function timePaths(
  { seconds, timeoutUs }: AnswerTimes,
  xOf: (second: number) => number,
  height: number,
) {
  const most = Math.max(1, ...seconds.map(({ requests, retries }) => requests + retries));
  const line = seconds.map(({ second, us }, i) => {
    if (us === undefined) return '';
    const point = `${round(xOf(second + 0.4))} ${round(height * Math.max(0, 1 - us / timeoutUs))}`;
    const before = seconds[i - 1];
    return before?.us !== undefined && before.second === second - 1 ? `L${point}` : `M${point}h0`;
  });
  const bars = seconds.map(({ second, retries }) => {
    if (retries === 0) return '';
    const top = round(height * (1 - retries / most));
    return `M${round(xOf(second))} ${height}V${top}H${round(xOf(second + 0.8))}V${height}Z`;
  });
  return { line: line.join(''), retries: bars.join('') };
}
