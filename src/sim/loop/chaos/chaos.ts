/**
 * Fault injection by command: `chaos crash node2` in a terminal, a click in the visualization, or a lab step.
 * Tracks the active faults (for `list`) and the inverse of each command (for `undo`).
 */
import { assert } from '../../../lib/base';
import { isLarge, type ActiveFault, type Input } from '../../../api';
import type { Control } from '../entry';
import { listNodes, MAX_LISTED, pairsOf } from './targets';
import { ChaosError, Words, formatDelay, formatRate, formatShare, splitWords } from './words';
import {
  CHAOS_VERBS,
  DOCKER_FANOUT,
  HEALTHY,
  SWARM_ELECTION_TICKS,
  type Change,
  type Condition,
} from './verbs';
import type { Deliveries } from '../agenda';
import { TRAFFIC_ROW, trafficCommand, trafficHelp, type TrafficSource } from '../clients/command';
import { demoCommand } from '../demos/command';
import { DemoPlayer } from '../demos/player';
import { DEFAULT_LINK, type LinkSettings } from '../link';
import { sameSettings, type Network } from '../network';
import { dropFaults, linkFaults } from './link-faults';
import { faultsOf, ownFaults, sharedFaults, type ChaosNode, type Fault } from './node-faults';
import { Notices } from '../notices';
import { describeFault } from './placeholder';

/** The result of a chaos command: output for the user, and inputs that nodes must process immediately. */
export interface ChaosEffect {
  readonly text: string;
  readonly exitCode: number;
  readonly entries: readonly {
    readonly node: string;
    readonly input?: Input;
    readonly control?: Control;
  }[];
  /** A demo is still running, so more output will follow. */
  readonly more?: boolean;
  /** Unset for a command that failed or only printed something. */
  readonly isChange?: boolean;
}

interface UndoRecord {
  readonly text: string;
  readonly changes: readonly Change[];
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

export class Chaos {
  private readonly conditions = new Map<string, Condition>();
  private readonly undoStack: UndoRecord[] = [];

  private links = { version: -1, faults: [] as readonly ActiveFault[] };

  readonly player = new DemoPlayer();
  readonly notices = new Notices();

  constructor(
    private readonly network: Network,
    private readonly deliveries: Deliveries,
    private readonly nodes: readonly ChaosNode[],
    /** The clients that send `chaos traffic` requests. */
    private readonly clients?: TrafficSource,
    /** The cluster's initial size, which determines its zones. */
    private readonly size?: number,
  ) {}

  /**
   * Runs one chaos command; `cause` is the ID of the input that triggered it. Never throws on bad user input.
   */
  apply(line: string, cause: number): ChaosEffect {
    const [verb = 'help', ...rest] = splitWords(line);
    try {
      if (verb === 'demo') {
        const { by } = this.player;
        const answer = demoCommand(this.player, rest, cause);
        return { ...answer, entries: [], isChange: this.player.by !== by };
      }
      // A node handles the other forms of `chaos limits` itself.
      if (line === 'limits --used') return say(this.notices.print());
      if (verb === 'traffic' && this.clients) {
        const { plan } = this.clients;
        const text = trafficCommand(this.clients, rest, this.names(), cause);
        return { ...say(text), isChange: this.clients.plan !== plan };
      }
      if (verb === 'help' || verb === '--help' || verb === '-h')
        return say(helpText(rest[0], this.clients));
      if (verb === 'list' || verb === 'undo' || verb === 'mend') {
        new Words(rest, this.names(), `usage: chaos ${verb}`).end();
        if (verb === 'mend') return this.mend(cause);
        return verb === 'list' ? say(this.list()) : this.undo();
      }
      return this.run(verb, rest);
    } catch (error) {
      if (!(error instanceof ChaosError)) throw error;
      return { text: `chaos: ${error.message}\n`, exitCode: error.exitCode, entries: [] };
    }
  }

  get memory(): ChaosMemory {
    return { conditions: [...this.conditions], steps: [...this.undoStack] };
  }

  /** Restores the active faults and the undo history that another instance of this class saved. */
  recall({ conditions, steps }: ChaosMemory): void {
    for (const [node, condition] of conditions)
      this.conditions.set(node, { ...HEALTHY, ...condition });
    this.undoStack.push(...steps);
  }

