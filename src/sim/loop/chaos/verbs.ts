/**
 * The chaos verbs: each has a usage string, a line of help, and the changes it makes. A change is plain data
 * with a known inverse, so every verb is undone the same way.
 */
import { campaign, delayMessage, dropMessage, expireSuspicion, heartbeat, probe } from './moves';
import { block, mtu, unblock } from './ports';
import { parseContainerStart } from '../../../api';
import type { Input, PlaceholderFault, PlaceholderSettings } from '../../../api';
import { listNodes, type Links } from './targets';
import { ChaosError, formatDelay, formatRate, formatShare } from './words';
import { parseDelay, parseRate, parseShare, type Words } from './words';
import { DEFAULT_DISK_DELAY_US } from '../disk';
import { DEFAULT_LINK, type LinkSettings } from '../link';
import type { NetworkSettings } from '../network';
import { app, placeholder } from './placeholder';

/** Faults on one node that last until they are undone. */
export interface Condition {
  readonly diskDelayUs: number;
  readonly diskFull: boolean;
  readonly skewUs: number;
  readonly registryDown: boolean;
  /** Docker Hub rejects clients that are not logged in. */
  readonly registryLimited: boolean;
  /** Overrides the node's minimum Raft election timeout, in one-second ticks; 0 keeps Swarm's default. */
  readonly electionTicks: number;
  /** Overrides the number of peers that the node gossips to in each round; 0 keeps Docker's default. */
  readonly fanout: number;
  /** The inbound traffic that the network drops, separated by spaces: "4789/udp esp". */
  readonly blocked: string;
  /** The largest packet that the network carries to or from the node; 0 for no limit. */
  readonly pathMtu: number;
  /**
   * Whether `chaos placeholder on` is in effect. This is a setting rather than a fault, so `chaos mend` keeps it.
   */
  readonly allowsPlaceholders: boolean;
  readonly placeholderFaults: readonly PlaceholderFault[];
  readonly apps: PlaceholderSettings['apps'];
  /** Overrides the time that the engine takes to start a container; 0 keeps the scenario's. Also a setting. */
  readonly containerStartUs: number;
}

export const HEALTHY: Condition = Object.freeze({
  diskDelayUs: DEFAULT_DISK_DELAY_US,
  diskFull: false,
  skewUs: 0,
  registryDown: false,
  registryLimited: false,
  electionTicks: 0,
  fanout: 0,
  blocked: '',
  pathMtu: 0,
  allowsPlaceholders: false,
  placeholderFaults: Object.freeze([]),
  apps: undefined,
  containerStartUs: 0,
});

export type PowerAction = 'crash' | 'boot' | 'shutdown' | 'freeze' | 'thaw';

/** One change that a `chaos` command makes to the cluster. */
export type Change =
  | { readonly kind: 'links'; readonly links: Links; readonly settings: Partial<LinkSettings> }
  /** Restores the settings of all links. */
  | { readonly kind: 'network'; readonly settings: NetworkSettings }
  | {
      readonly kind: 'link';
      readonly from: string;
      readonly to: string;
      readonly settings: Partial<LinkSettings>;
    }
  | {
      readonly kind: 'drop';
      readonly from: string;
      readonly to: string;
      readonly count: number;
    }
  | { readonly kind: 'drop-all'; readonly count: number }
  /** Drops or restores one message in flight. `flight` is the message's ID in the visualization. */
  | { readonly kind: 'message'; readonly flight: number; readonly lost: boolean }
  | { readonly kind: 'message-delay'; readonly flight: number; readonly us: number }
  | { readonly kind: 'power'; readonly node: string; readonly action: PowerAction }
  | {
      readonly kind: 'condition';
      readonly node: string;
      readonly condition: Partial<Condition>;
    }
  | {
      readonly kind: 'input';
      readonly node: string;
      readonly input: Input;
      /** The input that undoes the change; if absent, the change cannot be undone. */
      readonly undo?: Input;
    };

