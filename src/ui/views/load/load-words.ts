/** The words for load. A function that returns several texts starts with the longest. */
import type { ContainerLoad, LoadLimit, RequestLoad } from '../../../api/index.ts';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { AnswerTimes } from '../../../model/cluster/answer-times.ts';

const SLOW_US = SECOND_US / 2;

const LIMITS: Readonly<Record<LoadLimit, (quota: string) => string[]>> = {
  quota: (quota) => [t`at its CPU limit of ${quota}`, t`at its CPU limit`, t`CPU limit`],
  cpuset: () => [t`the CPUs of its cpuset are full`, t`cpuset is full`],
  node: () => [t`the node's CPUs are full`, t`CPUs are full`],
  weight: () => [t`others have more CPU shares`, t`few CPU shares`],
  thread: () => [t`its one thread is fully busy`, t`one thread`],
};

export function cpuTexts({ busy, limit, quotaCpus }: ContainerLoad): string[] {
  const quota = formatNumber(quotaCpus ?? 0);
  // Finer steps would change every second.
  const percent = 5 * Math.round(20 * busy);
  const short = `${percent}%`;
  if (limit) return [...LIMITS[limit](quota), short];
  const plain = [t`${percent}% busy`, short];
  return quotaCpus ? [t`${percent}% of its CPU limit of ${quota}`, ...plain] : plain;
}

/** The work that it gets done: its answers or, without requests, its CPU use as `docker stats` counts it. */
export function workTexts({ requests, cpus }: ContainerLoad): string[] {
  const percent = 5 * Math.round(20 * cpus);
  if (!requests) return percent > 0 ? [t`${percent}% CPU`, `${percent}%`] : [];
  const rate = Math.round(requests.answered);
  return [t`answers ${rate} per second`, t`answers ${rate}/s`, t`${rate}/s`];
}

/** A single request is being served, so it is no queue. */
export const queueOf = ({ requests }: ContainerLoad): RequestLoad | undefined =>
  requests && requests.waiting > 1 ? requests : undefined;

/** The requests in a queue whose clients still wait. */
export const stillWaiting = ({ waiting, abandoned }: RequestLoad): number => waiting - abandoned;

export function waitText(queue: RequestLoad): string {
  const waiting = stillWaiting(queue);
  return plural(waiting, form`${waiting} waits`, form`${waiting} wait`);
}

export const gaveUpText = ({ abandoned }: RequestLoad): string =>
  abandoned > 0 ? plural(abandoned, form`${abandoned} gave up`, form`${abandoned} gave up`) : '';

/** For screen readers. */
export function loadText(load: ContainerLoad): string {
  const queue = queueOf(load);
  const { waiting, abandoned } = queue ?? {};
  return [
    cpuTexts(load)[0],
    workTexts(load)[0],
    queue && t`requests waiting: ${waiting}`,
    abandoned && t`of those, clients that gave up: ${abandoned}`,
  ]
    .filter(Boolean)
    .join(', ');
}

export function secondsText(us: number): string {
  const seconds = us / SECOND_US;
  if (seconds >= 0.095) return t`${formatNumber(Number(seconds.toFixed(1)))} s`;
  const milliseconds = Math.max(1, Math.round(us / 1000));
  return t`${milliseconds} ms`;
}

/** The latest time to answer, and how near it is to the timeout. */
export function latestTime({ seconds, timeoutUs }: AnswerTimes) {
  const us = seconds.at(-1)?.us;
  if (us === undefined) return { text: '–', tone: 'quiet' };
  if (us >= timeoutUs) return { text: t`over ${secondsText(timeoutUs)}`, tone: 'broken' };
  return {
    text: secondsText(us),
    tone: us > Math.min(SLOW_US, timeoutUs / 4) ? 'pending' : 'good',
  };
}

export function retriesText({ seconds }: AnswerTimes): string {
  const retries = seconds.at(-1)?.retries ?? 0;
  return retries > 0 ? plural(retries, form`+ ${retries} retry`, form`+ ${retries} retries`) : '';
}
