/** Nodes that are down, cut off or without a quorum. */
import type { Node } from '../../../api/index.ts';
import { parseDuration } from '../../../lib/go-compat/index.ts';
import type { NodeFacts } from '../../cluster/facts.ts';
import { managerNamed, nodeNamed } from '../../cluster/find.ts';
import { reaches } from '../../cluster/network.ts';
import { majorityOf } from '../../cluster/quorum.ts';
import type { NodeCommand } from '../chain.ts';
import { because, cause, fixBy, hasFact, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { droppedBetween } from '../net/drops.ts';
import { joinCommand } from '../refusals/steps.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { brokenFolder } from './folder.ts';
import { listed } from './listed.ts';
import { oldEntries, oldEntry } from './rejoined.ts';

/** How long the leader waits for a new manager to answer its call. */
const CALLBACK_US = 6_000_000;
export const INIT = 'docker swarm init --advertise-addr eth0';

/** The best node for commands about the swarm. */
export const managerOf = ({ model, nodes }: Inquiry): string =>
  model.managers.find(({ standing }) => standing === 'commits')?.name ??
  model.managers.find(({ standing }) => standing !== 'down')?.name ??
  model.nodes.find(({ power }) => power === 'on')?.name ??
  nodes[0] ??
  '';

/** A node's entry in `docker node ls`, and the manager that is asked about it. */
interface Entry {
  readonly q: Inquiry;
  readonly facts: NodeFacts;
  readonly manager: string;
  readonly probe: NodeCommand;
}

export async function explainNode(q: Inquiry, name: string): Answer {
  const facts = nodeNamed(q.model, name) ?? q.model.nodes.find(({ record }) => record?.ID === name);
  if (!facts) return undefined;
  const probe = {
    node: managerOf(q),
    command: `docker node inspect -f '{{.Status.State}} {{.Spec.Availability}}' ${facts.record?.ID ?? facts.name} | grep -q 'ready active'`,
  };
  const entry = { q, facts, manager: q.model.leader ?? managerOf(q), probe };
  // Without a quorum, the entries are out of date. A drain, or an old join, matters only on a node that works.
  return (
    (await lostQuorum(q, facts.name)) ??
    firstOf([stuckJoin, downNode, unnoticedOutage, unhealthyEntry, drainedNode, lastJoin], entry)
  );
}

async function stuckJoin({ q, facts: { name, engine }, probe }: Entry): Answer {
  const refusal = (await q.evidenceOf(name, 'join-failed')).at(-1);
  const state = engine?.info.Swarm.LocalNodeState;
  if (refusal?.fact.why !== 'no-callback' || (state !== 'error' && state !== 'pending'))
    return undefined;
  return noCallback(q, name, refusal.fact.remote, probe, refusal.firstAt - CALLBACK_US);
}

/** The swarm lists the node as Down. */
const downNode = rule(
  'node listed as down',
  async ({ q, facts, manager, probe }: Entry): Answer => {
    const { name: node, isDown } = facts;
    if (!isDown) return undefined;
    return because(
      listed(manager, { kind: 'node-down', node }),
      (await unreachableNode(q, manager, node, probe)) ??
        wrongAdvertiseAddress(q, manager) ??
        wrongClock(q, node, probe),
    );
  },
);

const unnoticedOutage = ({ q, facts: { name, isCutOff }, manager, probe }: Entry) =>
  nodeOutage(q, name, probe) ?? (isCutOff ? cutBetween(q, manager, name, probe) : undefined);

/** The entry is an unreachable manager, isn't Ready, or has a role that the node hasn't taken up. */
const unhealthyEntry = rule(
  'unhealthy node entry',
  async ({ q, facts, manager }: Entry): Answer => {
    const { name: node, record } = facts;
    const fact = record && flawOf(node, record);
    if (!fact) return undefined;
    const healthy = record.Spec.Role === 'manager' ? 'Ready.*(Reachable|Leader)' : 'Ready';
    const probe = {
      node: manager,
      command: `docker node ls | grep -w ${node} | grep -Eq '${healthy}'`,
    };
    return because(
      listed(manager, fact),
      (await unreachableNode(q, manager, node, probe)) ??
        wrongAdvertiseAddress(q, node, record.ManagerStatus?.Addr?.split(':')[0]) ??
        wrongClock(q, node, probe),
    );
  },
);

function flawOf(node: string, { Status, Spec, ManagerStatus }: Node) {
  if (ManagerStatus && ManagerStatus.Reachability !== 'reachable')
    return { kind: 'manager-unreachable', node } as const;
  if (Status.State !== 'ready')
    return { kind: 'node-not-ready', node, state: Status.State } as const;
  if ((Spec.Role === 'manager') === Boolean(ManagerStatus)) return undefined;
  return { kind: 'role-pending', node, role: Spec.Role ?? '' } as const;
}

/** The node's availability isn't `active`. */
const drainedNode = rule(
  'node drained or paused',
  ({ facts: { name: node, record }, manager, probe }: Entry) => {
    const availability = record?.Spec.Availability ?? 'active';
    if (availability === 'active') return undefined;
    return cause(
      listed(manager, { kind: 'node-drained', node, availability }),
      fixBy(probe, manager, `docker node update --availability active ${node}`),
    );
  },
);

async function lastJoin({ q, facts: { name, membership } }: Entry): Answer {
  const refusal = (await q.evidenceOf(name, 'join-failed')).at(-1);
  return refusal && membership !== 'active' ? q.explainEvidence(name, refusal) : undefined;
}

/** The reason that `from` can't exchange swarm messages with `to`. The node comes before the network. */
export async function unreachableNode(
  q: Inquiry,
  from: string,
  to: string,
  probe?: NodeCommand,
  since?: number,
): Answer {
  return (
    // These two say why a daemon is stopped, and the third only that it is.
    (await brokenFolder(q, to, probe)) ??
    (await disabledDaemon(q, to, probe)) ??
    nodeOutage(q, to, probe) ??
    cutBetween(q, from, to, probe) ??
    (await droppedBetween(q, to, from, 'control', probe, since)) ??
    (nodeNamed(q.model, to)?.record?.Spec.Role === 'manager'
      ? await wrongListenAddress(q, to)
      : undefined)
  );
}

/** A node's own reason for not taking part. */
export const nodeOutage = (q: Inquiry, node: string, probe?: NodeCommand): Finding | undefined =>
  noPower(q, node, probe) ?? stoppedDaemon(q, node, probe) ?? notTakingPart(q, node);

/** The node is powered off or frozen. */
const noPower = rule('node off or frozen', (q: Inquiry, node: string, probe?: NodeCommand) => {
  const power = nodeNamed(q.model, node)?.power;
  if (power !== 'off' && power !== 'frozen') return undefined;
  const from = managerOf(q);
  return cause(
    link({ kind: `node-${power}`, node }, from, `ping -c 1 ${node}`, { type: 'node', name: node }),
    fixBy(probe, from, `chaos ${power === 'off' ? 'restart' : 'thaw'} ${node}`),
  );
});

/** The node runs, but its daemon doesn't. */
const stoppedDaemon = rule(
  'daemon of a node stopped',
  (q: Inquiry, node: string, probe?: NodeCommand) => {
    if (nodeNamed(q.model, node)?.unknown !== 'daemon-stopped') return undefined;
    return cause(
      link({ kind: 'node-daemon-stopped', node }, node, 'systemctl status docker', {
        type: 'node',
        name: node,
      }),
      fixBy(probe, node, 'systemctl start docker'),
    );
  },
);

/** The node's daemon reports that it has left the swarm, or is locked. */
const notTakingPart = rule('node left or locked', (q: Inquiry, node: string) => {
  const membership = nodeNamed(q.model, node)?.membership;
  if (membership !== 'left' && membership !== 'locked') return undefined;
  return cause(
    link({ kind: `node-${membership}`, node }, node, 'docker info', { type: 'node', name: node }),
  );
});

/** The daemon is stopped, and its systemd unit is disabled. */
const disabledDaemon = rule(
  'daemon not enabled at boot',
  async (q: Inquiry, node: string, probe?: NodeCommand) => {
    const outage = nodeOutage(q, node);
    if (outage?.links[0]?.fact.kind !== 'node-daemon-stopped') return undefined;
    if ((await q.json<boolean>(node, '/xray/docker-enabled')) !== false) return undefined;
    const disabled = link({ kind: 'docker-disabled', node }, node, 'systemctl is-enabled docker');
    return together([outage, cause(disabled, fixBy(probe, node, 'systemctl enable --now docker'))]);
  },
);

/** The simulated network delivers nothing in one of the two directions. */
export const cutBetween = rule(
  'link between nodes cut',
  (q: Inquiry, a: string, b: string, probe?: NodeCommand): Finding | undefined => {
    const from = reaches(q.model.network, a, b) ? b : a;
    const to = from === a ? b : a;
    if (reaches(q.model.network, from, to)) return undefined;
    return cause(
      link({ kind: 'link-cut', from, to }, from, `ping -c 1 ${to}`, { type: 'node', name: b }),
      fixBy(probe, from, 'chaos heal'),
    );
  },
);

/** The node advertises another address than its own. */
export const wrongAdvertiseAddress = rule(
  'advertised address is foreign',
  (
    q: Inquiry,
    node: string,
    advertised: string | undefined = nodeNamed(q.model, node)?.engine?.info.Swarm.NodeAddr,
  ): Finding | undefined => {
    const address = nodeNamed(q.model, node)?.address;
    if (!address || !advertised || advertised === address) return undefined;
    return cause(
      link(
        { kind: 'wrong-advertise-address', node, advertised, address },
        node,
        "docker info -f '{{.Swarm.NodeAddr}}'",
      ),
    );
  },
);

/** The saved `--listen-addr` isn't the node's address. A worker never listens, so only a manager shows it. */
const wrongListenAddress = rule('listen address is foreign', async (q: Inquiry, node: string) => {
  const path = '/var/lib/docker/swarm/docker-state.json';
  const address = /"ListenAddr":"([\d.]+):/.exec((await q.file(node, path)) ?? '')?.[1];
  const { address: own, record } = nodeNamed(q.model, node) ?? {};
  if (!address || !own || address === '0.0.0.0' || address === own) return undefined;
  const leader = q.model.leader ?? managerOf(q);
  const probe = { node: leader, command: `docker node ls | grep -w ${node} | grep -q Reachable` };
  const commands = record && [
    // Only a member of the Raft group can be demoted.
    ...(record.ManagerStatus ? [{ node: leader, command: `docker node demote ${record.ID}` }] : []),
    { node: leader, command: `until docker node rm -f ${record.ID}; do sleep 2; done` },
    { node, command: 'docker swarm leave --force' },
    { node, command: joinCommand(q, leader, 'manager') },
  ];
  return cause(
    link({ kind: 'wrong-listen-address', node, address, own }, node, `cat ${path}`),
    commands && leader !== node ? [{ edits: [], commands, probe }] : [],
  );
});

/** A certificate is valid from an hour before it was issued, and by default for 90 days. */
const VALID_NS = [-3600e9, 90 * 86_400e9] as const;

/** The node's clock is skewed beyond the period in which a certificate is valid. */
const wrongClock = rule(
  'clock outside the certificate',
  (q: Inquiry, node: string, probe: NodeCommand): Finding | undefined => {
    const isOff = nodeNamed(q.model, node)?.faults.some(({ detail }) => {
      const skew = detail?.kind === 'skew' ? Number(parseDuration(detail.time)) : 0;
      return skew < VALID_NS[0] || skew > VALID_NS[1];
    });
    return isOff
      ? cause(
          link({ kind: 'join-clock', node }, node, 'timedatectl'),
          fixBy(probe, node, 'timedatectl set-ntp true'),
        )
      : undefined;
  },
);

/** The join recorded that the leader couldn't reach the new manager at the address that it `advertised`. */
export const noCallback = rule(
  'leader cannot call back',
  async (
    q: Inquiry,
    node: string,
    advertised: string,
    probe: NodeCommand | undefined,
    since: number,
  ): Promise<Finding> => {
    const leader = q.model.leader ?? managerOf(q);
    return because(
      link({ kind: 'join-no-callback', node, advertised }, node, 'journalctl -u docker'),
      wrongAdvertiseAddress(q, node, advertised.split(':')[0]) ??
        (await wrongListenAddress(q, node)) ??
        cutBetween(q, leader, node, probe) ??
        (await droppedBetween(q, node, leader, 'control', probe, since)),
    );
  },
);

/** The manager reaches no majority of the managers, or knows no leader. */
export const lostQuorum = rule(
  'manager without a quorum',
  async (q: Inquiry, node: string): Answer => {
    const manager = managerNamed(q.model, node);
    if (manager?.standing !== 'no-quorum' && manager?.standing !== 'no-leader') return undefined;
    const { reachable, total, standing, swarm } = manager;
    const probe = { node, command: 'docker node ls' };
    const fact =
      standing === 'no-quorum'
        ? ({ kind: 'quorum-lost', node, reachable, total, needed: majorityOf(total) } as const)
        : ({ kind: 'no-leader', node } as const);
    const peers = q.model.nodes.filter(
      (each) => each.name !== node && each.record?.ManagerStatus && (each.swarm ?? swarm) === swarm,
    );
    const reasons = await Promise.all(
      peers.map(({ name }) => unreachableNode(q, node, name, probe)),
    );
    const old = oldEntries(q, manager.records)
      .filter(({ isManager }) => isManager)
      .map((entry) => oldEntry(node, entry));
    const found = because(
      link(fact, node, probe.command, { type: 'node', name: node }),
      together([...reasons, ...old.map((each) => ({ ...each, fixes: [] }))]),
    );
    // Managers that have left never return. Nor do those with a damaged swarm folder, unless it can be repaired.
    const gone = peers.filter(({ membership }) => membership === 'left' || membership === 'error');
    const isFinal = total - gone.length - old.length < majorityOf(total);
    const force = isFinal ? fixBy(probe, node, `${INIT} --force-new-cluster`) : [];
    if (isFinal && !hasFact(found, 'swarm-file')) return { ...found, fixes: force };
    // One manager's return may not be enough.
    const commands = reasons.flatMap((each) => each?.fixes[0]?.commands ?? []);
    if (commands.length > 0 && old.length > 0) {
      const wait = { node, command: 'until docker node ls; do sleep 2; done' };
      const whole = [...commands, wait, ...old.flatMap(({ fixes }) => fixes[0]?.commands ?? [])];
      return { ...found, fixes: [{ edits: [], commands: whole, probe }, ...found.fixes, ...force] };
    }
    const all = commands.length > 1 ? [{ edits: [], commands, probe }] : [];
    return { ...found, fixes: [...found.fixes, ...all, ...force] };
  },
);

/** Joins causes that hold side by side. */
export function together(findings: readonly (Finding | undefined)[]): Finding | undefined {
  const keys = findings.map((each) => JSON.stringify(each?.links.map(({ fact }) => fact)));
  const found = keys.flatMap((key, i) => (keys.indexOf(key) === i && findings[i]) || []);
  if (found.length === 0) return undefined;
  const links = found
    .flatMap((each) => each.links)
    .map((each, index) =>
      index > 0 && each.relation === 'symptom' ? { ...each, relation: 'and' as const } : each,
    );
  return {
    links,
    fixes: found.flatMap(({ fixes }) => fixes),
    isCause: found.every(({ isCause }) => isCause),
  };
}
