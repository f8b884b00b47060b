/** The test of the user's own symptom on a copy of the cluster: a command, or the requests of `chaos traffic`. */
import { sumOfCounts } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { Symptom } from './chain.ts';
import { hasFact, type Finding } from './finding.ts';
import type { Inquiry } from './inquiry.ts';
import { managerOf } from './swarm/nodes.ts';

/** The pause before each run of the probe, in seconds. The first lets a container that crashes at once do so. */
const PAUSES = [3, 7, 20];
const SLOW_PAUSES = [...PAUSES, 60, 90];
/** The time that requests get to recover, which is enough for a rolling update. */
const RECOVERY_SECONDS = 45;
/** A period would have this many failures without a change, so that it isn't free of them by chance. */
const EXPECTED_FAILURES = 8;
/** A request counts in the second in which it was sent, which may be this long ago. */
const OPEN_US = 120 * SECOND_US;

/** Undefined if the traffic has stopped, or if it neither fails nor has a growing queue. */
export function trafficSymptom(q: Inquiry, finding: Finding): Symptom | undefined {
  const target = finding.traffic?.target;
  const whole = q.model.requests?.report;
  const report = whole?.targets?.find((each) => each.target.name === target) ?? whole;
  if (!report?.rate) return undefined;
  const counts = report.seconds.slice(-10).map(({ failed }) => sumOfCounts(failed));
  if (!hasFact(finding, 'overloaded') && !counts.some(Boolean)) return undefined;
  const failures = counts.slice(counts.findIndex(Boolean));
  const perSecond = failures.reduce((sum, count) => sum + count, 0) / failures.length;
  const seconds = Math.ceil(
    Math.min(20, Math.max(3, perSecond ? EXPECTED_FAILURES / perSecond : 10)),
  );
  const probe = finding.probe ?? { node: managerOf(q), command: 'chaos traffic' };
  return { probe, traffic: { target, seconds, rate: report.rate } };
}

/** Whether the requests of one period are all answered. An empty queue or a lack of failures proves nothing. */
export async function isGone(sandbox: Sandbox, { traffic }: Symptom, least = 0): Promise<boolean> {
  const { target, seconds, rate } = traffic!;
  const period = Math.max(least, seconds);
  const read = async (forUs: number) => {
    const state = await sandbox.step({ forUs, trafficUs: forUs + OPEN_US, isQuick: true });
    const all = Object.entries(state.traffic).flatMap(([name, own]) =>
      (target ?? name) === name ? own : [],
    );
    const sum = (key: 'answered' | 'failed') =>
      all.reduce((n, each) => n + sumOfCounts(each[key]), 0);
    return { answered: sum('answered'), failed: sum('failed') };
  };
  const before = await read(0);
  const { answered, failed } = await read(period * SECOND_US);
  // A few requests are under way at both ends of the period.
  return failed === before.failed && answered - before.answered >= 0.9 * rate * period - 1;
}

/** Tests until the symptom is gone, or until a time. `hasEnded` is undefined if the probe doesn't finish. */
async function watch(sandbox: Sandbox, symptom: Symptom, until: number) {
  const { probe, traffic, isSlow } = symptom;
  const periods = traffic && Array<number>(Math.ceil(RECOVERY_SECONDS / traffic.seconds)).fill(0);
  for (const seconds of periods ?? (isSlow ? SLOW_PAUSES : PAUSES)) {
    const isAnswered = traffic && (await isGone(sandbox, symptom));
    const command = `sleep ${seconds}; (\n${probe.command}\n) >/dev/null; echo $?`;
    const commands = traffic ? [] : [{ node: probe.node, command }];
    const { stdout, error, missingPack, now } = await sandbox.step({ commands, isQuick: true });
    if (error !== undefined || missingPack) return {};
    if (isAnswered ?? stdout === '0\n') return { now, hasEnded: true };
    if (now >= until) break;
  }
  return { hasEnded: false };
}

/** The virtual time at which the symptom was seen to be gone, if it was. */
export const endOf = async (sandbox: Sandbox, symptom: Symptom, until = Infinity) =>
  (await watch(sandbox, symptom, until)).now;

/** Restores the unchanged copy. Whether it still has the symptom at the time when a changed one was rid of it. */
export async function stays(sandbox: Sandbox, symptom: Symptom, until: number): Promise<boolean> {
  const { now } = await sandbox.step({ restore: 0, isQuick: true });
  if (!symptom.traffic) return (await watch(sandbox, symptom, until)).hasEnded === false;
  const forUs = Math.max(0, until - now - symptom.traffic.seconds * SECOND_US);
  await sandbox.step({ forUs, isQuick: true });
  return !(await isGone(sandbox, symptom));
}
