/** The chaos commands that act on the links between nodes. */
import { isLarge } from '../../../api/index.ts';
import { DEFAULT_LINK, type LinkSettings } from '../link.ts';
import type { Change } from './changes.ts';
import { delayWorkload } from './container-verbs.ts';
import { delayMessage, dropMessage } from './moves.ts';
import { listNodes, pairsOf, type Links } from './targets.ts';
import { endWith, type ClusterView, type Outcome, type Verb } from './verb.ts';
import { ChaosError, formatDelay, formatRate, formatShare } from './words.ts';
import { parseRate, parseShare, positiveDelay, type Direction, type Words } from './words.ts';

const SIDES = `"A B" is both directions of a link, and "A to B" only one. "A" alone is every link
of A, and "all" is every link.`;

/** The most links of a large cluster that `drop` counts one by one. */
const MAX_DROPPING = 100;

const linkChanges = (links: Links, settings: Partial<LinkSettings>): Change[] => [
  { kind: 'links', links, settings },
];

function mustHaveLinks({ names }: ClusterView): void {
  if (names.length < 2) throw new ChaosError('a cluster of one node has no links', 1);
}

interface LinkVerb extends Omit<Verb, 'run'> {
  /** The fault's name in answers. */
  readonly noun: string;
  /** Parses the arguments after the links. `text` goes before the links in the answer. */
  readonly read: (words: Words) => {
    readonly settings: Partial<LinkSettings>;
    readonly text: string;
  };
  readonly fields: readonly (keyof LinkSettings)[];
}

const linkVerb = ({ noun, read, fields, ...help }: LinkVerb): Verb => ({
  details: SIDES,
  ...help,
  run(words, cluster) {
    const { links, label, args } = words.direction();
    const fault = words.skip('off') ? undefined : read(words);
    words.end();
    if (fault && fields.some((field) => fault.settings[field] !== DEFAULT_LINK[field])) {
      mustHaveLinks(cluster);
      const advice = endWith(`${help.usage.split(' ')[0]!} ${args} off`);
      return {
        changes: linkChanges(links, fault.settings),
        text: `${fault.text} ${label}`,
        advice,
      };
    }
    const defaults = Object.fromEntries(fields.map((field) => [field, DEFAULT_LINK[field]]));
    return {
      changes: linkChanges(links, defaults),
      text: `ended the ${noun} on ${label}`,
      intact: `there is no ${noun} on ${label}`,
    };
  },
});

export const cut = linkVerb({
  usage: 'cut A [B] [off]',
  summary: 'cut a link, or all links of a node ("cut A to B" cuts one direction)',
  noun: 'cut',
  fields: ['cut'],
  read: () => ({ settings: { cut: true }, text: 'cut' }),
});

function shareVerb(verb: 'loss' | 'duplicate' | 'reorder', noun: string, summary: string): Verb {
  const field = `${verb}Permille` as const;
  return linkVerb({
    usage: `${verb} A [B] PERCENT|off`,
    summary,
    noun,
    fields: [field],
    read(words) {
      const permille = words.value('percentage', '10%', parseShare);
      return { settings: { [field]: permille }, text: `${noun} of ${formatShare(permille)} on` };
    },
  });
}

export const loss = shareVerb('loss', 'loss', 'drop a percentage of the messages on a link');
export const duplicate = shareVerb(
  'duplicate',
  'duplication',
  'deliver a percentage of the messages twice',
);
export const reorder = shareVerb(
  'reorder',
  'reordering',
  'deliver a percentage of the messages out of order',
);

export const bandwidth = linkVerb({
  usage: 'bandwidth A [B] RATE|off',
  summary: 'limit the bandwidth of a link ("10mbit")',
  noun: 'bandwidth limit',
  fields: ['bytesPerSecond'],
  read(words) {
    const bytesPerSecond = words.value('rate', '10mbit', parseRate);
    return { settings: { bytesPerSecond }, text: `bandwidth of ${formatRate(bytesPerSecond)} on` };
  },
});

const delayLinks = linkVerb({
  usage: 'delay A [B] TIME|off',
  summary: 'add latency to a link, or to what a service sends ("delay db 300ms")',
  details: `${SIDES} A second TIME adds jitter.

"delay NAME TIME [on NODE]" delays what the programs of a service, task or container
send, like "tc netem" on its interface. It follows replacement tasks, and leaves
Swarm's own traffic and loopback alone.

"delay message N TIME" delays one message in flight.`,
  noun: 'delay',
  fields: ['delayUs', 'jitterUs'],
  read(words) {
    const delayUs = words.value('duration', '200ms', positiveDelay);
    const jitterUs =
      words.peek() === undefined
        ? DEFAULT_LINK.jitterUs
        : words.value('duration', '50ms', positiveDelay);
    return { settings: { delayUs, jitterUs }, text: `delay of ${formatDelay(delayUs)} on` };
  },
});

