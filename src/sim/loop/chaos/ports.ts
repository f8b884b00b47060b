/**
 * The `chaos` commands that block ports outside a node, like a cloud security group, or limit the network's MTU.
 */
import type { Change } from './changes.ts';
import { conditionOutcome, postponedOn } from './node-verbs.ts';
import { listNodes } from './targets.ts';
import { endWith, type ClusterView, type Verb } from './verb.ts';
import type { Words } from './words.ts';

/** Parses "4789/udp", "esp" or "icmp". A port without a protocol means both TCP and UDP. */
function parseTraffic(word: string): string[] | undefined {
  if (word === 'esp' || word === 'icmp') return [word];
  const [, port, protocol] = /^([1-9]\d*)(\/tcp|\/udp)?$/.exec(word) ?? [];
  if (!(Number(port) <= 65535)) return undefined;
  return protocol ? [word] : [`${word}/tcp`, `${word}/udp`];
}

const takeTraffic = (words: Words) => words.value('port', '4789/udp, 7946 or esp', parseTraffic);

function changeBlocked(
  nodes: readonly string[],
  cluster: ClusterView,
  change: (old: string[]) => string[],
): Change[] {
  return nodes.map((node) => {
    const old = cluster.condition(node).blocked.split(' ').filter(Boolean);
    return { kind: 'condition', node, condition: { blocked: [...new Set(change(old))].join(' ') } };
  });
}

export const block: Verb = {
  usage: 'block NODE PORT',
  summary: 'drop inbound traffic to a port ("4789/udp", "7946") or of a protocol ("esp")',
  run(words, cluster) {
    const nodes = words.group();
    const port = words.peek();
    const traffic = takeTraffic(words);
    words.end();
    const changes = changeBlocked(nodes, cluster, (old) => [...old, ...traffic]);
    return {
      changes,
      text: `blocked ${traffic.join(' and ')} to ${listNodes(nodes)}`,
      advice: endWith(`unblock ${listNodes(nodes)} ${port!}`),
      note: postponedOn(nodes, cluster),
    };
  },
};

export const unblock: Verb = {
  usage: 'unblock NODE [PORT]',
  summary: 'unblock a port, or all ports, of a node',
  run(words, cluster) {
    const nodes = words.group();
    const traffic = words.peek() === undefined ? undefined : takeTraffic(words);
    words.end();
    const changes = changeBlocked(nodes, cluster, (old) =>
      old.filter((each) => traffic && !traffic.includes(each)),
    );
    return {
      changes,
      text: `unblocked ${traffic?.join(' and ') ?? 'all ports'} to ${listNodes(nodes)}`,
      intact: `${traffic ? `${traffic.join(' or ')} is not` : 'no port is'} blocked to ${listNodes(nodes)}`,
    };
  },
};

export const mtu: Verb = {
  usage: 'mtu NODE BYTES|off',
  summary: 'silently drop packets larger than BYTES to and from a node',
  run(words, cluster) {
    const nodes = words.group();
    const pathMtu = words.skip('off')
      ? 0
      : words.value('MTU', '1400, from 576 to 1500', (word) =>
          /^\d+$/.test(word) && Number(word) >= 576 && Number(word) <= 1500
            ? Number(word)
            : undefined,
        );
    words.end();
    const text = `the path MTU of ${listNodes(nodes)} is ${pathMtu || 'restored'}`;
    return {
      ...conditionOutcome('mtu', nodes, cluster, { isOff: pathMtu === 0, text, pathMtu }),
      intact: `the path MTU of ${listNodes(nodes)} is not limited`,
    };
  },
};
