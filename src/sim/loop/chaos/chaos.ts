/**
 * Fault injection by command: `chaos crash node2` in a terminal, a click in the visualization, or a lab step.
 * Runs each command, and keeps its inverse for `undo`.
 */
import type { CommandTargets, NodeScreen, ScreenPart } from '../../../api/index.ts';
import { leaderOf } from '../../conditions/index.ts';
import type { Deliveries } from '../agenda.ts';
import { trafficCommand, trafficHelp, type TrafficSource } from '../clients/command.ts';
import { demoCommand } from '../demos/command.ts';
import { DemoPlayer } from '../demos/player.ts';
import type { Network } from '../network.ts';
import { Notices } from '../notices.ts';
import { HEALTHY, type Change, type Condition } from './changes.ts';
import { exitCodeOf } from './exit-codes.ts';
import { FaultState, type NodeOrder } from './fault-state.ts';
import { fullHelp, helpOn, shortHelp, unknownCommand } from './help.ts';
import { listFaults, NOTHING_IS_BROKEN } from './list.ts';
import type { ChaosNode } from './node-faults.ts';
import { listNodes } from './targets.ts';
import { hasPower, isRunning, type ClusterView, type Outcome } from './verb.ts';
import { CHAOS_VERBS } from './verbs.ts';
import { ChaosError, Words, splitWords } from './words.ts';
import { containersIn, isWorkload } from './workloads.ts';

/** One part of the state of all nodes, or of one. */
export interface Look {
  readonly part: ScreenPart;
  readonly node?: string | undefined;
}

/** What the caller of a chaos command knows about the cluster. */
export interface Surroundings {
  readonly seen?: readonly (Look & { readonly screens: readonly NodeScreen[] })[];
  /** Set for real nodes: the commands that they don't support, with the reasons. */
  readonly refuses?: Readonly<Record<string, string>>;
}

/** The result of a chaos command: output for the user, and inputs that nodes must process immediately. */
export interface ChaosEffect {
  readonly text: string;
  readonly exitCode: number;
  readonly entries: readonly NodeOrder[];
  /** A demo is still running, so more output will follow. */
  readonly more?: boolean;
  /** Unset for a command that failed or only printed something. */
  readonly isChange?: boolean;
  readonly targets?: CommandTargets;
  /** The command has done nothing yet. Observe this, and apply the command again. */
  readonly needs?: Look;
}

interface UndoRecord {
  readonly text: string;
  /** Empty if the command cannot be undone. */
  readonly changes: readonly Change[];
  readonly isFinal?: string | undefined;
}

/**
 * The full fault injection state as plain data: the active faults, and the changes that undo each `chaos`
 * command.
 */
export interface ChaosMemory {
  readonly conditions: readonly (readonly [string, Condition])[];
  readonly steps: readonly UndoRecord[];
}

/** Maximum number of `chaos` commands that `chaos undo` can revert. */
const MAX_UNDO = 100;
const HELP_FLAGS = ['--help', '-h'];

/** Thrown when a command reads state that its caller has yet to observe. */
class Unobserved extends Error {
  readonly look: Look;

  constructor(look: Look) {
    super(look.part);
    this.look = look;
  }
}

export class Chaos {
  private readonly deliveries: Deliveries;
  /** The clients that send `chaos traffic` requests. */
  private readonly clients: TrafficSource | undefined;
  /** The cluster's initial size, which determines its zones. */
  private readonly size: number | undefined;
  readonly state: FaultState;
  readonly player = new DemoPlayer();
  readonly notices = new Notices();
  private readonly undoStack: UndoRecord[] = [];

  constructor(
    network: Network,
    deliveries: Deliveries,
    nodes: readonly ChaosNode[],
    clients?: TrafficSource,
    size?: number,
  ) {
    this.deliveries = deliveries;
    this.clients = clients;
    this.size = size;
    this.state = new FaultState(network, deliveries, nodes);
  }

  /**
   * Runs one chaos command; `cause` is the ID of the input that triggered it. Never throws on bad user input.
   */
  apply(line: string, cause: number, around: Surroundings = {}): ChaosEffect {
    try {
      return this.dispatch(line, cause, around);
    } catch (error) {
      if (error instanceof Unobserved) return { ...say(''), needs: error.look };
      if (!(error instanceof ChaosError)) throw error;
      return { text: `chaos: ${error.message}\n`, exitCode: error.exitCode, entries: [] };
    }
  }

  get memory(): ChaosMemory {
    return { conditions: [...this.state.conditions], steps: [...this.undoStack] };
  }

