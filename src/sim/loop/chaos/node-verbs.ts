/** The chaos commands that act on whole nodes: their power, disks and clocks. */
import { DEFAULT_DISK_DELAY_US } from '../disk.ts';
import type { Change, Condition, PowerAction } from './changes.ts';
import type { ChaosNode } from './node-faults.ts';
import { listNodes } from './targets.ts';
import { areNodes, conditionChanges, endWith, haltOf, hasPower, isRunning } from './verb.ts';
import { refuseUnfit, type ClusterView, type Outcome, type Verb } from './verb.ts';
import { ChaosError, formatDelay, parseDelay, positiveDelay } from './words.ts';

interface PowerVerb extends Omit<Verb, 'run'> {
  /** The state of a node that the verb doesn't fit. */
  readonly objection: (node: ChaosNode) => string | undefined;
  readonly actions: (node: ChaosNode) => PowerAction[];
  /** The answer's first words, and the verb that ends the fault. */
  readonly done: string;
  readonly opposite?: string;
}

const powerVerb = ({ objection, actions, done, opposite, ...help }: PowerVerb): Verb => ({
  ...help,
  run(words, cluster) {
    const objectionTo = (node: string) => objection(cluster.node(node));
    const nodes = words.nodes((node) => !objectionTo(node));
    words.end();
    refuseUnfit(nodes, objectionTo);
    const changes = nodes.flatMap((node) =>
      actions(cluster.node(node)).map((action): Change => ({ kind: 'power', node, action })),
    );
    const advice = opposite && { advice: endWith(`${opposite} ${listNodes(nodes)}`) };
    return { changes, text: `${done} ${listNodes(nodes)}`, ...advice };
  },
});

export const crash = powerVerb({
  usage: 'crash NODE...',
  summary: 'power off a node without shutting it down',
  objection: (node) => (hasPower(node) ? undefined : 'already down'),
  actions: () => ['crash'],
  done: 'powered off',
  opposite: 'start',
});

const reboot = powerVerb({
  usage: 'restart NODE...',
  summary: 'crash a node and start it again at once',
  details: 'For downtime, run "chaos crash NODE; sleep 30; chaos start NODE" on another node.',
  objection: () => undefined,
  actions: (node) => (hasPower(node) ? ['crash', 'boot'] : ['boot']),
  done: 'restarted',
});

export const restart: Verb = {
  ...reboot,
  run(words, cluster) {
    const outcome = reboot.run(words, cluster);
    const hasCrash = outcome.changes.some((each) => 'action' in each && each.action === 'crash');
    return {
      ...outcome,
      advice: 'a restart is instant, so there is nothing to end',
      isFinal: hasCrash ? 'the restart is over' : undefined,
    };
  },
};

export const stop = powerVerb({
  usage: 'stop NODE...',
  summary: 'shut down a node gracefully',
  objection: (node) => (node.isHostUp === false || !hasPower(node) ? 'already down' : haltOf(node)),
  actions: () => ['shutdown'],
  done: 'shutting down',
  opposite: 'start',
});

export const start = powerVerb({
  usage: 'start NODE...',
  summary: 'start a node that is down',
  objection: (node) => (isRunning(node) ? 'already running' : undefined),
  actions: ({ frozen }) => (frozen ? ['thaw', 'boot'] : ['boot']),
  done: 'started',
});

export const freeze = powerVerb({
  usage: 'freeze NODE...',
  summary: 'pause a node, like SIGSTOP',
  objection: (node) => (node.frozen ? 'already frozen' : haltOf(node)),
  actions: () => ['freeze'],
  done: 'froze',
  opposite: 'thaw',
});

export const thaw = powerVerb({
  usage: 'thaw NODE...',
  summary: 'resume a frozen node',
  objection: ({ frozen }) => (frozen ? undefined : 'not frozen'),
  actions: () => ['thaw'],
  done: 'resumed',
});

