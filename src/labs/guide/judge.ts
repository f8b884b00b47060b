/**
 * The judgment of the learner's run against the lab's: its differences, and the result of each of the step's
 * lines. A line that changes objects is judged by those objects, and any other by its actions.
 */
import type { CommandFacts } from '../../model/commands/facts';
import { cardsOf, openCard } from '../progress/cards';
import { attemptAt } from '../progress/command-attempts';
import type { Action } from '../effects/actions';
import { UNKNOWN } from '../effects/specs';
import { fileOf, textOf } from '../lab/lab';
import { areMet, commandsAfter, openPredictions } from '../progress/progress';
import type { Difference } from './difference';
import { Deeds, isLook } from './deeds';
import { changedBy, isVital, type Line } from './expected';
import { Objects, type Comparison } from './objects';
import type { GuideState, Result, Results, Seen } from './observation';

/** A trace doesn't show the writing of files, so any program but a client may have changed something. */
export const latestChange = (commands: readonly CommandFacts[]): CommandFacts | undefined =>
  commands.findLast(
    ({ changeCount, mayWrite, changesHost, docker, requests }) =>
      changeCount > 0 || mayWrite || changesHost || docker.length + requests.length === 0,
  );

export class Judge {
  private readonly deeds: Deeds;
  private readonly objects: Objects;
  private readonly results: (Result | undefined)[];
  /** The differences of commands that leave no object behind. */
  private readonly passing: Difference[] = [];
  /** The lines whose commands test an open prediction. */
  private readonly tests: readonly number[];

  constructor(
    state: GuideState,
    private readonly seen: Seen,
  ) {
    const { step, progress, lines, commands, view } = seen;
    this.deeds = new Deeds(commands, view);
    this.results = lines.map((_, i) => state.reached[i]);
    this.objects = new Objects(seen, state.inherited, this.results, this.deeds);
    const parts = openPredictions(step, progress).flatMap((at) => commandsAfter(step, at));
    this.tests = lines.flatMap(({ part }, i) => (parts.includes(part) ? i : []));
  }

  judge(): { results: Results; differences: Difference[] } {
    const { results, passing } = this;
    let since = -1;
    const lacking: Line[] = [];
    for (const [i, line] of this.seen.lines.entries()) {
      const ids = changedBy(line);
      // Objects can be changed in any order. Anything else depends on the changes above it, and all on the files.
      const isEarly = lacking.some(
        (each) => ids.length === 0 || (each.line.kind === 'write' && line.part >= 0),
      );
      const isDue = !isEarly && ids.every((id) => i <= this.objects.lastLineFor(id));
      const done = isDue
        ? (this.byCommand(line, since) ?? this.byState(line, i, since))
        : undefined;
      results[i] ??= done ?? this.byGoals(i, since);
      if (!line.effect.isChange) continue;
      if (results[i]) since = Math.max(since, results[i].at);
      else if (line.isShown && !this.isPast(line)) lacking.push(line);
    }
    this.skipLooks();
    return { results, differences: [...this.objects.differences(), ...passing] };
  }

  /** The printed command, or the same actions. */
  private byCommand(line: Line, since: number): Result | undefined {
    const { actions = [], isChange } = line.effect;
    const typed = this.typed(line, isChange ? -1 : since);
    const { isDifferent, isOffTrack, voidedAt = -1, runs } = this.seen.progress;
    const acceptsFailure = Boolean(isDifferent && !isOffTrack) && !isChange;
    const match = this.deeds.take(actions, {
      since,
      after: voidedAt,
      acceptsFailure,
      acceptsFlags: line.isShown && changedBy(line).length === 0,
      refused: typed || acceptsFailure || !runs?.[line.part] ? undefined : textOf(line.line),
    });
    // A program's arguments don't say what it wrote.
    const writesFile = changedBy(line).some((id) => id.startsWith('file'));
    if (typed || !match || (writesFile && this.canRead(line))) return typed;
    this.passing.push(...match.differences);
    return { kind: match.differences.length > 0 ? 'different' : 'same', at: match.at };
  }

  private isChanging(): boolean {
    const { isTyped, status, changeCount = 0, mayWrite } = latestChange(this.seen.commands) ?? {};
    return Boolean(isTyped && status === undefined && (changeCount > 0 || mayWrite));
  }

  private canRead({ effect: { changes = {} } }: Line): boolean {
    return Object.entries(changes).some(
      ([id, facts]) => this.objects.isRead(id) && facts?.['text'] !== UNKNOWN,
    );
  }

