/** The present state of a swarm's managers, and of the nodes that a story names. */
import type { ClusterModel, ManagerFacts, NodeFacts } from '../cluster/facts.ts';
import { isRunningNode, managerNamed } from '../cluster/find.ts';
import { REPAIRS } from './causes.ts';
import type { ClusterEvent, Ending, StoryFact } from './facts.ts';

export function* swarmStates(
  model: ClusterModel,
  events: readonly ClusterEvent[],
): Generator<Ending> {
  const named = new Set(events.flatMap(({ topic, names }) => (topic === 'cluster' ? names : [])));
  const nodes = model.nodes.filter(({ name }) => named.has(name));
  for (const { name, membership } of nodes)
    if (membership === 'locked')
      yield { fact: { kind: 'locked' }, names: [name], why: { type: 'node', name } };
  const index = nodes.find(({ swarm }) => swarm !== undefined)?.swarm;
  const sides = model.swarms[index ?? -1]?.sides ?? [];
  const side =
    sides.find(({ hasQuorum }) => hasQuorum) ??
    sides.toSorted((a, b) => b.reachable - a.reachable)[0];
  // A node that has left belongs to no swarm, but stays listed.
  if (!side) return yield* model.leader ? nodeStates(nodes, events, model.leader) : [];
  const { reachable, total, leader, managers, hasQuorum } = side;
  const which = model.swarms.length > 1 && { swarm: index! + 1 };
  const standingOf = (name: string) => managerNamed(model, name)?.standing;
  if (!leader && managers.some((name) => standingOf(name) === 'unknown')) return;
  const up = managers.filter((name) => standingOf(name) !== 'down');
  if (!hasQuorum)
    return yield {
      fact: { kind: 'no-quorum', reachable, total, ...which },
      names: managers,
      why: { type: 'node', name: up[0] ?? managers[0] },
    };
  if (!leader) return yield electionState(model.managers.filter(({ name }) => up.includes(name)));
  yield* nodeStates(nodes, events, leader);
  const isAboutManagers = events.some(
    ({ fact, names }) =>
      !/^(labeled|fault-.*|drain|pause|active|campaigns)$/.test(fact.kind) &&
      names.some(standingOf),
  );
  if (isAboutManagers) yield { fact: { kind: 'led', reachable, total, ...which }, names: [leader] };
}

/** A candidate that lacks committed entries gets no majority, but its terms keep interrupting the others. */
function electionState(managers: readonly ManagerFacts[]): Ending {
  const commit = Math.max(...managers.map(({ raft }) => raft.commit ?? 0));
  const loser = managers.find(
    ({ state, raft }) => state === 'candidate' && (raft.lastIndex ?? commit) < commit,
  );
  return loser
    ? { fact: { kind: 'cannot-win' }, names: [loser.name] }
    : { fact: { kind: 'no-leader' }, names: managers.map(({ name }) => name) };
}

const isSilent = ({ power, isCutOff, unknown, membership }: NodeFacts) =>
  power !== 'on' || isCutOff || unknown === 'daemon-stopped' || membership === 'left';

function* nodeStates(
  nodes: readonly NodeFacts[],
  events: readonly ClusterEvent[],
  leader: string,
): Generator<Ending> {
  const touchedBy = (...kinds: StoryFact['kind'][]) =>
    new Set(
      events.flatMap(({ fact, names, affects = names }) =>
        kinds.includes(fact.kind) ? affects : [],
      ),
    );
  const repaired = touchedBy(...REPAIRS);
  const toldDown = touchedBy('down');
  // A fault of links names both of their ends, but does nothing to a node that was gone before.
  const isInvolved = (node: NodeFacts) =>
    events.some(({ fact, names, affects, gone }) =>
      affects && !REPAIRS.includes(fact.kind)
        ? affects.includes(node.name) &&
          !node.isDown &&
          (isRunningNode(node) || !gone?.includes(node.name))
        : names.includes(node.name),
    );
  for (const node of nodes.filter(isInvolved)) {
    const { name, record, isDown, standing, membership } = node;
    if (!record || name === leader || membership === 'locked') continue;
    const names = [name];
    const isLate = record.Status.State !== 'ready' || standing === 'no-leader';
    if (isSilent(node) && !isDown) yield { fact: { kind: 'no-heartbeats' }, names };
    else if (!isSilent(node) && isLate && repaired.has(name))
      yield { fact: { kind: 'reconnecting' }, names };
    // A story that took the node down has a beat for that.
    else if (isDown && !toldDown.has(name))
      yield { fact: { kind: 'still-down' }, names, why: { type: 'node', name } };
  }
}
