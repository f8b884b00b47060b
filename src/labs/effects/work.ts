/** The search for one line's effect in what the learner has done. */
import { commandFacts, type CommandFacts } from '../../model/commands/facts';
import type { LabView } from '../../sim/conditions/view';
import { isSameCommand } from '../command-attempts';
import type { LabCommand } from '../lab';
import { scriptKey } from '../script';
import { actionsOf, covers, type Action, type TracedAction } from './actions';
import { wantedChanges, type Effect } from './rehearsal';
import { hasChanges, stateOf, type State } from './state';

/** The virtual times from which work counts. */
interface Span {
  /** For an action, which may be on the same line as the change before it. */
  readonly since: number;
  /** For the start of its line. */
  readonly after: number;
  /** For the change that brings a state about. */
  readonly stateAfter: number;
}

/** The learner's own commands in a step. Each of their actions matches only one of the lab's. */
export class Work {
  readonly commands: readonly CommandFacts[];
  private readonly own: readonly CommandFacts[];
  private readonly unused: Map<TracedAction, CommandFacts>;
  private state: State | undefined;

  constructor(
    printed: readonly LabCommand[],
    private readonly view: LabView,
  ) {
    const isPrinted = ({ lines, node }: CommandFacts) =>
      printed.some(
        (command) =>
          command.node === node &&
          isSameCommand(command.text, lines.map(({ text }) => text).join('\n')),
      );
    this.commands = (view.commands ?? []).map(commandFacts);
    this.own = this.commands.filter((facts) => !isPrinted(facts));
    this.unused = new Map(
      this.own.flatMap((facts) =>
        actionsOf(facts, this.commands, view).map((action) => [action, facts] as const),
      ),
    );
  }

  /** The time by which the learner had this effect, if they have. */
  timeOf(effect: Effect, span: Span): number | undefined {
    const { actions = [], probe, isChange } = effect;
    // A program's arguments don't say what it wrote.
    const isOpaque = probe && !actions.every(({ verb }) => /^container (run|update)$/.test(verb));
    const same = actions.length > 0 && !isOpaque ? this.take(actions, span) : undefined;
    if (same !== undefined || !isChange || !this.hasStateOf(effect)) return same;
    const change = this.own.findLast((facts) => facts.changeCount > 0 || facts.mayWrite);
    // The editor leaves no trace, so a file is taken to be as new as the latest command.
    const at = (isOpaque ? this.commands.at(-1) : change)?.at ?? -1;
    if (at <= span.stateAfter || (!probe && this.commands.length === 0)) return undefined;
    const rest = actions.filter((action) => !action.isChange && / |request/.test(action.verb));
    return rest.length > 0 ? this.take(rest, span) : at;
  }

  lacksPortOf(effect: Effect): boolean {
    const ports = Object.entries(wantedChanges(effect)).filter(
      ([key, to]) => to && key.includes('|port '),
    );
    return !hasChanges((this.state ??= stateOf(this.view)), Object.fromEntries(ports));
  }

  private hasStateOf(effect: Effect): boolean {
    const [changes, { probe }] = [wantedChanges(effect), effect];
    if (probe ? this.view.scripts?.[scriptKey(probe)] !== 0 : Object.keys(changes).length === 0)
      return false;
    // A probe can't look into a stopped container.
    const copies = effect.writes && effect.actions?.some(({ verb }) => verb === 'container cp');
    if (copies && !this.own.some(({ writes }) => writes.length > 0)) return false;
    return hasChanges((this.state ??= stateOf(this.view)), changes);
  }

  private take(wanted: readonly Action[], { since, after }: Span): number | undefined {
    const found = wanted.map((action) =>
      [...this.unused].find(
        ([given, facts]) => facts.at > after && given.at >= since && covers(given, action),
      ),
    );
    if (!found.every((entry) => entry !== undefined)) return undefined;
    for (const [action] of found) this.unused.delete(action);
    return Math.max(since, ...found.map(([, facts]) => facts.at));
  }
}