  /** Restores the active faults and the undo history that another instance of this class saved. */
  recall({ conditions, steps }: ChaosMemory): void {
    for (const [node, condition] of conditions)
      this.state.conditions.set(node, { ...HEALTHY, ...condition });
    this.undoStack.push(...steps);
  }

  /** Chaos commands that end all active faults: one for each kind, as far as the verbs allow. */
  mends(): string[] {
    const lines = new Map<string, string[]>();
    const hung: string[] = [];
    for (const { detail, place, mend } of this.state.active()) {
      if (detail.kind === 'hang' && 'name' in place) {
        hung.push(place.name);
        continue;
      }
      const node = place.kind === 'node' ? place.node : '';
      const line = place.kind.endsWith('links') ? 'heal' : mend.replace(node, node && '%');
      lines.set(line, [...(lines.get(line) ?? []), node]);
    }
    const all = [...lines].map(([line, nodes]) => line.replace('%', listNodes(nodes)));
    if (hung.length > 0) all.push(`hang ${hung.join()} off`);
    // Without a name, this ends the faults of all placeholders.
    const isCovered = (line: string) =>
      line.startsWith('placeholder ok ') && lines.has('placeholder ok');
    // A real node must run before its other faults can end.
    const isPower = (line: string) => Number(/^(thaw|start) /.test(line));
    return all.filter((line) => !isCovered(line)).sort((a, b) => isPower(b) - isPower(a));
  }

  private dispatch(line: string, cause: number, around: Surroundings): ChaosEffect {
    const [verb, ...rest] = splitWords(line);
    if (verb === undefined) return say(shortHelp(around.refuses ?? {}));
    const isHelp = verb === 'help' || HELP_FLAGS.includes(verb);
    if (isHelp || HELP_FLAGS.includes(rest[0] ?? '')) {
      const topic = isHelp ? rest[0] : verb;
      if (topic === 'traffic') return say(trafficHelp(this.clients?.maxRate));
      if (topic === undefined) return say(fullHelp(around.refuses ?? {}));
      this.view(around).require(topic);
      return say(helpOn(topic));
    }
    const cluster = this.view(around);
    cluster.require(verb);
    if (verb === 'demo') {
      const { by } = this.player;
      const answer = demoCommand(this.player, rest, cause);
      return { ...answer, entries: [], isChange: this.player.by !== by };
    }
    // A node handles the other forms of `chaos limits` itself.
    if (line === 'limits --used') return say(this.notices.print());
    if (verb === 'traffic' && this.clients) {
      const { plan } = this.clients;
      const text = trafficCommand(this.clients, rest, cluster, cause);
      return { ...say(text), isChange: this.clients.plan !== plan };
    }
    if (verb !== 'list' && verb !== 'undo' && verb !== 'mend') return this.run(line, cluster);
    new Words(rest, cluster, `usage: chaos ${verb}`).end();
    if (verb === 'list') return say(listFaults(this.state));
    return verb === 'mend' ? this.mend(cluster) : this.undo(cluster);
  }

  private view({ seen = [], refuses }: Surroundings): ClusterView {
    const { state } = this;
    const names = state.names();
    const byName = new Map(state.nodes.map((node) => [node.config.name, node]));
    const screens = (part: ScreenPart, node?: string) => {
      const found = seen.find((each) => each.part === part && each.node === node);
      if (!found) throw new Unobserved({ part, node });
      return found.screens;
    };
    return {
      names,
      size: this.size ?? names.length,
      isReal: refuses !== undefined,
      get shared() {
        return state.shared;
      },
      screens,
      node: (name) => byName.get(name)!,
      condition: (node) => state.condition(node),
      leader: () => leaderOf(Object.fromEntries(screens('raft').map((s) => [s.name, s])))?.name,
      isWorkload: (word) => isWorkload(word, { screens }),
      isUnderWay: (flight) => this.deliveries.isUnderWay(flight),
      dropping: () => state.network.dropping(),
      require(form) {
        if (refuses && Object.hasOwn(refuses, form))
          throw new ChaosError(`${form} is not available in real mode: ${refuses[form]!}`, 1);
      },
    };
  }

