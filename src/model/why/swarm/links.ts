/** Network faults that touch a node, which may well be Ready. */
import { nodeNamed } from '../../cluster/find.ts';
import { alsoSeen, cause, fixBy, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { droppedBetween, droppedPacket } from '../net/drops.ts';
import { firstFor, rule, type Answer } from '../rule.ts';
import { cutBetween, together } from './nodes.ts';

async function networkFault(q: Inquiry, node: string): Answer {
  const found = [faultyLink(q, node)];
  for (const { detail } of nodeNamed(q.model, node)?.faults ?? []) {
    if (detail?.kind === 'mtu') found.push(smallMtu(node, detail.bytes));
    if (detail?.kind === 'block')
      found.push(
        await droppedPacket(q, node, { by: 'network', traffic: detail.traffic }, undefined),
      );
  }
  const others = q.nodes.filter((each) => each !== node);
  return (
    together(found) ??
    firstFor(others, (other) => droppedBetween(q, node, other, 'gossip', undefined))
  );
}

/** Of the node's faulty links, the worst is cut, loses packets or delays them. */
const faultyLink = rule('slow or lossy link', (q: Inquiry, node: string): Finding | undefined => {
  const [worst] = q.model.network.faulty
    .filter(({ from, to }) => from === node || to === node)
    .sort(
      (a, b) => +b.isCut - +a.isCut || b.lossPermille - a.lossPermille || b.delayUs - a.delayUs,
    );
  if (!worst) return undefined;
  const { from, to, isCut, lossPermille, delayUs } = worst;
  if (isCut) return cutBetween(q, from, to, { node: from, command: `ping -c 1 -W 2 ${to}` });
  const ping = `ping -q -c 50 -i 0.2 ${to}`;
  const about = { type: 'node', name: node } as const;
  if (lossPermille === 0)
    return cause(
      link({ kind: 'link-slow', from, to, milliseconds: delayUs / 1000 }, from, ping, about),
    );
  return cause(
    link({ kind: 'link-lossy', from, to, percent: lossPermille / 10 }, from, ping, about),
    fixBy({ node: from, command: `${ping} | grep -q ' 0% packet loss'` }, from, 'chaos heal'),
  );
});

/** `chaos mtu` has lowered the node's MTU. */
const smallMtu = rule('lowered link MTU', (node: string, bytes: number) =>
  cause(link({ kind: 'link-mtu', node, bytes }, node, 'chaos status')),
);

/** Adds a network fault to a node's explanation, unless that has a cause. */
export async function withNetworkFault(q: Inquiry, node: string, found: Finding | undefined) {
  const fault = found?.isCause ? undefined : await networkFault(q, node);
  return found && fault ? alsoSeen(found, fault) : (found ?? fault);
}