export const powerCut: Verb = {
  usage: 'power-cut',
  summary: 'power off all nodes at once',
  run(words, cluster) {
    words.end();
    const running = cluster.names.filter((node) => hasPower(cluster.node(node)));
    if (running.length === 0) throw new ChaosError('all nodes are already down', 1);
    const changes = running.map((node): Change => ({ kind: 'power', node, action: 'crash' }));
    return { changes, text: 'powered off all nodes', advice: endWith('start all') };
  },
};

/** The note for a lasting fault of nodes that can't feel it yet. */
export function postponedOn(nodes: readonly string[], cluster: ClusterView): string | undefined {
  const down = nodes.filter((node) => !hasPower(cluster.node(node)));
  if (down.length === 0) return undefined;
  return `${areNodes(down)} down, so this takes effect at the next start`;
}

/** The outcome of a verb that sets a condition, or with `isOff` resets it. */
export function conditionOutcome(
  verb: string,
  nodes: readonly string[],
  cluster: ClusterView,
  { isOff, text, ...condition }: Partial<Condition> & { isOff: boolean; text: string },
): Outcome {
  const changes = conditionChanges(nodes, condition);
  if (isOff) return { changes, text };
  const advice = endWith(`${verb} ${listNodes(nodes)} off`);
  return { changes, text, advice, note: postponedOn(nodes, cluster) };
}

export const slowDisk: Verb = {
  usage: 'slow-disk NODE TIME|off',
  summary: "make each write to a manager's Raft log take TIME",
  details: 'In the simulator, other writes keep their speed, so a worker notices nothing.',
  run(words, cluster) {
    const nodes = words.group();
    const diskDelayUs = words.skip('off')
      ? DEFAULT_DISK_DELAY_US
      : words.value('duration', '500ms', positiveDelay);
    words.end();
    const isOff = diskDelayUs === DEFAULT_DISK_DELAY_US;
    const text = `writes on ${listNodes(nodes)} take ${formatDelay(diskDelayUs)}`;
    const outcome = conditionOutcome('slow-disk', nodes, cluster, { isOff, text, diskDelayUs });
    if (isOff || outcome.note || cluster.isReal) return outcome;
    const managers = cluster.screens('raft').flatMap(({ name, raft }) => (raft ? name : []));
    const others = nodes.filter((node) => !managers.includes(node));
    if (others.length === 0) return outcome;
    const note = `only Raft's writes are slowed, and ${areNodes(others)} not running Raft`;
    return { ...outcome, note };
  },
};

export const diskFull: Verb = {
  usage: 'disk-full NODE [off]',
  summary: 'fill the disk of a node ("off" frees the space)',
  run(words, cluster) {
    const nodes = words.group();
    const isOff = words.skip('off');
    if (!isOff) words.skip('on');
    words.end();
    // A real disk is filled and freed by a program on the node. A start fills it again.
    const isChanged = (node: string) => cluster.condition(node).diskFull === isOff;
    const isNeeded = (node: string) => isChanged(node) && (isOff || cluster.node(node).frozen);
    if (cluster.isReal) refuseUnfit(nodes.filter(isNeeded), (node) => haltOf(cluster.node(node)));
    const text = `the disk on ${listNodes(nodes)} is ${isOff ? 'no longer full' : 'full'}`;
    return {
      ...conditionOutcome('disk-full', nodes, cluster, { isOff, text, diskFull: !isOff }),
      intact: `the disk on ${listNodes(nodes)} was not filled by chaos`,
    };
  },
};

export const skew: Verb = {
  usage: 'skew NODE TIME|off',
  summary: 'shift the clock of a node ("5m" ahead, "-2d" behind)',
  run(words, cluster) {
    const nodes = words.group();
    const skewUs = words.skip('off') ? 0 : words.value('duration', '-30s', parseDelay) || 0;
    words.end();
    const isOff = skewUs === 0;
    const offset = `${formatDelay(Math.abs(skewUs))} ${skewUs > 0 ? 'ahead' : 'behind'}`;
    const text = `the clock on ${listNodes(nodes)} is ${isOff ? 'correct' : offset}`;
    return conditionOutcome('skew', nodes, cluster, { isOff, text, skewUs });
  },
};