  private isPast({ line, part }: Line): boolean {
    const { step, progress } = this.seen;
    const at =
      line.kind === 'write'
        ? step.parts.findIndex((each) => 'file' in each && each.file === fileOf(step, line))
        : part;
    return at >= 0 && at < cardsOf(step)[openCard(step, progress)]![0]!;
  }

  private typed({ line, part }: Line, since: number): Result | undefined {
    const { step, progress, commands } = this.seen;
    const [run, block] = [progress.runs?.[part], step.parts[part]];
    if (!run || run.basis || run.at < since || block?.kind !== 'command') return undefined;
    const keepsRunning = line.kind === 'command' && line.typed === 'moment';
    const evidence = { commands, after: -1, run, keepsRunning };
    const isDone = attemptAt(block.command, evidence).state === 'done';
    return isDone ? { kind: 'same', at: run.at, isTyped: true } : undefined;
  }

  private byState(line: Line, index: number, since: number): Result | undefined {
    const { commands, editedAt } = this.seen;
    const change = latestChange(commands);
    if (line.line.kind === 'write' && !this.canRead(line)) return { kind: 'assumed', at: since };
    if (!line.isShown) return undefined;
    const isFile = changedBy(line).every((id) => id.startsWith('file'));
    const keepsRunning = line.line.kind === 'command' && line.line.typed === 'moment';
    if (!isFile && (commands.length === 0 || (this.isChanging() && !keepsRunning)))
      return undefined;
    const all = changedBy(line).flatMap((id) => this.objects.comparison(id) ?? []);
    // An object that the line replaces with its like shows only that one was created.
    const isReplaced = ({ version }: Comparison) =>
      version.facts &&
      line.effect.made?.length &&
      commands.some(({ at, writes }) => at >= since && writes.some((w) => w.action === 'create')) &&
      this.seen.objects.get(changedBy(line)[0]!)![0]!.facts;
    const isThere = (each: Comparison) =>
      (each.version.line >= index || isReplaced(each)) &&
      !each.differences.some(({ aspect }) => isVital(aspect));
    const isTried = (each: Comparison) => isThere(each) && each.fresh.length > 0;
    if (all.length === 0 || !(all.every(isThere) || all.some(isTried))) return undefined;
    const at = Math.max(since, change?.at ?? -1, isFile ? editedAt : -1);
    // The rest of the line must still be done: a request, a command that fails, or a build that
    // leaves a like image.
    const isRest = ({ verb, failure }: Action) =>
      verb === 'request' || failure || (isFile && / (?!cp)/.test(verb));
    const rest = line.effect.actions?.filter(isRest) ?? [];
    const search = { since, after: -1, acceptsFailure: true, acceptsFlags: false };
    if (rest.length > 0 && !this.deeds.take(rest, search)) return undefined;
    return { kind: all.some(isTried) ? 'different' : 'same', at };
  }

  /** The goals vouch for their own line, and for those above it that leave nothing to compare. */
  private byGoals(index: number, since: number): Result | undefined {
    const { lines, progress } = this.seen;
    // A goal that an earlier, different run met says nothing about a prediction's test.
    const isVoid = progress.voidedAt !== undefined && this.tests.includes(index);
    if (isVoid && !lines[index]!.effect.isChange) return undefined;
    const holds = ({ effect }: Line) => areMet(progress, effect.goals ?? []);
    const next = lines.findIndex(({ effect }, i) => i >= index && effect.goals);
    // Nor does a goal that comes after the test say that its change was tried.
    const isTest = this.tests.includes(index) && lines[index]!.effect.isChange;
    if (isTest && !this.tests.includes(next)) return undefined;
    const isCompared =
      lines[index]!.isShown && changedBy(lines[index]!).some((id) => this.objects.isRead(id));
    if (next < 0 || !lines.slice(0, next + 1).every(holds) || (isCompared && next > index))
      return undefined;
    return isCompared && this.isChanging()
      ? undefined
      : { kind: 'assumed', at: Math.max(since, 0) };
  }

  /** Looking never holds a learner back who has gone on, and neither does a `cd` that they didn't need. */
  private skipLooks(): void {
    const { results } = this;
    for (const [i, { effect }] of this.seen.lines.entries()) {
      const isMoot =
        !effect.isChange && (effect.actions ?? []).every(isLook) && !this.tests.includes(i);
      const later = results.slice(i + 1).find((result) => result && result.kind !== 'assumed');
      if (isMoot && later) results[i] ??= { kind: 'assumed', at: later.at };
    }
  }
}