  /**
   * Applies to a newly added node any gossip fan-out setting, registry outage or rate limit that all the other
   * nodes have.
   */
  welcome(name: string): ChaosEffect['entries'] {
    if (this.conditions.size === 0) return [];
    const others = this.names().filter((other) => other !== name);
    const all = (field: 'registryDown' | 'registryLimited') =>
      others.length > 0 && others.every((other) => this.condition(other)[field]);
    const { fanout, allowsPlaceholders, placeholderFaults, apps, containerStartUs } =
      this.condition(others[0] ?? '');
    return this.setCondition(name, {
      ...(all('registryDown') && { registryDown: true }),
      ...(all('registryLimited') && { registryLimited: true }),
      ...(fanout > 0 && { fanout }),
      ...(allowsPlaceholders && { allowsPlaceholders, apps }),
      ...(containerStartUs > 0 && { containerStartUs }),
      ...(this.placeholderFaults().length > 0 && { placeholderFaults }),
    });
  }

  /** Forgets a removed node. */
  forget(name: string): void {
    this.conditions.delete(name);
  }

  private run(name: string, rest: readonly string[]): ChaosEffect {
    const verb = CHAOS_VERBS.get(name);
    if (!verb) throw new ChaosError(`"${name}" is not a chaos command; see "chaos help"`);
    const words = new Words(rest, this.names(), `usage: chaos ${verb.usage}`, this.size);
    const { changes: asked, text } = verb.run(words, {
      names: this.names(),
      placeholderFaults: this.placeholderFaults(),
      power: (node) => this.node(node).power,
      isUp: (node) => this.node(node).power === 'on' || this.node(node).isHostUp === true,
      frozen: (node) => this.node(node).frozen,
      address: (node) => this.node(node).config.address,
      condition: (node) => this.condition(node),
      isUnderWay: (flight) => this.deliveries.isUnderWay(flight),
    });
    const changes = asked.flatMap((change) => this.perLink(change));
    // A command can be undone only if every change that it made can be undone.
    const undo: Change[] = [];
    for (const change of changes) {
      const opposite = this.opposite(change);
      if (opposite) undo.unshift(opposite);
    }
    this.undoStack.push({ text, changes: undo.length < changes.length ? [] : undo });
    if (this.undoStack.length > MAX_UNDO) this.undoStack.shift();
    return { ...say(`${text}\n`), entries: this.make(changes), isChange: changes.length > 0 };
  }

  /**
   * In a small cluster, expands a network change into one change per link. A large cluster has millions of
   * links, so it keeps the change as a rule.
   */
  private perLink(change: Change): Change[] {
    if (change.kind === 'drop-all' && !isLarge(this.nodes.length)) {
      const { count } = change;
      return this.network.pairs().map(([from, to]) => ({ kind: 'drop', from, to, count }));
    }
    if (change.kind !== 'links' || isLarge(this.nodes.length) || this.hasRules()) return [change];
    const { links, settings } = change;
    return pairsOf(links, this.names()).map(([from, to]) => ({ kind: 'link', from, to, settings }));
  }

  private hasRules(): boolean {
    return this.network.rules.length > 0 || !sameSettings(this.network.defaults, DEFAULT_LINK);
  }

  private undo(): ChaosEffect {
    const record = this.undoStack.pop();
    if (!record) throw new ChaosError('nothing to undo', 1);
    if (record.changes.length === 0) {
      throw new ChaosError(`"${record.text}" cannot be undone`, 1);
    }
    const names = this.names();
    const possible = record.changes.filter((change) => {
      if ('node' in change) return names.includes(change.node);
      return !('from' in change) || [change.from, change.to].every((n) => names.includes(n));
    });
    return { ...say(`undone: ${record.text}\n`), entries: this.make(possible), isChange: true };
  }

  private make(changes: readonly Change[]): ChaosEffect['entries'] {
    return changes.flatMap((change) => this.makeOne(change));
  }

