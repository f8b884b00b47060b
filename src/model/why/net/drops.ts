/** Dropped packets. */
import type { DropCause, Stop } from '../../../api/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { Link, NodeCommand } from '../chain.ts';
import { because, cause, fixBy, link, open, type Finding } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { networksOf, nodeNetworks } from './peers.ts';

export async function droppedPacket(
  q: Inquiry,
  node: string,
  drop: DropCause,
  probe: NodeCommand | undefined,
  client?: Inspected,
): Promise<Finding> {
  switch (drop.by) {
    case 'ipvs':
      return expiredConnection(node, drop.seconds);
    case 'backlog':
      return open(
        link({ kind: 'backlog-full', server: node, limit: drop.limit }, node, 'ss -ltnp'),
      );
    case 'mtu':
      return largePacket(q, node, drop);
    case 'network':
      return blockedOutside(q, node, drop.traffic, probe);
    case 'iptables':
      return blockedByRule(q, node, drop, probe, client);
  }
}

const addressOf = (q: Inquiry, node: string) => nodeNamed(q.model, node)?.address ?? node;

/** A fact that a command on another node shows. */
const fromOutside = (q: Inquiry, fact: Fact & { readonly node: string }, command: string) =>
  link(fact, q.nodes.find((name) => name !== fact.node) ?? fact.node, command, {
    type: 'node',
    name: fact.node,
  });

/** The load balancer dropped a packet of a connection that it had forgotten. */
const expiredConnection = rule('idle connection expired', (node: string, seconds: number) =>
  cause(
    link({ kind: 'ipvs-expired', seconds }, node, 'ipvsadm -l --timeout', {
      type: 'node',
      name: node,
    }),
  ),
);

/** The network dropped a packet that was larger than the node's MTU. */
const largePacket = rule(
  'packet over the MTU',
  (q: Inquiry, node: string, { bytes, mtu }: DropCause & { by: 'mtu' }) =>
    cause(
      fromOutside(
        q,
        { kind: 'mtu-exceeded', node, bytes, mtu },
        `ping -c 1 -M do -s ${mtu} ${addressOf(q, node)}`,
      ),
    ),
);

/** The network in front of the node dropped the packet, as `chaos block` makes it do. */
const blockedOutside = rule(
  'firewall outside the node',
  (q: Inquiry, node: string, traffic: string, probe: NodeCommand | undefined) => {
    const { port, protocol, protocols } = partsOf(traffic);
    const kinds = protocol ? protocols.map((each) => `${port}/${each}`) : [traffic];
    const shows = protocol === 'tcp' ? `nc -zv -w 2 ${addressOf(q, node)} ${port}` : 'chaos status';
    return cause(
      fromOutside(q, { kind: 'firewall-outside', node, traffic }, shows),
      fixBy(probe, node, ...kinds.map((each) => `chaos unblock ${node} ${each}`)),
    );
  },
);

function partsOf(traffic: string) {
  const [port, protocol] = traffic.split('/');
  // Gossip needs both protocols, in both directions.
  const isGossip = port === '7946';
  return { port, protocol, isGossip, protocols: isGossip ? ['tcp', 'udp'] : [protocol] };
}

const rulesOf = async (q: Inquiry, node: string) =>
  (await q.json<string[]>(node, '/xray/firewall')) ?? [];

type Filtered = DropCause & { by: 'iptables' };

const usesUfw = (rules: readonly string[]) => rules.some((each) => each.startsWith('-A ufw-'));

/** The node's kernel recorded the iptables rule or policy that dropped the packet. */
const blockedByRule = rule(
  'firewall of the node',
  async (
    q: Inquiry,
    node: string,
    drop: Filtered,
    probe: NodeCommand | undefined,
    client: Inspected | undefined,
  ): Promise<Finding> => {
    const [verb, chain = ''] = drop.rule.split(' ');
    const rules = await rulesOf(q, node);
    const shows = usesUfw(rules) ? 'ufw status verbose' : `iptables -nvL ${chain}`;
    const say = (fact: Fact) => link(fact, node, shows, { type: 'node', name: node });
    const kind = verb === '-P' ? 'firewall-policy' : 'firewall-rule';
    const blocked = say({ kind, node, traffic: drop.traffic, rule: drop.rule });
    const fixes =
      probe &&
      (await openings(q, node, drop, client)).map((commands) => ({ edits: [], commands, probe }));
    return because(cause(blocked, fixes), uselessOpening(say, rules, drop));
  },
);

