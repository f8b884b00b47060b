/** Dropped packets. */
import type { DropCause, Stop } from '../../../api';
import { nodeNamed } from '../../cluster/find';
import type { Fix, NodeCommand } from '../chain';
import { because, cause, fixBy, link, open, type Finding } from '../finding';
import type { Inquiry, Inspected } from '../inquiry';
import { networksOf, nodeNetworks } from './peers';

export async function droppedPacket(
  q: Inquiry,
  node: string,
  drop: DropCause,
  probe: NodeCommand | undefined,
  client?: Inspected,
): Promise<Finding> {
  const about = { type: 'node', name: node } as const;
  if (drop.by === 'ipvs')
    return cause(
      link({ kind: 'ipvs-expired', seconds: drop.seconds }, node, 'ipvsadm -l --timeout', about),
    );
  if (drop.by === 'backlog')
    return open(link({ kind: 'backlog-full', server: node, limit: drop.limit }, node, 'ss -ltnp'));
  const address = nodeNamed(q.model, node)?.address ?? node;
  const neighbor = q.nodes.find((name) => name !== node) ?? node;
  if (drop.by === 'mtu') {
    const { bytes, mtu } = drop;
    return cause(
      link(
        { kind: 'mtu-exceeded', node, bytes, mtu },
        neighbor,
        `ping -c 1 -M do -s ${mtu} ${address}`,
        about,
      ),
    );
  }
  const { traffic } = drop;
  const { port, protocol, protocols } = partsOf(traffic);
  const kinds = protocol ? protocols.map((each) => `${port}/${each}`) : [traffic];
  if (drop.by === 'network')
    return cause(
      link(
        { kind: 'firewall-outside', node, traffic },
        neighbor,
        protocol === 'tcp' ? `nc -zv -w 2 ${address} ${port}` : 'chaos status',
        about,
      ),
      fixBy(probe, node, ...kinds.map((each) => `chaos unblock ${node} ${each}`)),
    );
  return blockedByRule(q, node, drop, probe, client);
}

function partsOf(traffic: string) {
  const [port, protocol] = traffic.split('/');
  // Gossip needs both protocols, in both directions.
  const isGossip = port === '7946';
  return { port, protocol, isGossip, protocols: isGossip ? ['tcp', 'udp'] : [protocol] };
}

const rulesOf = async (q: Inquiry, node: string) =>
  (await q.json<string[]>(node, '/xray/firewall')) ?? [];

async function blockedByRule(
  q: Inquiry,
  node: string,
  { rule, traffic }: DropCause & { by: 'iptables' },
  probe: NodeCommand | undefined,
  client: Inspected | undefined,
) {
  const { port, protocol, protocols, isGossip } = partsOf(traffic);
  const about = { type: 'node', name: node } as const;
  const [verb, chain = ''] = rule.split(' ');
  const fact = {
    kind: verb === '-P' ? 'firewall-policy' : 'firewall-rule',
    node,
    traffic,
    rule,
  } as const;
  const rules = await rulesOf(q, node);
  const hasUfw = rules.some((each) => each.startsWith('-A ufw-'));
  const isOverlay = traffic === 'esp' || port === '4789';
  const bridge =
    client &&
    !isOverlay &&
    nodeNetworks(q, node).find(
      ({ Name, Driver }) => Driver === 'bridge' && networksOf(client).includes(Name),
    );
  // Open the port only to the network of the node's own container, or else to the node's subnet.
  const subnet =
    (bridge && bridge.IPAM.Config?.[0]?.Subnet) ||
    nodeNamed(q.model, node)!.address.replace(/\d+$/, '0/24');
  const matches = protocol
    ? protocols.map((each) => `-p ${each} --dport ${port}`)
    : [`-p ${traffic}`];
  const allow = (name: string) =>
    matches.map(
      (match) =>
        `iptables -I ${name} ${name === 'OUTPUT' ? '-d' : '-s'} ${subnet} ${match} -j ACCEPT`,
    );
  const shownBy = hasUfw ? 'ufw status verbose' : `iptables -nvL ${chain}`;
  const byUfw = protocol
    ? protocols.map((each) => `port ${port} proto ${each}`)
    : [`proto ${traffic}`];
  const changes = [
    ...(hasUfw ? [byUfw.map((match) => `ufw allow from ${subnet} to any ${match}`)] : []),
    (isGossip ? ['INPUT', 'OUTPUT'] : [chain]).flatMap(allow),
  ];
  // Nodes answer each other on the same port, so every node with this rule needs the change.
  const nodes = [node];
  for (const other of isOverlay || isGossip ? q.nodes : [])
    if (other !== node && (await rulesOf(q, other)).includes(rule)) nodes.push(other);
  const fixes = changes.flatMap((lines): Fix[] => {
    const commands = nodes.flatMap((each) => lines.map((command) => ({ node: each, command })));
    return probe ? [{ edits: [], commands, probe }] : [];
  });
  const miss = nearMiss(rules, rule, traffic);
  const blocked = link(fact, node, shownBy, about);
  return miss
    ? because(blocked, cause(link(miss, node, shownBy, about), fixes))
    : cause(blocked, fixes);
}