  private makeOne(change: Change): ChaosEffect['entries'] {
    switch (change.kind) {
      case 'links':
        if (change.links === 'all') this.network.changeAll(change.settings);
        else
          for (const [from, to] of change.links)
            this.network.changeGroups(from, to, change.settings);
        return [];
      case 'network':
        this.network.restore(change.settings);
        return [];
      case 'link':
        this.network.change(change.from, change.to, change.settings);
        return [];
      case 'drop':
        this.network.dropNext(change.from, change.to, change.count);
        return [];
      case 'drop-all':
        this.network.dropNextOnAll(change.count);
        return [];
      case 'message':
        this.deliveries.lose(change.flight, change.lost);
        return [];
      case 'message-delay':
        this.deliveries.delay(change.flight, change.us);
        return [];
      case 'input':
        return [{ node: change.node, input: change.input }];
      case 'condition':
        return this.setCondition(change.node, change.condition);
      case 'power': {
        const { node, action } = change;
        if (action === 'freeze' || action === 'thaw') return [{ node, control: { kind: action } }];
        if (action === 'crash') return [{ node, input: { kind: 'power-off' } }];
        if (action === 'shutdown') return [{ node, input: { kind: action } }];
        // Reapply the node's earlier faults, which outlast a power cycle.
        return [{ node, input: { kind: action } }, ...this.impose(node, this.ills(node))];
      }
    }
  }

  private setCondition(node: string, change: Partial<Condition>): ChaosEffect['entries'] {
    this.conditions.set(node, Object.freeze({ ...this.condition(node), ...change }));
    return this.impose(node, change);
  }

  private impose(node: string, change: Partial<Condition>): ChaosEffect['entries'] {
    const { diskDelayUs, diskFull, skewUs, registryDown, registryLimited } = change;
    const entries: { node: string; input?: Input; control?: Control }[] = [];
    if (diskDelayUs !== undefined) {
      entries.push({ node, control: { kind: 'disk', delayUs: diskDelayUs } });
    }
    const fault = (input: Input) => entries.push({ node, input });
    if (diskFull !== undefined) {
      fault({ kind: 'fault', fault: { kind: 'disk-full', on: diskFull } });
    }
    if (skewUs !== undefined) fault({ kind: 'fault', fault: { kind: 'clock-skew', skewUs } });
    if (registryDown !== undefined) {
      fault({ kind: 'fault', fault: { kind: 'registry-down', on: registryDown } });
    }
    if (registryLimited !== undefined) {
      fault({ kind: 'fault', fault: { kind: 'registry-limit', on: registryLimited } });
    }
    if (change.electionTicks !== undefined) {
      const ticks = change.electionTicks || SWARM_ELECTION_TICKS;
      fault({ kind: 'fault', fault: { kind: 'election-ticks', ticks } });
    }
    if (change.blocked !== undefined)
      fault({
        kind: 'fault',
        fault: { kind: 'blocked-ports', traffic: change.blocked.split(' ') },
      });
    if (change.pathMtu !== undefined)
      fault({ kind: 'fault', fault: { kind: 'path-mtu', bytes: change.pathMtu } });
    if (change.containerStartUs !== undefined)
      fault({ kind: 'fault', fault: { kind: 'container-start', us: change.containerStartUs } });
    if ('allowsPlaceholders' in change || 'apps' in change || 'placeholderFaults' in change) {
      const { allowsPlaceholders: allowed, placeholderFaults: faults, apps } = this.condition(node);
      fault({
        kind: 'fault',
        fault: { kind: 'placeholders', settings: { allowed, faults, apps } },
      });
    }
    if (change.fanout !== undefined)
      fault({
        kind: 'fault',
        fault: { kind: 'gossip-fanout', peers: change.fanout || DOCKER_FANOUT },
      });
    return entries;
  }

