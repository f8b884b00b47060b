/** The search for a change that helps against a finding, and for what that change makes worse. */
import { isEqual } from '../cluster/share.ts';
import { editStack, readStack } from '../stack/index.ts';
import type { StackEdit, StackPlan } from '../stack/plan.ts';
import type { Baseline } from './baseline.ts';
import { candidatesFor, LABS, type Candidate } from './changes.ts';
import { neededBy } from './effects.ts';
import { failuresOf, idOf } from './failures.ts';
import { effectOn, findingOf, ranked } from './findings.ts';
import { Refused } from './recording.ts';
import type { Advice, Effect, Failure, Finding, Fix, Report, Run } from './report.ts';
import { playRun, runsOf, SLOW, type Stage } from './runs.ts';
import type { Stages } from './stages.ts';
import { isWorse, worstOf, type Verdict } from './verdict.ts';

interface Search {
  readonly stages: Stages;
  readonly report: Report;
  readonly finding: Finding;
  readonly signal: AbortSignal | undefined;
  readonly update: (change: Partial<Advice>) => void;
}

const nodesOf = ({ states }: Baseline, name: string) =>
  states.find(({ service }) => service.name === name)?.working.map(({ node }) => node!) ?? [];

/** An edit can move tasks, so the failures of nodes are compared by kind, and not node by node. */
function groupOf(failure: Failure): string {
  if (failure.kind === 'leader-lost') return 'node-lost';
  return 'node' in failure ? failure.kind : idOf(failure);
}

export async function searchAdvice(search: Search): Promise<void> {
  const { stages, report, finding, signal, update } = search;
  if (finding.verdict === 'unaffected') return;
  const original = await stages.use(report.plan, signal, ({ baseline }) => baseline);
  const [node = original.leader] = nodesOf(original, finding.service);
  const candidates = candidatesFor(report.plan, finding.cause, node);
  const rejected: Candidate['changes'][] = [];
  let best: Fix | undefined;
  const isCured = () => best && !isWorse(best.after.verdict, 'some-errors');
  while (candidates.length > 0 && !isCured()) {
    const batch = candidates.splice(0, stages.size);
    const fixes = await Promise.all(batch.map((each) => tryCandidate(search, original, each)));
    for (const [i, fix] of fixes.entries()) {
      if (isCured()) break;
      if (!fix) rejected.push(batch[i]!.changes);
      else if (!best || isWorse(best.after.verdict, fix.after.verdict)) best = fix;
    }
  }
  update({ rejected, fix: best });
  if (best) await findSideEffects(search, best);
}

/** The plan of the edited file on the same swarm. Undefined if the edits break the file, or add a warning. */
export function replanned(
  { input, cluster, warnings }: StackPlan,
  edits: readonly StackEdit[],
): StackPlan | undefined {
  const files = { ...input.files, [input.main]: editStack(input.files[input.main]!, edits) };
  const reading = readStack({ ...input, files, nodes: cluster.nodes, managers: cluster.managers });
  if (reading.kind !== 'plan') return undefined;
  const isKnown = ({ kind, service }: StackPlan['warnings'][number]) =>
    // A registry is needed as soon as a task can move, which is the purpose of some changes.
    kind === 'local-image' ||
    warnings.some((each) => each.kind === kind && each.service === service);
  return reading.plan.warnings.every(isKnown) ? reading.plan : undefined;
}

function edited(original: StackPlan, { changes, edits }: Candidate): StackPlan | undefined {
  const plan = replanned(original, edits);
  // Through a YAML anchor, an edit could also give a database a second instance.
  const touchesData = original.services.some(
    ({ name, role, data, spec }, i) =>
      name !== changes[0]!.service &&
      (role === 'store' || data.length > 0) &&
      !isEqual(spec, plan?.services[i]!.spec),
  );
  return touchesData ? undefined : plan;
}

async function tryCandidate(search: Search, original: Baseline, candidate: Candidate) {
  const { stages, report, finding, signal } = search;
  const plan = edited(report.plan, candidate);
  if (!plan) return undefined;
  try {
    return await stages.use(plan, signal, async (stage): Promise<Fix | undefined> => {
      const { baseline } = stage;
      const isUp =
        baseline.targets.length >= original.targets.length &&
        baseline.broken.every(
          ({ service }) =>
            original.broken.some((cause) => cause.service === service) &&
            idOf({ kind: 'deploy', service }) !== finding.id,
        );
      if (!isUp && candidate.changes.every(({ kind }) => kind === 'health-check'))
        search.update({ isCheckUnusable: true });
      const after = isUp && (await playIfBetter(stage, finding));
      if (!after) return undefined;
      const lab = LABS[candidate.changes[0]!.kind];
      const total = relatedFailures(search, baseline, after).length;
      return { ...candidate, plan, after, lab, worse: [], replayed: 0, total };
    });
  } catch (error) {
    if (error instanceof Refused) return undefined;
    throw error;
  }
}