/** The cluster state that a `chaos` subcommand can read. */
export interface ClusterView {
  readonly names: readonly string[];
  readonly placeholderFaults: readonly PlaceholderFault[];
  power(node: string): 'on' | 'off';
  /** Whether the node has power, even if Docker is stopped. */
  isUp(node: string): boolean;
  frozen(node: string): boolean;
  address(node: string): string | undefined;
  condition(node: string): Condition;
  isUnderWay(flight: number): boolean;
}

export interface Verb {
  readonly usage: string;
  readonly summary: string;
  /**
   * Returns the changes that this `chaos` subcommand makes to the cluster, and a message that describes them.
   */
  run(words: Words, cluster: ClusterView): { readonly changes: Change[]; readonly text: string };
}

type Outcome = ReturnType<Verb['run']>;

function powerVerb(
  usage: string,
  summary: string,
  wanted: (cluster: ClusterView, node: string) => string | undefined,
  actions: (cluster: ClusterView, node: string) => PowerAction[],
): Verb {
  return {
    usage: `${usage} NODE...`,
    summary,
    run(words, cluster): Outcome {
      const nodes = words.nodes((node) => !wanted(cluster, node));
      words.end();
      for (const node of nodes) {
        const objection = wanted(cluster, node);
        if (objection) throw new ChaosError(`${node} ${objection}`, 1);
      }
      const changes = nodes.flatMap((node) =>
        actions(cluster, node).map((action): Change => ({ kind: 'power', node, action })),
      );
      return { changes, text: `${usage} ${listNodes(nodes, ' ')}` };
    },
  };
}

const mustBeOn = (cluster: ClusterView, node: string) =>
  cluster.isUp(node) ? undefined : 'is already down';
const mustRun = (cluster: ClusterView, node: string) =>
  !cluster.isUp(node) ? 'is down' : cluster.frozen(node) ? 'is already frozen' : undefined;

function arrow(links: Links): string {
  if (links === 'all') return 'all links';
  const [from, to] = links[0]!;
  return `${listNodes(from)} ${links.length === 1 ? '->' : '<->'} ${listNodes(to)}`;
}

function linkChanges(links: Links, settings: Partial<LinkSettings>): Change[] {
  return [{ kind: 'links', links, settings }];
}

function shareVerb(
  verb: string,
  effect: string,
  summary: string,
  field: 'lossPermille' | 'duplicatePermille' | 'reorderPermille',
): Verb {
  return {
    usage: `${verb} A B PERCENT`,
    summary,
    run(words): Outcome {
      const links = words.direction();
      const permille = words.value('percentage', '10%', parseShare);
      words.end();
      const text = `${effect} of ${formatShare(permille)} on ${arrow(links)}`;
      return { changes: linkChanges(links, { [field]: permille }), text };
    },
  };
}

const cut: Verb = {
  usage: 'cut A B',
  summary: 'cut a link in both directions ("cut A to B" cuts only one)',
  run(words): Outcome {
    const links = words.direction();
    words.end();
    return { changes: linkChanges(links, { cut: true }), text: `cut ${arrow(links)}` };
  },
};

const heal: Verb = {
  usage: 'heal [A B]',
  summary: 'restore a link, or all links, to the default settings',
  run(words): Outcome {
    const links = words.peek() === undefined ? 'all' : words.direction();
    words.end();
    return { changes: linkChanges(links, DEFAULT_LINK), text: `healed ${arrow(links)}` };
  },
};

