/**
 * The fix that goes with a piece of advice. In a lab, it is the one that gets the step further, which isn't always
 * the one that ends the symptom. Each is tried on a copy of the cluster.
 * Untranslated: the strings are commands.
 */
import type { Sandbox } from '../../host/index.ts';
import { withTokens } from '../../host/run/play-script.ts';
import { joinLines, SECOND_US, singleQuote } from '../../lib/base/index.ts';
import {
  ErrorWatch,
  isLoss,
  harmBetween,
  readVitals,
  tryFixes,
  type Fix,
  type NodeCommand,
  type TriedFix,
} from '../../model/why/index.ts';
import { leaderOf } from '../../sim/conditions/index.ts';
import { tokenCommand } from '../../sim/script/index.ts';
import type { Situation } from '../guide/observation.ts';
import { isAboutTerminal } from '../format/check.ts';
import { isEndless } from '../commands/endless.ts';
import type { Effect } from '../effects/rehearsal.ts';
import { entriesIn, idsIn, objectOf, type ObjectId } from '../effects/object-id.ts';
import { agreesWith, listed, portsOf, type State } from '../effects/state.ts';
import { expectedOf } from '../guide/expected.ts';
import { isChallenge, type LabScript } from '../lab/lab.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { scriptCommand } from '../checks/script.ts';
import { isUrgent, type Advice } from './advise.ts';
import { actionsIn, awaitedIn, isUnmet, unmetEffect, type Awaited } from './lesson.ts';

type Copier = Parameters<typeof tryFixes>[0];

export interface AdvisedFix extends TriedFix {
  /** Whether it was tried against the step, and not only against the symptom. */
  readonly isForStep?: true;
}

/** The pause before each look at the result, in seconds. The first lets a container that crashes at once do so. */
const PAUSES = [3, 20];

/** In a lab, even the correction of a typo is tried, because the line may have a second mistake. */
export const needsTrial = (advice: Advice, situation: Situation | undefined): boolean =>
  advice.kind === 'finding' ||
  Boolean(advice.remark.needsFix ?? (situation && advice.remark.command && !isUrgent(advice)));

export async function fixFor(
  host: Copier,
  advice: Advice,
  situation: Situation | undefined,
): Promise<AdvisedFix | undefined> {
  const corrected = situation && (await correctionOf(host, advice, situation));
  if (corrected) return corrected;
  const fixes =
    advice.kind === 'finding' ? advice.chain.fixes.map((fix) => withRemoval(fix, advice)) : [];
  if (!situation || !concernsStep(advice, situation)) return tryFixes(host, fixes);
  const awaited = awaitedIn(situation);
  const cures = fixes.filter(({ edits }) => edits.length === 0).map(({ commands }) => commands);
  const sandbox = await host.sandbox();
  try {
    const trial = new Trial(sandbox, situation, directoryOf(advice));
    // An exercise's own command stays hidden until the learner asks for it.
    const candidates = awaited
      ? candidatesFor(awaited, cures, situation)
      : [...retryOf(advice, situation), ...cures];
    const watch = await ErrorWatch.on(sandbox);
    let lastResort: AdvisedFix | undefined;
    for (const commands of candidates) {
      const probe = commands.at(-1)!;
      const costs = await trial.costsOf(commands, awaited?.effect, watch);
      if (!costs) continue;
      // The lab's own command may be meant to break something. Its rehearsal has judged it.
      const cure = fixes.find((each) => each.commands[0] === commands[0]);
      const isOwn = awaited && !cure;
      if (!isOwn && !(await watch.isCured(awaited ? undefined : cure?.ends))) continue;
      const prices = cure?.prices ?? [];
      const fix = { edits: [], commands, probe, costs, prices, isForStep: true } as const;
      if (!costs.some(isLoss)) return fix;
      lastResort ??= fix;
    }
    return lastResort;
  } finally {
    await sandbox.close();
  }
}

