/** Refusals of a node that is in no swarm, in the wrong one, or has the wrong role. */
import { nodeNamed } from '../../cluster/find.ts';
import { flagValues } from '../../commands/facts.ts';
import type { Fix } from '../chain.ts';
import { because, cause, disruptive, follow, link, open, type Finding } from '../finding.ts';
import { retryFix } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { unreachableNode, INIT, lostQuorum } from '../swarm/nodes.ts';
import { isEmpty } from '../erasures.ts';
import { lockedNode } from './locks.ts';
import { refusalIn } from './recognize.ts';
import {
  earlier,
  hostAt,
  instead,
  on,
  retryAfter,
  say,
  swarmOf,
  type Explanations,
  type Refused,
} from './refused.ts';
import { joinCommand, leaveSafely } from './steps.ts';

const FORCE_LEAVE = 'docker swarm leave --force';

export const ROLE_EXPLANATIONS = {
  'no-swarm': outside,
  'not-a-manager': worker,
  'not-in-swarm': workerOrOutside,
  'manager-required': workerOrOutside,
  'swarm-error': async (refused, { error }) =>
    (await brokenMember(refused)) ?? swarmError(refused, error),
  /** The node has the manager role, but its manager hasn't started. */
  'manager-not-ready': rule('manager still starting', async (refused): Answer => {
    const { q, node } = refused;
    const starting = state(refused, { kind: 'manager-not-ready', node });
    const leader = swarmOf(refused)?.leader;
    const found =
      (await q.explain({ type: 'node', name: node })) ??
      (leader === undefined ? undefined : await unreachableNode(q, leader, node));
    return found
      ? because(starting, found)
      : cause(starting, retryAfter(refused, on(node, 'sleep 5')));
  }),
  /** The daemon refused to init or join because it has a swarm's state. */
  'already-in-swarm': rule('already a member', async (refused): Answer => {
    const { q, node } = refused;
    const found = cause(state(refused, { kind: 'already-in-swarm', node }));
    const broken = await brokenMember(refused);
    if (broken?.links[0]?.fact.kind === 'join-continues')
      return because({ ...found, fixes: retryAfter(refused, on(node, FORCE_LEAVE)) }, broken);
    if (broken) return { ...follow(found.links, 'and', broken), isCause: true };
    if (nodeNamed(q.model, node)?.membership !== 'active') return found;
    // A forgotten member has no swarm to compare with that of the address.
    const deeper = await firstOf([forgottenMember, joinsOwnSwarm], refused);
    return deeper ? because(found, deeper) : { ...found, fixes: switchSwarms(refused) };
  }),
  /** The daemon counted no other manager. */
  'leave-last-manager': rule('last manager leaves', (refused) =>
    leaving(refused, { kind: 'leave-last-manager', node: refused.node }),
  ),
  /** The daemon counted too few reachable managers without this one. */
  'leave-breaks-quorum': rule('leaving costs the quorum', (refused, { left, total }) =>
    leaving(refused, { kind: 'leave-breaks-quorum', node: refused.node, left, total }),
  ),
  /** The daemon refused to leave without `--force` because it is a manager. */
  'leave-as-manager': rule('manager leaves undemoted', async (refused): Answer => {
    const { q, node } = refused;
    const found = leaving(refused, { kind: 'leave-as-manager', node });
    const lost = await lostQuorum(q, node);
    return lost ? { ...follow(found.links, 'and', lost), isCause: true } : found;
  }),
} satisfies Partial<Explanations>;

// Docker gives a broken member the same messages as a healthy node, so that comes first in both lists.
function outside(refused: Refused): Answer {
  return firstOf([brokenMember, notInSwarm], refused);
}

function worker(refused: Refused): Answer {
  return firstOf([brokenMember, recoveryOnWorker, notManager], refused);
}

/** The client, and Docker 28's network routes, use one message for both. */
function workerOrOutside(refused: Refused): Answer {
  return nodeNamed(refused.q.model, refused.node)?.role === 'worker'
    ? worker(refused)
    : outside(refused);
}

/** The reason that a node's swarm component isn't running, although the node has joined or is joining. */
async function brokenMember(refused: Refused): Answer {
  const { q, node } = refused;
  const { membership, engine } = nodeNamed(q.model, node) ?? {};
  if (membership === 'locked') return lockedNode(refused);
  if (membership !== 'error' && membership !== 'pending') return undefined;
  const error = engine?.info.Swarm.Error ?? '';
  if (refusalIn(error)?.rule === 'certificate-time') return outdatedCertificate(refused);
  const found = await q.explain({ type: 'node', name: node });
  // A manager without a quorum is pending too.
  if (membership === 'pending' && found?.links[0]?.fact.kind !== 'quorum-lost')
    return because(continuingJoin(refused), found?.isCause ? found : undefined);
  return found ?? (error ? swarmError(refused, error) : undefined);
}

/** `docker info` has an error about the validity period of a certificate. */
const outdatedCertificate = rule('node certificate out of date', (refused: Refused) =>
  cause(state(refused, { kind: 'certificate-outdated', node: refused.node })),
);