const partition: Verb = {
  usage: 'partition A,B / C',
  summary: 'cut all links between groups (default second group: all other nodes)',
  run(words, { names }): Outcome {
    const groups = [words.nodes()];
    while (words.skip('|', '/', 'vs', 'from')) groups.push(words.nodes());
    words.end();
    const grouped = groups.flat();
    const rest = names.filter((name) => !grouped.includes(name));
    if (groups.length === 1) groups.push(rest);
    if (groups.some((group) => group.length === 0)) {
      throw new ChaosError('a partition needs at least one node on each side', 1);
    }
    const twice = grouped.find((name, index) => grouped.indexOf(name) !== index);
    if (twice) throw new ChaosError(`${twice} is in more than one group`);
    const links = groups.flatMap((group) =>
      groups.filter((other) => other !== group).map((other) => [group, other] as const),
    );
    const text = `partition ${groups.map((group) => listNodes(group)).join(' | ')}`;
    return { changes: linkChanges(links, { cut: true }), text };
  },
};

const delay: Verb = {
  usage: 'delay A B TIME [JITTER]',
  summary: 'add latency and jitter to a link ("delay message N 2s" delays one in flight)',
  run(words, cluster): Outcome {
    if (words.skip('message')) return delayMessage(words, cluster);
    const links = words.direction();
    const delayUs = words.value('duration', '200ms', positiveDelay);
    const jitterUs =
      words.peek() === undefined
        ? DEFAULT_LINK.jitterUs
        : words.value('duration', '50ms', parseDelay);
    words.end();
    const text = `delay of ${formatDelay(delayUs)} on ${arrow(links)}`;
    return { changes: linkChanges(links, { delayUs, jitterUs: Math.max(0, jitterUs) }), text };
  },
};

const bandwidth: Verb = {
  usage: 'bandwidth A B RATE',
  summary: 'limit the bandwidth of a link ("10mbit")',
  run(words): Outcome {
    const links = words.direction();
    const bytesPerSecond = words.value('rate', '10mbit', parseRate);
    words.end();
    const text = `bandwidth of ${formatRate(bytesPerSecond)} on ${arrow(links)}`;
    return { changes: linkChanges(links, { bytesPerSecond }), text };
  },
};

const drop: Verb = {
  usage: 'drop A B [COUNT]',
  summary: 'drop the next messages from A to B ("drop message N" drops one in flight)',
  run(words, cluster): Outcome {
    if (words.skip('message')) return dropMessage(words, cluster);
    const links = words.direction();
    const [from, to, ...more] = links === 'all' ? [] : links[0]!.flat();
    if (more.length > 0)
      throw new ChaosError('"drop" takes two nodes, or "all"; use "loss" for groups of nodes');
    const count =
      words.peek() === undefined ? 1 : words.value('count', '3', (word) => countOf(word));
    words.end();
    const what = count === 1 ? 'the next message' : `the next ${count} messages`;
    if (!from || !to)
      return { changes: [{ kind: 'drop-all', count }], text: `drop ${what} on every link` };
    return { changes: [{ kind: 'drop', from, to, count }], text: `drop ${what} ${from} -> ${to}` };
  },
};

const slowDisk: Verb = {
  usage: 'slow-disk NODE TIME|off',
  summary: 'make every disk write on a node take TIME',
  run(words): Outcome {
    const node = words.node();
    const off = words.skip('off');
    const diskDelayUs = off
      ? DEFAULT_DISK_DELAY_US
      : words.value('duration', '500ms', positiveDelay);
    words.end();
    const text = `writes on ${node} take ${formatDelay(diskDelayUs)}`;
    return { changes: [{ kind: 'condition', node, condition: { diskDelayUs } }], text };
  },
};

const diskFull: Verb = {
  usage: 'disk-full NODE [off]',
  summary: 'fill the disk of a node ("off" frees the space)',
  run(words): Outcome {
    const node = words.node();
    const full = !words.skip('off');
    if (full) words.skip('on');
    words.end();
    const text = full ? `the disk on ${node} is full` : `the disk on ${node} is no longer full`;
    return { changes: [{ kind: 'condition', node, condition: { diskFull: full } }], text };
  },
};

