/** The player that rehearses a lab on a cluster of its own. */
import { isLarge, plainImage, sumOfCounts } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts } from '../../model/index.ts';
import { isAboutTerminal } from '../format/check.ts';
import {
  isPlayed,
  fileOf,
  textOf,
  type Check,
  type Lab,
  type LabStep,
  type SolutionLine,
} from '../lab/lab.ts';
import { isByLearner } from '../progress/progress.ts';
import { Learner, type LabCluster } from '../authoring/verify.ts';
import { pathsIn, type Look } from './files.ts';
import { effectOf, splitChanges } from './line-effect.ts';
import { directoryIn, syntaxOf, type LineSyntax } from './line-syntax.ts';
import { Records } from './records.ts';
import { playedLines } from './rehearsal.ts';
import type { Effect, Rehearsal, StepRehearsal } from './rehearsal.ts';
import { idOf, isKind, objectOf, type ObjectId } from './object-id.ts';

export interface StageCluster extends LabCluster {
  look: Look;
}

/** Yields the rehearsal so far after each step. It goes on after a step that fails, as a learner could. */
export async function* rehearseSteps(lab: Lab, cluster: StageCluster): AsyncGenerator<Rehearsal> {
  const player = new Rehearser(lab, cluster);
  await player.begin();
  const steps: StepRehearsal[] = [];
  for (const step of lab.steps) {
    steps.push(await player.rehearse(step));
    yield [...steps];
    player.next();
  }
}

export async function rehearse(lab: Lab, cluster: StageCluster): Promise<Rehearsal> {
  let rehearsal: Rehearsal = [];
  for await (rehearsal of rehearseSteps(lab, cluster));
  return rehearsal;
}

const withoutEmpty = (effect: Effect): Effect =>
  Object.fromEntries(
    Object.entries(effect).filter(
      ([, value]) => value === true || Object.keys(value as object).length > 0,
    ),
  );

const isWait = (line: SolutionLine | undefined) => line?.kind === 'wait' || line?.kind === 'pause';

export class Rehearser extends Learner {
  private readonly records: Records;
  private lastRead = 0;
  private readonly directories = new Map<string, string>();

  constructor(lab: Lab, cluster: StageCluster) {
    super(lab, cluster);
    this.records = new Records(lab, () => this.view(), cluster.look);
  }

  async rehearse(step: LabStep): Promise<StepRehearsal> {
    const setup = withoutEmpty(await this.rehearseSetup(step));
    const played = playedLines(step);
    const failed = () => sumOfCounts(this.view().requests?.failed);
    const failedBefore = failed();
    const lines: Effect[] = [];
    const kept = new Map(step.assumes?.entries());
    for (const [i, line] of played.entries()) {
      if (isWait(line)) {
        if (played.slice(0, i).every(isWait)) await this.playLine(step, line);
        lines.push({});
        continue;
      }
      lines.push(await this.rehearseLine(step, line, played.slice(i + 1)));
      this.creditGoals(step, lines);
      for (const [at, check] of kept) if (!(await this.holds(check))) kept.delete(at);
    }
    if (played.every(isWait)) await this.awaitGoals();
    const standing = [];
    for (const [i, check] of step.checks.entries())
      if (!isPlayed(check) && (await this.holds(check))) standing.push(i);
    return {
      setup,
      lines: lines.map(withoutEmpty),
      standing,
      kept: [...kept.keys()],
      ...(this.view().requests?.rate && failed() === failedBefore && { losesNoRequest: true }),
      isSolved: this.areOnlyDrillsLeft(),
    };
  }

  /** Anything that was only pulled can be pulled again, and a task's volume depends on its placement. */
  protected async rehearseSetup(step: LabStep): Promise<Effect> {
    await this.setUp(step);
    const acts = [...(this.progress.step === 0 ? this.lab.setup : []), ...step.setup];
    const files = acts.flatMap((act) => (act.kind === 'file' ? act.file : []));
    this.records.keep(files.map(({ node, path }) => idOf('file', node, path)));
    const calls = this.newCommands().all.flatMap(({ docker }) => docker);
    const named = calls
      .filter(({ command }) => /(build|tag|commit|volume create)$/.test(command))
      .flatMap(({ words }) => words.map(plainImage));
    const isOwn = (id: ObjectId) =>
      !isKind(id, 'image', 'volume') || named.includes(objectOf(id).name);
    const mayVary = acts.some((act) => 'text' in act && syntaxOf(act.text).mayVary);
    return splitChanges((await this.records.update(mayVary)).changed, isOwn);
  }