/** A rule opens the blocked port, but after the rule that blocks it, or only for TCP. */
const uselessOpening = rule(
  'allow rule without effect',
  (say: (fact: Fact) => Link<Fact>, rules: readonly string[], drop: Filtered) => {
    const { port, protocol } = partsOf(drop.traffic);
    const [verb, chain] = drop.rule.split(' ');
    const opening = (name = '') =>
      rules.find(
        (each) =>
          (each.startsWith(`-A ${chain} `) || each.startsWith('-A ufw-user-input ')) &&
          each.endsWith(` -m ${name} --dport ${port} -j ACCEPT`),
      );
    if (!rules.includes(drop.rule)) return undefined;
    const own = opening(protocol);
    if (own) {
      const isLate = verb === '-A' && rules.indexOf(own) > rules.indexOf(drop.rule);
      return isLate ? cause(say({ kind: 'allow-rule-too-late', rule: own })) : undefined;
    }
    const forTcp = protocol === 'udp' && opening('tcp');
    return forTcp ? cause(say({ kind: 'allow-rule-for-tcp', rule: forTcp })) : undefined;
  },
);

/** The ways to let the traffic through: with ufw if the node uses it, and with iptables. */
async function openings(q: Inquiry, node: string, drop: Filtered, client: Inspected | undefined) {
  const { traffic } = drop;
  const { port, protocol, protocols, isGossip } = partsOf(traffic);
  const [, chain = ''] = drop.rule.split(' ');
  const hasUfw = usesUfw(await rulesOf(q, node));
  const isOverlay = traffic === 'esp' || port === '4789';
  const bridge =
    client &&
    !isOverlay &&
    nodeNetworks(q, node).find(
      ({ Name, Driver }) => Driver === 'bridge' && networksOf(client).includes(Name),
    );
  // Open the port only to the network of the node's own container, or else to the node's subnet.
  const subnet =
    (bridge && bridge.IPAM.Config?.[0]?.Subnet) || addressOf(q, node).replace(/\d+$/, '0/24');
  const matches = protocol
    ? protocols.map((each) => `-p ${each} --dport ${port}`)
    : [`-p ${traffic}`];
  const allow = (name: string) =>
    matches.map(
      (match) =>
        `iptables -I ${name} ${name === 'OUTPUT' ? '-d' : '-s'} ${subnet} ${match} -j ACCEPT`,
    );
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
    if (other !== node && (await rulesOf(q, other)).includes(drop.rule)) nodes.push(other);
  return changes.map((lines) =>
    nodes.flatMap((each) => lines.map((command) => ({ node: each, command }))),
  );
}

/** The latest drop of swarm traffic between two nodes: of gossip, or else of the managers' port. */
export async function droppedBetween(
  q: Inquiry,
  a: string,
  b: string,
  of: 'gossip' | 'control',
  probe: NodeCommand | undefined,
  since = 0,
): Answer {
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

/** The node's rule for the published port was deleted, so dockerd holds the port open and never answers. */
export const deletedMeshRule = rule(
  'NAT rule of the mesh deleted',
  async (q: Inquiry, node: string, port: number, probe: NodeCommand | undefined): Answer => {
    const deleted = (await q.json<string[]>(node, '/xray/deleted-nat-rules')) ?? [];
    const isForPort = (rule: string) =>
      rule.startsWith('-A DOCKER-INGRESS ') && rule.includes(` --dport ${port} `);
    if (!deleted.some(isForPort)) return undefined;
    return cause(
      link({ kind: 'mesh-rule-deleted', node, port }, node, 'iptables -t nat -S DOCKER-INGRESS'),
      fixBy(probe, node, 'systemctl restart docker'),
    );
  },
);

/** The kernel didn't forward the packet, on the node or in a load balancer's namespace. */
export const noForwarding = rule(
  'IP forwarding is off',
  (
    node: string,
    { namespace, setting = 'net.ipv4.ip_forward' }: Stop & { why: 'no-forwarding' },
    probe: NodeCommand | undefined,
  ): Finding => {
    const sysctl = namespace ? `nsenter --net=${namespace} sysctl` : 'sysctl';
    return cause(
      link(
        { kind: namespace ? 'balancer-no-forwarding' : 'no-forwarding', node },
        node,
        `${sysctl} ${setting}`,
      ),
      fixBy(probe, node, `${sysctl} -w ${setting}=1`),
    );
  },
);