/** `docker info` shows the swarm as pending. */
const continuingJoin = rule('join still pending', (refused: Refused) =>
  cause(state(refused, { kind: 'join-continues', node: refused.node })),
);

/** The swarm component has an error that nothing explains. */
const swarmError = rule('unexplained swarm error', (refused: Refused, error: string) =>
  open(state(refused, { kind: 'task-error', error })),
);

/** The daemon says that it is in no swarm. */
const notInSwarm = rule('node outside any swarm', (refused: Refused) =>
  cause(state(refused, { kind: 'not-in-swarm', node: refused.node }), onManager(refused)),
);

/** The call that needed a manager has `--force-new-cluster`. */
const recoveryOnWorker = rule('recovery on a worker', (refused: Refused) =>
  flagValues(refused.call, 'force-new-cluster').length > 0
    ? cause(state(refused, { kind: 'force-needs-manager', node: refused.node }))
    : undefined,
);

/** The daemon says that it isn't a manager. */
const notManager = rule('manager command on a worker', async (refused: Refused) => {
  const worker = state(refused, { kind: 'not-a-manager', node: refused.node });
  const none = await noManagerLeft(refused);
  if (none) return follow([worker], 'and', none);
  return because(cause(worker, onManager(refused)), demotion(refused));
});

/** No node is a manager. Only the simulator knows every node. */
const noManagerLeft = rule('no manager remains', async (refused: Refused) => {
  const { q, node } = refused;
  if (q.model.managers.length > 0 || !(await q.isRecorded(node))) return undefined;
  return cause(state(refused, { kind: 'no-manager-left' }));
});

/** A `docker node demote` named the node, which hasn't joined again since. */
const demotion = rule('earlier demotion', (refused: Refused) => {
  const { q, node } = refused;
  const names = [node, nodeNamed(q.model, node)?.record?.ID];
  const change = earlier(refused, (each) =>
    each.command === 'node demote'
      ? each.args.some((arg) => names.includes(arg))
      : each.command === 'swarm join' && each.node === node,
  );
  if (change?.command !== 'node demote') return undefined;
  return cause(link({ kind: 'was-demoted', node }, change.node, 'docker node ls'));
});

/** The node takes itself for a worker, but no swarm lists it, although one has a leader. */
const forgottenMember = rule('worker that was removed', (refused: Refused) => {
  const { q, node } = refused;
  const { swarm, role } = nodeNamed(q.model, node) ?? {};
  if (role !== 'worker' || swarm !== undefined || !q.model.leader) return undefined;
  const fixes = retryAfter(refused, on(node, 'docker swarm leave'));
  return cause(state(refused, { kind: 'forgotten-member', node }), fixes);
});

/** The join's address belongs to a member of the node's own swarm. */
const joinsOwnSwarm = rule('join of its own swarm', (refused: Refused) => {
  const { q, node, call } = refused;
  const asked = hostAt(q, call.args[0]);
  if (!asked || asked.swarm !== nodeNamed(q.model, node)?.swarm) return undefined;
  return cause(
    state(refused, { kind: asked.name === node ? 'joins-itself' : 'joins-again', node }),
  );
});

const state = ({ node }: Refused, fact: Fact) =>
  link(fact, node, 'docker info', { type: 'node', name: node });

function onManager(refused: Refused): Fix[] {
  const { q, call } = refused;
  // These act on the node that runs them, so they would do something else on the leader.
  if (/^swarm (init|leave|unlock)$/.test(call.command) || call.args.includes('self')) return [];
  const leader = (swarmOf(refused) ?? q.model.swarms[0])?.leader;
  if (leader) return retryFix(q, call, { node: leader });
  return q.model.managers.length === 0 ? retryFix(q, call, { first: [INIT] }) : [];
}

/** Ways into the swarm at the join's address, the safest first. */
function switchSwarms(refused: Refused): Fix[] {
  const asked = hostAt(refused.q, refused.call.args[0]);
  if (asked?.swarm === undefined) return [];
  const safely = leaveSafely(refused);
  return disruptive([
    ...(safely ? retryAfter(refused, safely) : reverseJoin(refused, asked.name)),
    ...retryAfter(refused, on(refused.node, FORCE_LEAVE)),
  ]);
}

/** If only this node's swarm has anything to lose, the other host joins it instead. */
function reverseJoin(refused: Refused, other: string): Fix[] {
  const { q, node } = refused;
  const own = swarmOf(refused)?.records;
  const theirs = swarmOf({ q, node: other })?.records;
  if (!own || isEmpty(own) || !theirs || !isEmpty(theirs) || theirs.nodes.length > 1) return [];
  return instead(on(other, FORCE_LEAVE, joinCommand(q, node)));
}

function leaving(refused: Refused, fact: Fact): Finding {
  const fixes = instead(leaveSafely(refused) ?? []);
  if (fact.kind === 'leave-last-manager') fixes.push(...instead(on(refused.node, FORCE_LEAVE)));
  return say(refused, fact, 'docker node ls', disruptive(fixes));
}
