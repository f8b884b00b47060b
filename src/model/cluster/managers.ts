/** The managers of a cluster: their Raft state, and the swarms that they form. */
import type { RaftMember, RaftScreen } from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import type { ManagerFacts } from './facts.ts';
import { groupsOf } from './groups.ts';

export type Manager = Pick<ManagerFacts, 'name' | 'state' | 'raft' | 'records'>;

export const isRunningManager = ({ state }: Pick<Manager, 'state'>): boolean =>
  state !== 'off' && state !== 'frozen' && state !== 'stopped';

/** Real mode doesn't always know a member's Raft ID, so its name counts too. */
export const memberEntry = (of: Manager, { name, raft }: Manager): RaftMember | undefined =>
  of.raft.members.find(({ raftId }) => raftId === raft.raftId) ??
  (raft.commit === undefined ? of.raft.members.find((member) => member.name === name) : undefined);

/** A manager that is still joining, or a real one without a leader, lists no members, so it excludes nobody. */
export const lists = (of: Manager, other: Manager): boolean =>
  of.raft.members.length === 0 || memberEntry(of, other) !== undefined;

/** The managers, by swarm. `lastKnown` returns the Raft state that is on a stopped manager's disk. */
export function managersBySwarm(
  { nodes, screens }: ClusterReport,
  lastKnown: (name: string) => RaftScreen | undefined,
): Manager[][] {
  const rafts = Object.values(screens).flatMap(({ raft }) => raft ?? []);
  const all = nodes.flatMap(({ name, power, isHostUp, frozen }): Manager[] => {
    const screen = screens[name];
    if (!screen) return [];
    if (power === 'on' && screen.raft) {
      const state = frozen ? 'frozen' : screen.raft.role;
      return [{ name, state, raft: screen.raft, records: screen.cluster }];
    }
    const membership =
      power === 'on' && !screen.isStopping ? screen.info?.Swarm.LocalNodeState : undefined;
    if (membership === 'active' || membership === 'inactive') return [];
    const raft = lastKnown(name) ?? listedIn(rafts, name);
    const state =
      (power === 'off' && !isHostUp) || screen.crashed !== undefined ? 'off' : 'stopped';
    return raft ? [{ name, state, raft, records: undefined }] : [];
  });
  const members = all.filter((manager) => !all.some((other) => hasRemoved(other, manager)));
  const byName = new Map(members.map((manager) => [manager.name, manager]));
  const knows = (a: string, b: string) => lists(byName.get(a)!, byName.get(b)!);
  return groupsOf([...byName.keys()], (a, b) => knows(a, b) || knows(b, a)).map((names) =>
    names.map((name) => byName.get(name)!),
  );
}

/** A manager that was removed while it was down still lists its old peers. */
function hasRemoved(leader: Manager, manager: Manager): boolean {
  return (
    leader.raft.role === 'leader' &&
    (leader.raft.commit ?? 0) > (manager.raft.commit ?? 0) &&
    memberEntry(manager, leader) !== undefined &&
    !lists(leader, manager)
  );
}

/** The little that its peers know about a manager that was never seen running. */
function listedIn(rafts: readonly RaftScreen[], name: string): RaftScreen | undefined {
  for (const { members } of rafts) {
    const raftId = members.find((member) => member.name === name)?.raftId;
    if (raftId === undefined) continue;
    return {
      raftId,
      role: 'follower',
      term: 0,
      votedFor: '',
      leader: '',
      log: [],
      members,
      progress: [],
      votes: [],
    };
  }
  return undefined;
}