  /** The inverse of a change, given the current state; undefined if it cannot be undone. */
  private opposite(change: Change): Change | undefined {
    switch (change.kind) {
      case 'links':
      case 'network':
        return { kind: 'network', settings: this.network.save() };
      case 'link': {
        const { from, to } = change;
        return { kind: 'link', from, to, settings: this.network.settings(from, to) };
      }
      case 'drop':
      case 'drop-all':
        return { ...change, count: -change.count };
      case 'message':
        return { ...change, lost: !change.lost };
      case 'message-delay':
        return undefined;
      case 'input':
        return change.undo && { kind: 'input', node: change.node, input: change.undo };
      case 'condition':
        return { ...change, condition: pick(this.condition(change.node), change.condition) };
      case 'power': {
        const { node, action } = change;
        const running = this.node(node).power === 'on';
        if (action === 'crash' || action === 'shutdown')
          return { kind: 'power', node, action: 'boot' };
        if (action === 'boot')
          return running ? undefined : { kind: 'power', node, action: 'crash' };
        return { kind: 'power', node, action: action === 'freeze' ? 'thaw' : 'freeze' };
      }
    }
  }

  /** A node's faults that last until they are fixed. */
  faults(node: string): readonly Fault[] {
    return faultsOf(node, this.condition(node));
  }

  /** Every active fault of every kind. */
  active(): ActiveFault[] {
    const { network, nodes } = this;
    if (this.links.version !== network.version) {
      const faults = linkFaults(network, this.names(), isLarge(nodes.length));
      this.links = { version: network.version, faults };
    }
    return [
      ...this.links.faults,
      ...dropFaults(network, nodes.length),
      ...nodes.flatMap((node) => ownFaults(node, this.condition(node.config.name))),
      ...sharedFaults(this.condition(nodes[0]?.config.name ?? '')),
    ];
  }

  /** The number of peers that each node gossips to per round. */
  fanout(): number {
    return this.condition(this.nodes[0]?.config.name ?? '').fanout || DOCKER_FANOUT;
  }

  /** The faults of placeholders, which are the same on all nodes. */
  private placeholderFaults(): Condition['placeholderFaults'] {
    return this.condition(this.nodes[0]?.config.name ?? '').placeholderFaults;
  }

  private mend(cause: number): ChaosEffect {
    const lines = this.mends();
    if (lines.length === 0) return say('nothing is broken\n');
    const done = lines.map((line) => this.apply(line, cause));
    return {
      text: done.map(({ text }) => text).join(''),
      exitCode: 0,
      isChange: true,
      entries: done.flatMap(({ entries }) => entries),
    };
  }

  /** Chaos commands that fix all current faults. */
  mends(): string[] {
    const lines = this.hasRules() || this.network.changed().length > 0 ? ['heal'] : [];
    const off = this.nodes.filter(({ power }) => power === 'off').map(({ config }) => config.name);
    const isMany = off.length > MAX_LISTED;
    if (isMany) lines.push(`start ${off.join(' ')}`);
    for (const { config, power, frozen, hung = [] } of this.nodes) {
      const { name } = config;
      if (frozen) lines.push(`thaw ${name}`);
      if (power === 'off' && !isMany) lines.push(`start ${name}`);
      lines.push(...this.faults(name).map(({ mend }) => mend));
      lines.push(...hung.map((container) => `hang ${container} on ${name} off`));
    }
    if (this.placeholderFaults().length > 0) lines.push('placeholder ok');
    return [...new Set(lines)];
  }

  private list(): string {
    const lines = [...this.nodeLines(), ...this.placeholderFaults().map(describeFault)];
    const { defaults, rules } = this.network;
    if (describeLink(defaults) !== '') lines.push(`all links: ${describeLink(defaults)}`);
    for (const { from, to, change } of rules) {
      const text = describeLink({ ...DEFAULT_LINK, ...change }) || 'restored';
      lines.push(`${listNodes([...from])} -> ${listNodes([...to])}: ${text}`);
    }
    for (const { from, to, settings } of this.network.changed()) {
      lines.push(`${from} -> ${to}: ${describeLink(settings)}`);
    }
    const { dropFirst } = this.network;
    if (dropFirst > 0)
      lines.push(`all links: each drops ${dropFirst} of its messages, unless it already has`);
    for (const { from, to, dropNext: count } of this.network.dropping()) {
      lines.push(
        `${from} -> ${to}: drops the next ${count === 1 ? 'message' : `${count} messages`}`,
      );
    }
    return lines.length === 0 ? 'nothing is broken\n' : `${lines.join('\n')}\n`;
  }