/** A tip's corrected line, if it succeeds on a copy, or fails there as the step's own command is meant to. */
async function correctionOf(host: Copier, advice: Advice, situation: Situation) {
  const line = advice.kind === 'tip' ? advice.remark.command : undefined;
  if (!line || isEndless(line.text)) return undefined;
  const awaited = awaitedIn(situation);
  const isAwaited = awaited && isSameCommand(awaited.command.text, line.text);
  const isMeantToFail = isAwaited && awaited.effect.actions?.some(({ failure }) => failure);
  const sandbox = await host.sandbox();
  try {
    const trial = new Trial(sandbox, situation, directoryOf(advice, line.node));
    const probe = { node: line.node, command: line.text };
    const watch = await ErrorWatch.on(sandbox);
    if ((await watch.apply(() => trial.runs(probe))) === Boolean(isMeantToFail)) return undefined;
    if (!isAwaited && !(await watch.isCured())) return undefined;
    const fix = { edits: [], commands: [probe], probe, costs: [], isRetry: true } as const;
    return isMeantToFail ? ({ ...fix, isForStep: true } as const) : fix;
  } finally {
    await sandbox.close();
  }
}

const directoryOf = ({ about }: Advice, node = about.node) =>
  node === about.node ? about.facts?.lines.at(-1)?.directory : undefined;

/** One click should finish a removal that Docker refused, and not only clear its way. */
function withRemoval(fix: Fix, { about: { facts, node, text } }: Advice): Fix {
  const isRemoval = facts?.docker.length === 1 && facts.docker[0]!.command.endsWith(' rm');
  if (!isRemoval || fix.isRetry) return fix;
  const probe = { node, command: text };
  const ends = { times: fix.ends?.times ?? [], action: undefined };
  return { ...fix, commands: [...fix.commands, probe], probe, isRetry: true, ends };
}

/** False if the step is done, or if the learner was only looking at something else. */
function concernsStep({ about }: Advice, situation: Situation): boolean {
  const { lab, rehearsal, progress } = situation;
  const awaited = awaitedIn(situation);
  const isDone = !awaited && !progress.results.some((_, i) => isUnmet(situation, i));
  if (isChallenge(lab) || isDone) return false;
  // A cure for the symptom alone may remove what the step is about.
  const { objects } = expectedOf(lab, rehearsal, progress.step);
  const isRemoval = about.facts?.docker.some(({ command }) => command.endsWith(' rm'));
  const ids = [...idsIn(awaited?.effect.changes), ...(isRemoval ? objects.keys() : [])];
  const names = ids.map((id) => objectOf(id).name);
  const actions = actionsIn(about, situation);
  return (
    actions.length === 0 ||
    actions.some(
      ({ verb, terms }) =>
        /request|^(swarm|stack) | (run|create|update|scale|build|up)$/.test(verb) ||
        awaited?.effect.actions?.some((wanted) => wanted.verb === verb) ||
        terms.some((term) => names.includes(term.replace(/^in /, ''))),
    )
  );
}

/** The command that the card waits for: alone, after clearing its way, and after each cure for the symptom. */
function candidatesFor(
  { command, effect }: Awaited,
  cures: readonly (readonly NodeCommand[])[],
  situation: Situation,
): (readonly NodeCommand[])[] {
  const { node, text, byHand } = command;
  if (byHand || isEndless(text) || effect.actions?.some(({ failure }) => failure)) return [];
  const own = { node, command: joinLines(text) };
  return [removalsFor(effect, node, situation), ...cures].map((first) => [...first, own]);
}

/** The learner's own refused command, after clearing the way to the first unmet goal. */
function retryOf({ about: { node, text, facts } }: Advice, situation: Situation): NodeCommand[][] {
  const effect = unmetEffect(situation);
  const removals = effect && facts?.status ? removalsFor(effect, node, situation) : [];
  return removals.length > 0 ? [[...removals, { node, command: text }]] : [];
}

const removalsFor = (effect: Effect, node: string, situation: Situation): NodeCommand[] =>
  obstaclesTo(effect, situation).map(({ kind, name }) => ({
    node,
    command: kind === 'container' ? `docker rm -f ${name}` : `docker ${kind} rm ${name}`,
  }));