const skew: Verb = {
  usage: 'skew NODE TIME',
  summary: 'shift the clock of a node ("5m" ahead, "-30s" behind, "0s" to reset)',
  run(words): Outcome {
    const node = words.node();
    const skewUs = words.value('duration', '-30s', parseDelay);
    words.end();
    const text =
      skewUs === 0
        ? `the clock on ${node} is correct`
        : `the clock on ${node} is ${formatDelay(Math.abs(skewUs))} ${skewUs > 0 ? 'ahead' : 'behind'}`;
    return { changes: [{ kind: 'condition', node, condition: { skewUs } }], text };
  },
};

function containerFault(verb: string, container: string): { input: Input; undo: Input } {
  const hang = (on: boolean): Input => ({
    kind: 'fault',
    fault: { kind: 'hang-container', container, on },
  });
  if (verb === 'hang') return { input: hang(true), undo: hang(false) };
  if (verb === 'resume') return { input: hang(false), undo: hang(true) };
  return {
    input: { kind: 'fault', fault: { kind: 'kill-container', container, oom: verb === 'oom' } },
    undo: { kind: 'exec', exec: 'undo', command: `docker start ${container}`, stdin: '' },
  };
}

function containerVerb(verb: 'kill' | 'oom' | 'hang', summary: string): Verb {
  return {
    usage: `${verb} CONTAINER on NODE${verb === 'hang' ? ' [off]' : ''}`,
    summary,
    run(words, cluster): Outcome {
      const container = words.take('container name');
      words.skip('on', '@');
      const node = words.node();
      const action = verb === 'hang' && words.skip('off') ? 'resume' : verb;
      words.end();
      const objection = mustBeOn(cluster, node);
      if (objection) throw new ChaosError(`${node} ${objection}`, 1);
      if (!/^[\w.-]+$/.test(container))
        throw new ChaosError(`"${container}" is not a valid container name or ID`);
      return {
        changes: [{ kind: 'input', node, ...containerFault(action, container) }],
        text: `${action} ${container} on ${node}`,
      };
    },
  };
}

const startTime: Verb = {
  usage: 'start-time TIME',
  summary: 'change how long all engines take to start a container',
  run(words, { names }): Outcome {
    const containerStartUs = words.value('duration from 10ms to 60s', '1.5s', parseContainerStart);
    words.end();
    return {
      changes: names.map((node) => ({ kind: 'condition', node, condition: { containerStartUs } })),
      text: `containers now take ${formatDelay(containerStartUs)} to start`,
    };
  },
};

export const SWARM_ELECTION_TICKS = 10;

const electionTimeout: Verb = {
  usage: 'election-timeout TIME',
  summary: 'change the election timeout on all nodes ("10s" to reset)',
  run(words, cluster): Outcome {
    const ticks = words.value('number of seconds from 2 to 60', '5s', (word) =>
      /^([2-9]|[1-5]\d|60)s$/.test(word) ? parseInt(word) : undefined,
    );
    words.end();
    const condition = { electionTicks: ticks === SWARM_ELECTION_TICKS ? 0 : ticks };
    const changes = cluster.names.map((node): Change => ({ kind: 'condition', node, condition }));
    return {
      changes,
      text: `followers now wait ${ticks} to ${2 * ticks - 1} seconds for a leader`,
    };
  },
};

export const DOCKER_FANOUT = 3;

const fanout: Verb = {
  usage: 'fanout COUNT',
  summary: 'change how many peers each node gossips to per round ("3" to reset)',
  run(words, { names }): Outcome {
    const peers = words.value('count from 1 to 8', '2', (word) =>
      /^[1-8]$/.test(word) ? Number(word) : undefined,
    );
    words.end();
    const condition = { fanout: peers === DOCKER_FANOUT ? 0 : peers };
    const changes = names.map((node): Change => ({ kind: 'condition', node, condition }));
    return { changes, text: `the gossip fan-out is ${peers}` };
  },
};