/** The finding's failure, aimed at where its service runs after the edit. */
function aimed({ failure, service }: Finding, baseline: Baseline): Failure {
  // A service that now comes up must also do so again, with a slow start.
  if (failure.kind === 'deploy') return { kind: 'killed', service };
  const nodes = nodesOf(baseline, service);
  if (!('node' in failure) || nodes.includes(failure.node)) return failure;
  return failuresOf(baseline).find(
    (each) => 'node' in each && each.node === nodes[0] && groupOf(each) === groupOf(failure),
  )!;
}

/** Gives up at the first assumption under which the change doesn't help. */
async function playIfBetter(stage: Stage, finding: Finding): Promise<Finding | undefined> {
  const failure = aimed(finding, stage.baseline);
  // A node takes other services with it, which a change to this one can't help.
  const about = 'node' in failure ? finding.service : undefined;
  const verdictOf = (run: Run) => (about ? effectOn(run, about)! : run.effects[0]!).verdict;
  const runs: Run[] = [];
  for await (const run of runsOf(stage, failure)) {
    const { start, sigterm } = run.variant;
    const same = finding.runs.find(({ variant: v }) => v.start === start && v.sigterm === sigterm);
    const before = same ? verdictOf(same) : finding.verdict;
    const after = verdictOf(run);
    if (isWorse(after, before) || !isWorse(finding.verdict, after)) return undefined;
    runs.push(run);
  }
  return findingOf(failure, runs, about);
}

/**
 * The runs of the same kind of failure with the original file, or none if the report stopped before it had all.
 */
export function earlierRuns({ findings, plan }: Report, failure: Failure): Run[] {
  const group = findings.filter((each) => groupOf(each.failure) === groupOf(failure));
  return 'node' in failure && group.length < plan.cluster.nodes
    ? []
    : group.flatMap(({ runs }) => runs);
}

/** The other failures that can reach the changed service: its own, those of its nodes, and of what it calls. */
function relatedFailures({ report, finding }: Search, baseline: Baseline, after: Finding) {
  const needed = neededBy(finding.service, report.plan.services);
  const nodes = nodesOf(baseline, finding.service);
  return failuresOf(baseline).filter((failure) => {
    if (idOf(failure) === after.id || earlierRuns(report, failure).length === 0) return false;
    if ('node' in failure) return nodes.includes(failure.node);
    const isOutage = failure.kind === 'killed' || failure.kind === 'hung';
    return failure.service === finding.service || (isOutage && needed.has(failure.service));
  });
}

/** The worst that earlier runs did to a service, if this effect is worse. */
export function worseEffect(effect: Effect, earlier: readonly Run[]): Verdict | undefined {
  const effects = earlier.flatMap((run) => effectOn(run, effect.service) ?? []);
  for (const key of effects.length > 0 ? (['verdict', 'availability'] as const) : []) {
    const before = worstOf(effects.map((each) => each[key]));
    if (isWorse(effect[key], before)) return before;
  }
  return undefined;
}

/** Compares a failure with the worst that the same kind of failure did to each service before. */
function worsening({ report, finding }: Search, { failure, runs }: Finding): Fix['worse'] {
  const earlier = earlierRuns(report, failure);
  for (const effect of runs[0]!.effects) {
    const { service } = effect;
    if (!neededBy(service, report.plan.services).has(finding.service)) continue;
    const before = worseEffect(effect, earlier);
    if (before) return [{ before, after: findingOf(failure, runs, service) }];
  }
  return [];
}

async function findSideEffects(search: Search, fix: Fix): Promise<void> {
  const { stages, signal, update } = search;
  const played = [fix.after];
  const publish = () => {
    const worse = ranked(played).flatMap((each) => worsening(search, each));
    update({ fix: { ...fix, worse, replayed: played.length - 1 } });
  };
  publish();
  let queue: Failure[] | undefined;
  await stages.repeat(fix.plan, signal, async (stage) => {
    queue ??= relatedFailures(search, stage.baseline, fix.after);
    const failure = queue.shift();
    if (!failure) return false;
    const { run } = await playRun(stage, failure, SLOW);
    played.push(findingOf(failure, [run]));
    publish();
    return true;
  });
}