  /** One line for each fault of a node, except that a fault of many nodes gets a single line. */
  private nodeLines(): string[] {
    const all = this.nodes.flatMap(({ config: { name }, power, frozen, hung = [] }) => {
      const state = power === 'off' ? [' is down'] : frozen ? [' is frozen'] : [];
      const faults = this.faults(name).map(({ text }) => `: ${text}`);
      const hangs = hung.map((container) => `: container ${container} is hung`);
      return [...state, ...faults, ...hangs].map((text) => ({ name, text }));
    });
    const groups = new Map(all.map(({ text }) => [text, [] as string[]]));
    for (const { name, text } of all) groups.get(text)!.push(name);
    return all.flatMap(({ name, text }) => {
      const group = groups.get(text)!;
      if (group.length <= MAX_LISTED) return name + text;
      return name === group[0] ? listNodes(group) + text.replace(/^ is/, ' are') : [];
    });
  }

  /** The fields of a node's condition that differ from a healthy node's. */
  private ills(node: string): Partial<Condition> {
    const ill = Object.entries(this.condition(node)).filter(
      ([key, value]) => value !== HEALTHY[key as keyof Condition],
    );
    return Object.fromEntries(ill);
  }

  condition(node: string): Condition {
    return this.conditions.get(node) ?? HEALTHY;
  }

  private names(): string[] {
    return this.nodes.map((node) => node.config.name);
  }

  private node(name: string): ChaosNode {
    const found = this.nodes.find((node) => node.config.name === name);
    assert(found, `chaos knows ${name}`);
    return found;
  }
}

function say(text: string): ChaosEffect {
  return { text, exitCode: 0, entries: [] };
}

function pick(all: Condition, fields: Partial<Condition>): Partial<Condition> {
  return Object.fromEntries(Object.keys(fields).map((key) => [key, all[key as keyof Condition]]));
}

function describeLink(settings: LinkSettings): string {
  const words: string[] = [];
  if (settings.cut) words.push('cut');
  if (settings.delayUs !== DEFAULT_LINK.delayUs)
    words.push(`delay ${formatDelay(settings.delayUs)}`);
  if (settings.jitterUs !== DEFAULT_LINK.jitterUs) {
    words.push(`jitter ${formatDelay(settings.jitterUs)}`);
  }
  if (settings.lossPermille > 0) words.push(`loss ${formatShare(settings.lossPermille)}`);
  if (settings.duplicatePermille > 0) {
    words.push(`duplication ${formatShare(settings.duplicatePermille)}`);
  }
  if (settings.reorderPermille > 0)
    words.push(`reordering ${formatShare(settings.reorderPermille)}`);
  if (settings.bytesPerSecond !== DEFAULT_LINK.bytesPerSecond) {
    words.push(formatRate(settings.bytesPerSecond));
  }
  return words.join(', ');
}

function helpText(verb: string | undefined, clients: TrafficSource | undefined): string {
  if (verb === 'traffic') return trafficHelp(clients?.maxRate);
  const found = verb === undefined ? undefined : CHAOS_VERBS.get(verb);
  if (verb !== undefined && !found) {
    throw new ChaosError(`"${verb}" is not a chaos command; see "chaos help"`);
  }
  if (found) return `usage: chaos ${found.usage}\n\n${found.summary}\n`;
  const rows = [...CHAOS_VERBS.values()].map(({ usage, summary }) => [usage, summary] as const);
  rows.push(TRAFFIC_ROW);
  rows.push(['demo [NAME]', 'run a failure demo step by step, or list the demos']);
  rows.push(['mend', 'restore all nodes, links, disks, clocks, hung containers and the registry']);
  rows.push(['list', 'list the active faults']);
  rows.push(['undo', 'undo the last chaos command']);
  rows.push(['help [COMMAND]', 'show this help, or the usage of one command']);
  const width = Math.max(...rows.map(([usage]) => usage.length));
  const lines = rows.map(([usage, summary]) => `  ${usage.padEnd(width)}  ${summary}`);
  return `usage: chaos COMMAND\n\nInjects faults into the cluster and restores it. A and B are node names.\nIn a large cluster, A, B and NODE... can also be a rack (rack3) or a zone (zone-b).\n\n${lines.join('\n')}\n`;
}
