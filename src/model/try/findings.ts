/** Findings: the runs of one failure, summed up as a verdict with ranges. */
import type { PlannedService } from '../stack/plan.ts';
import { FAST, type Baseline } from './baseline.ts';
import { idOf } from './failures.ts';
import type { Cause, Effect, Failure, Finding, Range, Run, Variant } from './report.ts';
import { isWorse, severityOf } from './verdict.ts';

/** Among findings with the same verdict, the plainest failure comes first. */
const ORDER: readonly Failure['kind'][] = [
  'deploy',
  'node-lost',
  'leader-lost',
  'killed',
  'update',
  'update-500',
  'update-exits',
  'hung',
  'drained',
  'rebooted',
  'docker-restarted',
  'cut-off',
  'registry-down',
];

/** The causes that follow a task to whichever node it runs on. */
const ON_THAT_NODE: readonly Cause['kind'][] = [
  'volume-left',
  'no-volume',
  'only-replica',
  'same-node',
  'clean-exit',
  'not-restarted',
  'no-image',
];

const rangeOf = (values: readonly number[]): Range => [Math.min(...values), Math.max(...values)];

export const effectOn = ({ effects }: Run, service: string): Effect | undefined =>
  effects.find((effect) => effect.service === service);

const worstFirst = (a: Effect, b: Effect) =>
  severityOf(b.verdict) - severityOf(a.verdict) ||
  Number(a.cause.isLuck ?? 0) - Number(b.cause.isLuck ?? 0) ||
  b.errorsUs - a.errorsUs;

/** `about` is the service to report on. By default, it's the one that suffers most. */
export function findingOf(failure: Failure, played: readonly Run[], about?: string): Finding {
  const mainOf = (run: Run) => (about && effectOn(run, about)) || run.effects[0]!;
  const runs = played.toSorted((a, b) => worstFirst(mainOf(a), mainOf(b)));
  const { verdict, service, isMonitor, cause, strip, isPartial } = mainOf(runs[0]!);
  const own = runs.map((run) => effectOn(run, service)!);
  const recoveries = runs.flatMap(({ recoveryUs }) => recoveryUs ?? []);
  const others = runs
    .flatMap(({ effects }) => effects)
    .filter((effect) => effect.service !== service && effect.verdict !== 'unaffected')
    .sort(worstFirst);
  const compared = runs.filter(({ replica }) => replica === runs[0]!.replica);
  const needed = (['start', 'sigterm'] as const).flatMap((key) => {
    const value = runs[0]!.variant[key];
    const opposite = compared.filter(({ variant }) => variant[key] !== value);
    const matters = opposite.length > 0 && opposite.every((r) => mainOf(r).verdict !== verdict);
    return matters ? [[key, value] as const] : [];
  });
  return {
    id: idOf(failure),
    failure,
    verdict,
    service,
    isMonitor,
    cause,
    strip,
    isPartial,
    atBest: mainOf(runs.at(-1)!).verdict,
    dependsOn: Object.fromEntries(needed) as Partial<Variant>,
    outageUs: rangeOf(own.map(({ outageUs }) => outageUs)),
    errorsUs: rangeOf(own.map(({ errorsUs }) => errorsUs)),
    recoveryUs: recoveries.length > 0 ? rangeOf(recoveries) : undefined,
    alsoAffected: others
      .filter((effect, i) => others.findIndex((each) => each.service === effect.service) === i)
      .map((effect) => ({ service: effect.service, verdict: effect.verdict })),
    runs,
  };
}

/** The findings for the services that don't work even without a failure. */
export function deployFindings({ broken, at, monitors }: Baseline): Finding[] {
  const verdict = 'down-until-someone-acts';
  return broken.map((cause) => {
    const { service } = cause;
    const times = { at, outageUs: 0, errorsUs: 0 };
    const effects: Effect[] = [
      {
        service,
        isMonitor: monitors.includes(service),
        verdict,
        availability: verdict,
        cause,
        strip: ['failed'],
        isPartial: false,
        ...times,
      },
    ];
    const run = { variant: FAST, replica: 0, effects, recoveryUs: undefined };
    return findingOf({ kind: 'deploy', service }, [run]);
  });
}

/** Marks the harmless failures of a node that could just as well have held a task whose node's failure hurts. */
export function withLuck(
  findings: readonly Finding[],
  services: readonly PlannedService[],
): Finding[] {
  const kindOf = ({ kind }: Failure) => (kind === 'leader-lost' ? 'node-lost' : kind);
  const harmful = ranked(findings).filter(
    ({ verdict, cause }) => isWorse(verdict, 'some-errors') && ON_THAT_NODE.includes(cause.kind),
  );
  return findings.map((finding) => {
    const { failure, cause } = finding;
    if (cause.kind !== 'none' || !('node' in failure)) return finding;
    const spared = harmful.find(
      (other) =>
        kindOf(other.failure) === kindOf(failure) &&
        services.find(({ name }) => name === other.service)?.nodes?.includes(failure.node),
    );
    return spared
      ? { ...finding, cause: { ...cause, service: spared.service, isLuck: true } }
      : finding;
  });
}

/** Findings with one verdict can have different labels: down, partly down, or only stuck. */
function extentOf({ cause, isPartial }: Finding): number {
  if (cause.kind === 'update-stuck') return 0;
  return isPartial ? 1 : 2;
}

export const ranked = (findings: readonly Finding[]): Finding[] =>
  findings.toSorted(
    (a, b) =>
      severityOf(b.verdict) - severityOf(a.verdict) ||
      Number(a.isMonitor) - Number(b.isMonitor) ||
      Number(a.cause.isLuck ?? 0) - Number(b.cause.isLuck ?? 0) ||
      extentOf(b) - extentOf(a) ||
      severityOf(b.atBest) - severityOf(a.atBest) ||
      // The number of managers isn't the file's fault.
      Number(a.cause.kind === 'no-quorum') - Number(b.cause.kind === 'no-quorum') ||
      ORDER.indexOf(a.failure.kind) - ORDER.indexOf(b.failure.kind) ||
      Number(a.cause.kind === 'no-answer') - Number(b.cause.kind === 'no-answer') ||
      Number(b.cause.kind === 'task-logs') - Number(a.cause.kind === 'task-logs') ||
      b.alsoAffected.length - a.alsoAffected.length ||
      (a.id < b.id ? -1 : 1),
  );
