/** Refusals to demote or remove a node, and names that fit several nodes. */
import type { Node } from '../../../api/index.ts';
import { isRunningNode } from '../../cluster/find.ts';
import type { NodeCommand } from '../chain.ts';
import { disruptive, because, cause, follow, link, type Finding } from '../finding.ts';
import { commandLine } from '../recreate.ts';
import { rule } from '../rule.ts';
import type { Fact } from '../words.ts';
import { together, unreachableNode } from '../swarm/nodes.ts';
import { instead, on, retryAfter, say, type Explanations, type Refused } from './refused.ts';
import {
  entriesOf,
  leaveSafely,
  makeDispensable,
  referenceTo,
  unreachableManagers,
  untilDown,
} from './steps.ts';

const LIST = 'docker node ls';

const hostnameOf = ({ Description }: Node) => Description.Hostname;
const hostOf = ({ q }: Refused, { ID }: Node) =>
  q.model.nodes.find(({ record }) => record?.ID === ID);

/** The manager that the command was to demote. */
function demoted(refused: Refused): Node | undefined {
  const isNamed = (each: Node) =>
    refused.call.args.some((arg) => arg === hostnameOf(each) || each.ID.startsWith(arg));
  return entriesOf(refused).find((each) => each.Spec.Role === 'manager' && isNamed(each));
}

/** Demotes a node, moves its tasks, lets it leave, and removes its entry. */
function removal(refused: Refused, entry: Node): NodeCommand[] | undefined {
  const { q } = refused;
  const name = referenceTo(refused, entry);
  const host = hostOf(refused, entry);
  // A manager that removes itself needs another one to finish.
  const other = entriesOf(refused).find(
    ({ ID, ManagerStatus }) => ID !== entry.ID && ManagerStatus?.Reachability === 'reachable',
  );
  const node = host?.name === refused.node ? other && hostOf(refused, other)?.name : refused.node;
  if (!node) return undefined;
  const remove = on(
    node,
    ...(entry.Status.State === 'ready' ? [untilDown(name)] : []),
    `docker node rm ${name}`,
  );
  if (
    host &&
    isRunningNode(host) &&
    host.membership === 'active' &&
    entry.Status.State === 'ready'
  ) {
    const leave = leaveSafely({ q, node: host.name });
    return (
      leave && [...on(node, `docker node update --availability drain ${name}`), ...leave, ...remove]
    );
  }
  return entry.Spec.Role === 'manager'
    ? [...on(node, `docker node demote ${name}`), ...remove]
    : remove;
}

const removing = (refused: Refused, entry: Node | undefined) =>
  disruptive(instead((entry && removal(refused, entry)) ?? []));

function refusedRemoval(
  refused: Refused,
  id: string,
  kind: 'node-is-manager' | 'node-not-down',
): Finding {
  const entry = entriesOf(refused).find(({ ID }) => ID === id);
  const node = entry ? hostnameOf(entry) : id;
  const isSilent =
    entry && kind === 'node-not-down' && hostOf(refused, entry)?.membership !== 'active';
  const fact: Fact = { kind: isSilent ? 'node-not-yet-down' : kind, node };
  return cause(
    link(fact, refused.node, LIST, { type: 'node', name: node }),
    removing(refused, entry),
  );
}

function demotionFix(refused: Refused) {
  const entry = demoted(refused);
  const steps = entry && makeDispensable(refused, entry);
  return steps ? disruptive(retryAfter(refused, steps)) : [];
}

/** The swarm lists the hostname more than once. */
export const ambiguousNode = rule('hostname listed twice', (refused: Refused, name: string) => {
  const entries = entriesOf(refused).filter((each) => hostnameOf(each) === name);
  if (entries.length < 2) return undefined;
  const old = entries.filter((each) => !hostOf(refused, each));
  if (old.length === 0) return say(refused, { kind: 'same-hostname', name }, LIST);
  const steps = old.flatMap((each) => removal(refused, each) ?? []);
  // Whoever removes or demotes such a name means the old entry.
  const fixes = /^node (rm|demote)$/.test(refused.call.command)
    ? instead(steps)
    : retryAfter(refused, steps);
  return say(refused, { kind: 'listed-twice', name, old: old.map(({ ID }) => ID) }, LIST, fixes);
});

export const NODE_EXPLANATIONS = {
  /** The node to remove is still a member of Raft. */
  'node-is-manager': rule('removal of a manager', (refused, { id }) =>
    refusedRemoval(refused, id, 'node-is-manager'),
  ),
  /** The swarm doesn't list the node to remove as down. */
  'node-not-down': rule('removal of a ready node', (refused, { id }) =>
    refusedRemoval(refused, id, 'node-not-down'),
  ),
  /** The swarm has no other manager. */
  'last-manager': rule('demotion of the last manager', (refused) =>
    say(refused, { kind: 'last-manager', node: refused.node }, LIST, demotionFix(refused)),
  ),
  /** The leader counted too few reachable managers without this one. */
  'demotion-breaks-quorum': rule('demotion costs the quorum', async (refused) => {
    const { q, call } = refused;
    const entry = demoted(refused);
    const nodes = unreachableManagers(refused).map(hostnameOf);
    const node = entry ? hostnameOf(entry) : call.args.join(' ');
    if (nodes.length === 0)
      return say(refused, { kind: 'demotion-too-early', node }, LIST, retryAfter(refused, []));
    const found = say(
      refused,
      { kind: 'demotion-breaks-quorum', node, nodes },
      LIST,
      demotionFix(refused),
    );
    const reasons = together(
      await Promise.all(nodes.map((each) => unreachableNode(q, refused.node, each))),
    );
    return reasons
      ? { ...follow(found.links, 'and', reasons), fixes: found.fixes, isCause: true }
      : found;
  }),
  /** The node to demote has the manager role, but never joined Raft. */
  'not-raft-member': rule('manager outside Raft', async (refused) => {
    const { q, call } = refused;
    const entry = demoted(refused);
    const node = (entry && hostnameOf(entry)) || call.args.join(' ');
    const probe = { node: refused.node, command: commandLine(['docker', ...call.words]) };
    // A failed join leaves such an entry behind.
    const isLeftOver = entry && (hostOf(refused, entry)?.membership ?? 'left') === 'left';
    const remove = isLeftOver ? on(refused.node, `docker node rm --force ${entry.ID}`) : [];
    const found = say(refused, { kind: 'not-raft-member', node }, LIST, instead(remove));
    if (isLeftOver) return found;
    return because(found, entry && (await unreachableNode(q, refused.node, node, probe)));
  }),
} satisfies Partial<Explanations>;