/** The learner's own objects that have a name or a port which a line needs. */
function obstaclesTo(
  { made = [], changes }: Effect,
  { lab, rehearsal, progress, view }: Situation,
) {
  const { existing } = expectedOf(lab, rehearsal, progress.step);
  const isInTheWay = ([id, facts]: [ObjectId, State[ObjectId]]) => {
    const { kind, node, name } = objectOf(id);
    const sharesPort = (other: ObjectId) =>
      other.startsWith(`${kind}|${node}|`) &&
      portsOf(changes![other]).some((port) => portsOf(facts).includes(port));
    if (/host|node|swarm|image|traffic/.test(kind) || name.startsWith(':')) return false;
    return made.includes(id) || (made.some(sharesPort) && !existing.includes(id));
  };
  return entriesIn(listed(view))
    .filter(isInTheWay)
    .map(([id]) => objectOf(id));
}

class Trial {
  private readonly sandbox: Sandbox;
  private readonly situation: Situation;
  private readonly directory: string;

  constructor(sandbox: Sandbox, situation: Situation, directory = '/root') {
    this.sandbox = sandbox;
    this.situation = situation;
    this.directory = directory;
  }

  /** The side effects of commands that get the step further. Undefined if they don't, or break the lab's work. */
  async costsOf(commands: readonly NodeCommand[], effect: Effect | undefined, watch: ErrorWatch) {
    const { sandbox } = this;
    const { lab, rehearsal, progress } = this.situation;
    await sandbox.step({ restore: 0 });
    const before = await readVitals(sandbox);
    const run = async () => {
      for (const command of commands) if (!(await this.runs(command))) return false;
      return true;
    };
    if (!(await watch.apply(run))) return undefined;
    if (!(await this.isFurther(effect))) return undefined;
    const costs = harmBetween(before, await readVitals(sandbox));
    // The objects that the step uses, and that none of its lines change.
    const needed = [...expectedOf(lab, rehearsal, progress.step).objects]
      .filter(([, versions]) => versions.length === 1 && versions[0]!.facts)
      .map(([id]) => objectOf(id))
      .filter(({ kind, name }) => !effect?.writes?.includes(`${kind} ${name}`))
      .map(({ name }) => name);
    const breaksLab = costs.some(({ kind, name }) => kind === 'breaks' && needed.includes(name));
    return breaksLab && !effect?.isDisruptive ? undefined : costs;
  }

  /** Whether the awaited command has had its effect or, without one, whether another goal holds. */
  private async isFurther(effect: Effect | undefined): Promise<boolean> {
    const { lab, progress } = this.situation;
    const goals = lab.steps[progress.step]!.checks.filter(
      (check, i) => !effect && isUnmet(this.situation, i) && !isAboutTerminal(check),
    );
    for (const seconds of PAUSES) {
      const { report } = await this.sandbox.step({ forUs: seconds * SECOND_US });
      const view = { ...report, printed: {} };
      if (effect && agreesWith(effect.changes ?? {}, view)) return true;
      for (const goal of goals)
        if (goal.script ? await this.succeeds(goal.script) : goal.evaluate(view).done) return true;
    }
    return false;
  }

  runs({ node, command }: NodeCommand): Promise<boolean> {
    return this.succeeds({ node, text: `cd ${singleQuote(this.directory)}; ${command}` });
  }

  private async succeeds({ node, text }: LabScript): Promise<boolean> {
    const run = (on: string, command: string) =>
      this.sandbox.step({ commands: [{ node: on, command }] });
    const { screens } = this.situation.view;
    const leader = leaderOf(screens)?.name ?? node;
    if (screens[node]?.power !== 'on') return false;
    const filled = await withTokens(text, async (token) =>
      (await run(leader, tokenCommand(token))).stdout.trim(),
    );
    return (await run(node, scriptCommand(filled))).error === undefined;
  }
}