  /** A line's effect includes what happens during the waits that `rest` starts with. */
  private async rehearseLine(step: LabStep, line: SolutionLine, rest: SolutionLine[]) {
    const text = textOf(line);
    const before = this.view();
    const syntax = syntaxOf(text);
    const node = line.kind === 'command' ? line.command.node : '';
    const directory = this.directories.get(node) ?? '/root';
    const moved = directoryIn(text, directory);
    this.directories.set(node, moved);
    const paths = this.filesOf(step, line, syntax, [directory, moved]);
    const found = await this.records.watch(paths);
    const failureCount = this.failures.length;
    await this.playLine(step, line);
    // An imported lab doesn't say which of its commands never end.
    if (this.failures.length > failureCount && line.kind === 'command')
      await this.type(line.command, '\x03', 0);
    // A container may exit right after its start.
    if (
      syntax.words[0] !== 'chaos' &&
      syntax.words.some((word) => /^(run|start|up|p?kill)$/.test(word))
    )
      await this.wait(SECOND_US);
    while (isWait(rest[0])) await this.playLine(step, rest.shift()!);
    await (rest.length === 0 ? this.awaitGoals() : this.look(true));
    const effect = effectOf({
      ...(await this.records.update(syntax.mayVary)),
      ...this.newCommands(),
      syntax,
      before,
      found,
      isWrite: line.kind === 'write',
      mayWriteFiles: paths.length > 0,
    });
    return moved === directory ? effect : { ...effect, directory: moved };
  }

  /** The files that a line may change. `docker` and `chaos` write none, unless they copy or execute. */
  private filesOf(step: LabStep, line: SolutionLine, syntax: LineSyntax, directories: string[]) {
    if (line.kind === 'write') {
      const { node, path } = fileOf(step, line)!;
      return [idOf('file', node, path)];
    }
    const isFileless = ({ words: [name, ...args] }: LineSyntax['commands'][number]) =>
      name === 'docker' ? !args.includes('exec') && !args.includes('cp') : name === 'chaos';
    const { outputs, commands, words } = syntax;
    if (line.kind !== 'command' || isLarge(this.lab.nodes)) return [];
    if (outputs.length === 0 && commands.every(isFileless)) return [];
    const { node } = line.command;
    const containers = this.view().screens[node]?.containers.map(({ Names }) => Names[0]!.slice(1));
    return directories
      .flatMap((directory) => pathsIn([...words, ...outputs], directory, containers ?? []))
      .map((path) => idOf('file', node, path));
  }

  private newCommands() {
    const all = (this.machines.commands?.() ?? []).map(commandFacts);
    // The player fetches join tokens with commands of its own.
    const commands = all.filter((facts) => facts.id > this.lastRead && isByLearner(facts));
    this.lastRead = Math.max(this.lastRead, ...all.map(({ id }) => id));
    return { commands, all };
  }

  /** A goal about state may come true during a later query, but it's the work of the change before. */
  private creditGoals({ checks }: LabStep, lines: Effect[]): void {
    for (const [goal, { done }] of this.progress.results.entries()) {
      if (!done || lines.some(({ goals }) => goals?.includes(goal))) continue;
      const change = lines.findLastIndex(
        ({ isChange, actions }) => isChange || actions?.length === 0,
      );
      const at = isAboutTerminal(checks[goal]!) || change < 0 ? lines.length - 1 : change;
      lines[at] = { ...lines[at], goals: [...(lines[at]!.goals ?? []), goal] };
    }
  }

  private async holds(check: Check): Promise<boolean> {
    if (!check.script) return check.evaluate(this.view()).done;
    if (!this.machines.nodes.includes(check.script.node)) return false;
    return (await this.tryScript(check.script)).exitCode === 0;
  }

  private async awaitGoals(): Promise<void> {
    const end = this.machines.now + this.patienceUs;
    for (let pause = SECOND_US; ; pause *= 1.5) {
      await this.wait(Math.round(pause));
      await this.look(true);
      if (this.areOnlyDrillsLeft() || this.machines.now >= end) return;
    }
  }
}