/** A rule that opens the blocked port, but to no effect. */
function nearMiss(rules: readonly string[], blocking: string, traffic: string) {
  const [port, protocol] = traffic.split('/');
  const [verb, chain] = blocking.split(' ');
  const opening = (name = '') =>
    rules.find(
      (rule) =>
        (rule.startsWith(`-A ${chain} `) || rule.startsWith('-A ufw-user-input ')) &&
        rule.endsWith(` -m ${name} --dport ${port} -j ACCEPT`),
    );
  if (!rules.includes(blocking)) return undefined;
  const rule = opening(protocol);
  if (rule)
    return verb === '-A' && rules.indexOf(rule) > rules.indexOf(blocking)
      ? ({ kind: 'allow-rule-too-late', rule } as const)
      : undefined;
  const forTcp = protocol === 'udp' && opening('tcp');
  return forTcp ? ({ kind: 'allow-rule-for-tcp', rule: forTcp } as const) : undefined;
}

/** The latest drop of swarm traffic between two nodes: of gossip, or else of the managers' port. */
export async function droppedBetween(
  q: Inquiry,
  a: string,
  b: string,
  of: 'gossip' | 'control',
  probe: NodeCommand | undefined,
  since = 0,
): Promise<Finding | undefined> {
  for (const [node, other] of [
    [a, b],
    [b, a],
  ] as const) {
    const rules = await rulesOf(q, node);
    const hasFault = nodeNamed(q.model, node)?.faults.some((fault) => fault.of === 'network');
    const entry = (await q.evidenceOf(node, 'swarm-packet-dropped')).findLast(
      ({ at, fact: { peer, drop } }) =>
        // Without a time, the question is about the present, so the firewall must still be there.
        (since ? at >= since : drop.by === 'iptables' ? rules.includes(drop.rule) : hasFault) &&
        peer === nodeNamed(q.model, other)?.address &&
        'traffic' in drop &&
        drop.traffic.startsWith('7946/') === (of === 'gossip'),
    );
    if (entry) return droppedPacket(q, node, entry.fact.drop, probe);
  }
  return undefined;
}

/** Without its NAT rule, a service's port leads to dockerd, which holds it open and never answers. */
export async function deletedMeshRule(
  q: Inquiry,
  node: string,
  port: number,
  probe: NodeCommand | undefined,
): Promise<Finding | undefined> {
  const deleted = (await q.json<string[]>(node, '/xray/deleted-nat-rules')) ?? [];
  const isForPort = (rule: string) =>
    rule.startsWith('-A DOCKER-INGRESS ') && rule.includes(` --dport ${port} `);
  if (!deleted.some(isForPort)) return undefined;
  return cause(
    link({ kind: 'mesh-rule-deleted', node, port }, node, 'iptables -t nat -S DOCKER-INGRESS'),
    fixBy(probe, node, 'systemctl restart docker'),
  );
}

/** IP forwarding that is off on a node, or in the namespace of one of its load balancers. */
export function noForwarding(
  node: string,
  { namespace, setting = 'net.ipv4.ip_forward' }: Stop & { why: 'no-forwarding' },
  probe: NodeCommand | undefined,
): Finding {
  const sysctl = namespace ? `nsenter --net=${namespace} sysctl` : 'sysctl';
  return cause(
    link(
      { kind: namespace ? 'balancer-no-forwarding' : 'no-forwarding', node },
      node,
      `${sysctl} ${setting}`,
    ),
    fixBy(probe, node, `${sysctl} -w ${setting}=1`),
  );
}