  /** Parses a command, and makes those of its changes that aren't in effect yet. */
  private perform(line: string, cluster: ClusterView) {
    const [name = '', ...rest] = splitWords(line);
    const verb = CHAOS_VERBS.get(name);
    if (!verb) throw unknownCommand(name);
    const words = new Words(rest, cluster, `usage: chaos ${verb.usage}`);
    let outcome: Outcome;
    try {
      outcome = verb.run(words, cluster);
    } catch (error) {
      if (!(error instanceof ChaosError)) throw error;
      throw new ChaosError(error.message, exitCodeOf(error, verb.usage, rest, cluster));
    }
    const { state } = this;
    const changes = outcome.changes
      .flatMap((change) => state.perLink(change))
      .filter((change) => !state.isInEffect(change));
    const opposites = changes.map((change) => state.opposite(change)).reverse();
    // A command can be undone only if every change that it made can be undone.
    const isFinal = outcome.isFinal !== undefined || opposites.includes(undefined);
    const undo = isFinal ? [] : opposites.flatMap((each) => each!);
    const entries = changes.flatMap((change) => state.make(change));
    return { outcome, isChange: changes.length > 0, undo, entries, nodes: [...words.named] };
  }

  private run(line: string, cluster: ClusterView): ChaosEffect {
    const { outcome, isChange, undo, entries, nodes } = this.perform(line, cluster);
    const text = answerTo(outcome, isChange);
    if (!isChange) return say(text);
    this.remember({ text: outcome.text, changes: undo, isFinal: outcome.isFinal });
    const containers = outcome.containers?.map(({ node, names }) => ({
      node,
      name: names.container,
    }));
    return {
      ...say(text),
      entries,
      isChange,
      targets: { nodes, ...(containers && { containers }) },
    };
  }

  private mend(cluster: ClusterView): ChaosEffect {
    const lines = this.mends();
    if (lines.length === 0) return say(NOTHING_IS_BROKEN);
    // Observe before the first change, because the command then runs again.
    if (lines.some((line) => line.startsWith('hang '))) cluster.screens('engine');
    const awake = { ...cluster, isReal: false };
    const done = lines.map((line) => this.perform(line, { ...awake, shared: this.state.shared }));
    const changes = done.toReversed().flatMap(({ undo }) => undo);
    this.remember({ text: 'ended all faults', changes });
    return {
      ...say(done.map(({ outcome }) => `${outcome.text}\n`).join('')),
      isChange: true,
      entries: done.flatMap(({ entries }) => entries),
    };
  }

  private remember(record: UndoRecord): void {
    this.undoStack.push(record);
    if (this.undoStack.length > MAX_UNDO) this.undoStack.shift();
  }

  private undo(cluster: ClusterView): ChaosEffect {
    const record = this.undoStack.at(-1);
    if (!record) throw new ChaosError('nothing to undo', 1);
    const possible = record.changes.filter((change) => isPossible(change, cluster));
    this.undoStack.pop();
    const changes = possible.filter((change) => !this.state.isInEffect(change));
    const isRemoved = record.changes.some(
      (each) => each.kind === 'container' && each.action === 'start',
    );
    if (record.changes.length === 0 || (isRemoved && changes.length === 0)) {
      const why = isRemoved ? 'the container is gone' : record.isFinal;
      throw new ChaosError(`"${record.text}" cannot be undone${why ? `: ${why}` : ''}`, 1);
    }
    if (changes.length === 0) return say(`nothing changed: "${record.text}" no longer applies\n`);
    const entries = possible.flatMap((change) => this.state.make(change));
    return { ...say(`undone: ${record.text}\n`), entries, isChange: true };
  }
}

function say(text: string): ChaosEffect {
  return { text, exitCode: 0, entries: [] };
}

function answerTo({ changes, text, advice, intact, note }: Outcome, isChange: boolean): string {
  const repeat = advice ? `already active: ${text}` : `nothing changed: ${intact ?? text}`;
  const first = isChange || (changes.length === 0 && !intact) ? text : repeat;
  return `${first}${advice ? `; ${advice}` : ''}\n${note ? `${note}\n` : ''}`;
}

/** Whether the inverse of an earlier change still has something to act on. */
function isPossible(change: Change, cluster: ClusterView): boolean {
  if ('from' in change) return [change.from, change.to].every((name) => cluster.node(name));
  if (!('node' in change)) return true;
  const node = cluster.node(change.node) as ChaosNode | undefined;
  if (!node) return false;
  if (change.kind === 'container')
    return containersIn(cluster).some(
      ({ summary }) =>
        summary.Id === change.id && (change.action !== 'hang' || summary.State === 'running'),
    );
  if (change.kind !== 'power') return true;
  if (change.action === 'boot') return !isRunning(node);
  return change.action === 'thaw' ? node.frozen : hasPower(node);
}
