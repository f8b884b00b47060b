/**
 * The search behind `drydock labs --ways`. It plays each step again on a copy, with other correct commands, and
 * reports whatever the guide then does worse than for the solution. It also plays near misses, which the guide
 * must not call the same.
 * Untranslated: its messages are for lab authors.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { adviceTexts } from '../advice/index.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { partsOfLines, type Effect, type Rehearsal } from '../effects/rehearsal.ts';
import { oneLine } from '../guide/words.ts';
import { isOpenEnded, textOf, type Lab, type SolutionLine } from '../lab/lab.ts';
import { CarelessLearner, type ForkableCluster } from '../slips/careless-learner.ts';
import { missedChanges, nearMisses } from './flags.ts';
import { WAYS, withLabel } from './ways.ts';

export interface WayFinding {
  readonly kind:
    | 'stalled card'
    | 'refused goal'
    | 'missing verdict'
    | 'unwanted advice'
    | 'missed change';
  readonly line: number;
  readonly about: string;
}

export interface WayReport {
  readonly way: string;
  /** The commands that differ from the solution's. */
  readonly commands: readonly string[];
  readonly findings: readonly WayFinding[];
}

/** A learner waits as long as the step should take, and then this much more. */
const MARGIN_US = 60 * SECOND_US;

/** Plays the open step to its end. */
export async function findingsOf(learner: CarelessLearner, lines: readonly SolutionLine[]) {
  const { step } = learner;
  const advice = new Set<string>();
  for (const line of lines) {
    await learner.follow([line]);
    const given = line.kind === 'command' ? await learner.advice() : undefined;
    if (given) advice.add(adviceTexts(given).join(' '));
  }
  await learner.finish();
  const { alarm, unmet, verdicts, hold } = learner;
  if (alarm) advice.add(alarm);
  const finding = (kind: WayFinding['kind'], about: string, line = step.line) => ({
    kind,
    about,
    line,
  });
  return [
    ...(hold ? [finding('stalled card', hold)] : []),
    ...unmet.map(({ sentence, line }) => finding('refused goal', sentence, line)),
    ...step.parts.flatMap((part, i) =>
      part.kind === 'prediction' && !verdicts.has(i)
        ? finding('missing verdict', oneLine(part.question.ask), part.question.expect?.line)
        : [],
    ),
    ...[...advice].map((about) => finding('unwanted advice', about)),
  ];
}

async function nearMissReport(
  learner: CarelessLearner,
  lines: readonly Effect[],
): Promise<WayReport> {
  const { step } = learner;
  const parts = partsOfLines(step);
  const findings: WayFinding[] = [];
  const isTried = (line: SolutionLine, i: number) =>
    line.kind === 'command' && parts[i]! >= 0 && lines[i]!.isChange && nearMisses(line).length > 0;
  const last = step.solution.findLastIndex(isTried);
  for (const [i, line] of step.solution.slice(0, last + 1).entries()) {
    if (line.kind === 'command' && isTried(line, i))
      for await (const text of missedChanges(learner, line, parts[i]!))
        findings.push({ kind: 'missed change', line: step.line, about: oneLine(text) });
    if (i < last) await learner.follow([line]);
  }
  return { way: 'a flag dropped or altered', commands: [], findings };
}

/** This learner keeps one cluster throughout the lab, because a setting may cost a verdict in a later step. */
async function harmlessReport(learner: CarelessLearner): Promise<WayReport> {
  await learner.open();
  const { solution } = learner.step;
  const lines = solution.map(withLabel);
  const commands = lines
    .filter((line) => !solution.includes(line))
    .map(textOf)
    .map(oneLine);
  const findings = await findingsOf(learner, lines);
  learner.next();
  return { way: 'a label on each container and service so far', commands, findings };
}

const managersOf = (learner: CarelessLearner) =>
  Object.values(learner.view().screens).flatMap(({ name, raft }) => (raft?.leader ? name : []));

/** Yields the reports of each step. The first is about the solution as it is written. */
export async function* findWays(lab: Lab, cluster: ForkableCluster, rehearsal: Rehearsal) {
  const learner = new CarelessLearner(lab, cluster, rehearsal);
  await learner.begin();
  const labeler = Object.assign(learner.fork(), { hasOwnSettings: true });
  for (const [index, { title, solution }] of lab.steps.entries()) {
    await learner.open();
    const start = learner.fork();
    const own = await findingsOf(learner, solution);
    const reports: WayReport[] = [{ way: 'the solution', commands: [], findings: own }];
    const { lines: effects } = rehearsal[index]!;
    const isCalm = !effects.some(({ isDisruptive }) => isDisruptive);
    const managers = managersOf(start).filter(
      (node) => isCalm && managersOf(learner).includes(node),
    );
    for (const [way, instead] of Object.entries(own.length === 0 ? WAYS : {})) {
      const lines = solution.flatMap((line, i) => {
        if (line.kind !== 'command' || line.typed === 'program') return line;
        const other = instead(line, { effect: effects[i]!, managers });
        const isSame = other.every(
          (each) =>
            'command' in each &&
            each.command.node === line.command.node &&
            isSameCommand(textOf(each), textOf(line)),
        );
        return isSame ? line : other;
      });
      const commands = lines
        .filter((line) => !solution.includes(line))
        .map(textOf)
        .map(oneLine);
      if (commands.length === 0) continue;
      const copy = start.fork();
      copy.patienceUs = cluster.now - start.cluster.now + MARGIN_US;
      reports.push({ way, commands, findings: await findingsOf(copy, lines) });
    }
    const harmless = await harmlessReport(labeler);
    if (own.length === 0) reports.push(harmless);
    if (own.length === 0 && !isOpenEnded(lab)) reports.push(await nearMissReport(start, effects));
    yield { title, reports };
    if (learner.unmet.length > 0) return;
    learner.next();
  }
}