export const delay: Verb = {
  ...delayLinks,
  run(words, cluster) {
    if (words.has('on') && !words.isAtNodes()) return delayWorkload(words, cluster);
    if (words.skip('message')) return delayMessage(words, cluster);
    const name = words.peek();
    const isLink =
      name === undefined ||
      words.isAtNodes() ||
      (/^(node\d*(,|$)|rack\d+$|zone-|lead|off$|[.\d]+[a-z]{0,2}$)/i.test(name) &&
        !cluster.shared.delays.some(({ workload }) => workload.name === name) &&
        !cluster.isWorkload(name));
    return isLink ? delayLinks.run(words, cluster) : delayWorkload(words, cluster);
  },
};

/** The changes that keep these links from dropping their next messages. */
function endDrops(links: Links, cluster: ClusterView): Change[] {
  if (links === 'all') return [{ kind: 'drop-all', count: 0 }];
  return cluster
    .dropping()
    .filter(({ from, to }) => links.some(([a, b]) => a.includes(from) && b.includes(to)))
    .map(({ from, to }) => ({ kind: 'drop', from, to, count: 0 }));
}

/** Unlike the other verbs, `drop A B` means one direction. */
function dropDirection(words: Words): Direction {
  const direction = words.direction();
  if (direction.links === 'all' || !direction.isPair) return direction;
  const label = direction.label.replace('<->', '->');
  return { ...direction, links: direction.links.slice(0, 1), label };
}

export const drop: Verb = {
  usage: 'drop A [B] [COUNT|off]',
  summary: 'drop the next messages from A to B ("drop message N" drops one in flight)',
  run(words, cluster): Outcome {
    if (words.skip('message')) return dropMessage(words, cluster);
    const { links, label, args, isPair } = dropDirection(words);
    if (words.skip('off')) {
      words.end();
      const intact = `no messages are being dropped on ${label}`;
      return { changes: endDrops(links, cluster), text: `stopped dropping on ${label}`, intact };
    }
    const count = words.peek() === undefined ? 1 : words.value('count', '3', countOf);
    words.end();
    mustHaveLinks(cluster);
    const what = count === 1 ? 'the next message' : `the next ${count} messages`;
    const where = links === 'all' ? 'on every link' : isPair ? label : `on ${label}`;
    const answer = { text: `dropping ${what} ${where}`, advice: endWith(`drop ${args} off`) };
    if (links === 'all') return { changes: [{ kind: 'drop-all', count }], ...answer };
    const [[senders, receivers]] = links as [(typeof links)[0]];
    if (isLarge(cluster.names.length) && senders.length * receivers.length > MAX_DROPPING)
      throw new ChaosError('"drop" takes two nodes, or "all"; use "loss" for groups of nodes');
    const pairs = pairsOf(links, cluster.names);
    return { changes: pairs.map(([from, to]) => ({ kind: 'drop', from, to, count })), ...answer };
  },
};

export const heal: Verb = {
  usage: 'heal [A [B]]',
  summary: 'end all faults of a link, of the links of a node, or of all links',
  details: SIDES,
  run(words, cluster) {
    const { links, label } =
      words.peek() === undefined
        ? ({ links: 'all', label: 'all links' } as const)
        : words.direction();
    words.end();
    return {
      changes: [...linkChanges(links, DEFAULT_LINK), ...endDrops(links, cluster)],
      text: `healed ${label}`,
      intact: links === 'all' ? 'no link has a fault' : `there is no fault on ${label}`,
    };
  },
};

export const partition: Verb = {
  usage: 'partition A,B / C',
  summary: 'cut all links between groups (default second group: all other nodes)',
  run(words, { names }) {
    const groups = [words.nodes()];
    let hasRest = true;
    while (words.skip('|', '/', 'vs', 'from')) {
      hasRest = words.skip('all');
      if (hasRest) break;
      groups.push(words.nodes());
    }
    words.end();
    const grouped = groups.flat();
    if (hasRest) groups.push(names.filter((name) => !grouped.includes(name)));
    if (groups.some((group) => group.length === 0))
      throw new ChaosError('a partition needs at least one node on each side', 1);
    const twice = grouped.find((name, index) => grouped.indexOf(name) !== index);
    if (twice) throw new ChaosError(`${twice} is in more than one group`);
    const links = groups.flatMap((group) =>
      groups.filter((other) => other !== group).map((other) => [group, other] as const),
    );
    return {
      changes: linkChanges(links, { cut: true }),
      text: `cut all links between ${groups.map((group) => listNodes(group)).join(' and ')}`,
      advice: endWith('heal'),
    };
  },
};

function countOf(word: string): number | undefined {
  return /^[1-9]\d{0,3}$/.test(word) ? Number(word) : undefined;
}
