/** The managers as the Raft view draws them: grouped by partition, each group with its quorum. */
import { form, formatList, plural, t } from '../../../i18n/index.ts';
import type { RaftMember } from '../../../api/index.ts';
import {
  majorityOf,
  memberEntry,
  type ClusterModel,
  type ManagerFacts,
  type Side,
} from '../../../model/index.ts';

export type Member = ManagerFacts;

export interface Partition extends Pick<Side, 'reachable' | 'total' | 'hasQuorum'> {
  /** The position of the swarm, if there are several. */
  readonly swarm: number;
  readonly members: readonly Member[];
  /** The swarm's running leader with the highest term, in any partition. */
  readonly leader: Member | undefined;
  /** The members whose node was deleted or has left. They are drawn in the swarm's first partition. */
  readonly gone: readonly RaftMember[];
}

export function partitionsOf({
  managers,
  swarms,
}: Pick<ClusterModel, 'managers' | 'swarms'>): readonly Partition[] {
  return swarms.flatMap(({ sides, leader }, swarm) =>
    sides.map((side, at) => ({
      ...side,
      swarm,
      members: managers.filter(({ name }) => side.managers.includes(name)),
      leader: managers.find(({ name, state }) => name === leader && state === 'leader'),
      gone: at === 0 ? goneFrom(managers.filter((each) => each.swarm === swarm)) : [],
    })),
  );
}

function goneFrom(managers: readonly Member[]): RaftMember[] {
  const latest = managers.toSorted((a, b) => (b.raft.commit ?? 0) - (a.raft.commit ?? 0))[0]!;
  const present = managers.map((manager) => memberEntry(latest, manager));
  return latest.raft.members.filter((member) => !present.includes(member));
}

/** The state of the swarm in one line. */
export function summarize(partitions: readonly Partition[]): string {
  const swarms = partitions.at(-1)!.swarm + 1;
  if (swarms > 1) return t`${swarms} separate swarms, each with its own log.`;
  const leaders = partitions.flatMap(({ members }) => members.filter((m) => m.state === 'leader'));
  const quorum = partitions.find(({ hasQuorum }) => hasQuorum);
  const leader = leaders.find(({ standing }) => standing === 'commits');
  if (leaders.length > 1) return describeRivals(leaders.length, leader);
  const { total } = quorum ?? partitions[0]!;
  const majority = majorityOf(total);
  const size = plural(
    total,
    form`${total} manager, majority ${majority}.`,
    form`${total} managers, majority ${majority}.`,
  );
  const summary = (state: string) => `${size} ${state}`;
  if (!quorum) return summary(t`No quorum: tasks keep running, but changes fail.`);
  if (leaders[0]?.standing === 'disk-full')
    return summary(t`A disk is full, so the next change will fail.`);
  if (!leader) {
    const stranded = leaders.find(({ standing }) => standing === 'no-quorum');
    return summary(
      stranded
        ? t`${stranded.name} is cut off: changes wait for an election.`
        : t`No leader: changes wait for an election.`,
    );
  }
  const stuck = quorum.members.filter(
    ({ standing, state }) =>
      standing === 'no-quorum' || (standing === 'no-leader' && state === 'candidate'),
  );
  const nodes = formatList(stuck.map(({ name }) => name));
  if (stuck.length > 0) return summary(t`Changes fail on ${nodes}.`);
  return summary(toleranceOf(quorum));
}

function describeRivals(count: number, leader: Member | undefined): string {
  if (count === 2)
    return leader
      ? t`Two leaders at once, but only ${leader.name} can commit.`
      : t`Two leaders at once, but none can commit.`;
  return leader
    ? t`${count} leaders at once, but only ${leader.name} can commit.`
    : t`${count} leaders at once, but none can commit.`;
}

function toleranceOf({ reachable, total }: Partition): string {
  const spare = reachable - majorityOf(total);
  if (spare === 0)
    return reachable < total
      ? t`One more failure blocks all changes.`
      : t`One failure blocks all changes.`;
  if (reachable < total)
    return plural(
      spare,
      form`Tolerates ${spare} more failure.`,
      form`Tolerates ${spare} more failures.`,
    );
  if (total % 2 === 1)
    return plural(spare, form`Tolerates ${spare} failure.`, form`Tolerates ${spare} failures.`);
  const fewer = total - 1;
  return plural(
    spare,
    form`Tolerates ${spare} failure, the same as ${fewer} managers.`,
    form`Tolerates ${spare} failures, the same as ${fewer} managers.`,
  );
}