const registry: Verb = {
  usage: 'registry down|limit|up',
  summary: 'make Docker Hub unreachable, rate-limit anonymous pulls, or restore it',
  run(words, { names }): Outcome {
    const word = words.take('"down", "limit" or "up"');
    if (word !== 'down' && word !== 'up' && word !== 'limit') {
      throw new ChaosError(`invalid state "${word}"; use "down", "limit" or "up"`);
    }
    words.end();
    const condition = { registryDown: word === 'down', registryLimited: word === 'limit' };
    const changes = names.map((node): Change => ({
      kind: 'condition',
      node,
      condition,
    }));
    const state = word === 'limit' ? 'rate-limited' : word;
    return { changes, text: `the registry is ${state}` };
  },
};

const powerCut: Verb = {
  usage: 'power-cut',
  summary: 'power off all nodes at once',
  run(words, cluster): Outcome {
    words.end();
    const running = cluster.names.filter((node) => cluster.isUp(node));
    if (running.length === 0) throw new ChaosError('all nodes are already down', 1);
    const changes = running.map((node): Change => ({ kind: 'power', node, action: 'crash' }));
    return { changes, text: 'powered off all nodes' };
  },
};

/** All `chaos` subcommands except `list`, `undo` and `help`, in the order in which the help text shows them. */
export const CHAOS_VERBS: ReadonlyMap<string, Verb> = new Map<string, Verb>([
  [
    'crash',
    powerVerb('crash', 'power off a node without shutting it down', mustBeOn, () => ['crash']),
  ],
  [
    'restart',
    powerVerb(
      'restart',
      'crash a node and start it again',
      () => undefined,
      (cluster, node) => (cluster.isUp(node) ? ['crash', 'boot'] : ['boot']),
    ),
  ],
  ['stop', powerVerb('stop', 'shut down a node gracefully', mustBeOn, () => ['shutdown'])],
  [
    'start',
    powerVerb(
      'start',
      'start a node that is down',
      (cluster, node) => (cluster.power(node) === 'on' ? 'is already running' : undefined),
      () => ['boot'],
    ),
  ],
  ['freeze', powerVerb('freeze', 'pause a node, like SIGSTOP', mustRun, () => ['freeze'])],
  [
    'thaw',
    powerVerb(
      'thaw',
      'resume a frozen node',
      (cluster, node) => (cluster.frozen(node) ? undefined : 'is not frozen'),
      () => ['thaw'],
    ),
  ],
  ['cut', cut],
  ['heal', heal],
  ['partition', partition],
  ['delay', delay],
  [
    'loss',
    shareVerb('loss', 'loss', 'drop a percentage of the messages on a link', 'lossPermille'),
  ],
  [
    'duplicate',
    shareVerb(
      'duplicate',
      'duplication',
      'deliver a percentage of the messages twice',
      'duplicatePermille',
    ),
  ],
  [
    'reorder',
    shareVerb(
      'reorder',
      'reordering',
      'deliver a percentage of the messages out of order',
      'reorderPermille',
    ),
  ],
  ['bandwidth', bandwidth],
  ['drop', drop],
  ['block', block],
  ['unblock', unblock],
  ['mtu', mtu],
  ['slow-disk', slowDisk],
  ['disk-full', diskFull],
  ['skew', skew],
  ['kill', containerVerb('kill', 'kill a container')],
  ['oom', containerVerb('oom', 'kill a container as if it had run out of memory')],
  ['hang', containerVerb('hang', 'make a running container stop responding, like SIGSTOP')],
  ['start-time', startTime],
  ['campaign', campaign],
  ['heartbeat', heartbeat],
  ['probe', probe],
  ['expire-suspicion', expireSuspicion],
  ['election-timeout', electionTimeout],
  ['fanout', fanout],
  ['registry', registry],
  ['placeholder', placeholder],
  ['app', app],
  ['power-cut', powerCut],
]);

function positiveDelay(word: string): number | undefined {
  const us = parseDelay(word);
  return us !== undefined && us >= 0 ? us : undefined;
}

function countOf(word: string): number | undefined {
  return /^[1-9]\d{0,3}$/.test(word) ? Number(word) : undefined;
}
