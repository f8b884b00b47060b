/** The heading and the note of a partition's side or a separate swarm: what it can do, and what it believes. */
import { islandGroups, type IslandModel } from '../swarm/islands.ts';
import { countOf } from '../words/terms.ts';
import { form, formatList, plural, t } from '../../../i18n/index.ts';
import { groupBy, quorumOf, type ClusterModel } from '../../../model/index.ts';

export interface Island extends IslandModel {
  readonly kind: 'quorum' | 'no-quorum' | 'no-manager' | 'plain';
  /** Each list has the same statement in ever shorter forms. */
  readonly headings: readonly string[];
  readonly notes: readonly string[];
  /** A running manager that has lost its quorum. */
  readonly stranded?: string | undefined;
}

export const islandsOf = (model: ClusterModel): Island[] =>
  islandGroups(model).map((island) => ({ ...island, ...wordsOf(island, model) }));

/** The sides of a partition as a store on every node counts them. */
export const storeIslandsOf = (model: ClusterModel): Island[] =>
  islandGroups(model).map((island) => {
    const total = model.nodes.length;
    const count = model.nodes.filter(
      ({ name, power }) => power === 'on' && island.members.includes(name),
    ).length;
    const headings =
      2 * count > total
        ? [t`${count} of ${total} nodes: a majority`, t`Majority`]
        : [t`${count} of ${total} nodes: a minority`, t`Minority`];
    return { ...island, kind: 'plain', headings, notes: [] };
  });

type Words = Omit<Island, keyof IslandModel>;

function wordsOf({ members, swarm }: IslandModel, model: ClusterModel): Words {
  const own = describe(members, model);
  const isWhole = model.network.partitions.length === 1;
  if (swarm === 0)
    return isWhole ? { kind: 'plain', headings: [t`Not in a swarm`, t`No swarm`], notes: [] } : own;
  const name = t`Swarm ${swarm}`;
  const headings = [...own.headings.map((heading) => `${name} · ${heading}`), name];
  if (!isWhole) return { ...own, headings };
  const notes =
    own.kind === 'quorum'
      ? [t`Separate swarms share no services, networks or managers.`, t`A separate swarm.`]
      : [t`This swarm accepts no changes.`];
  return { ...own, headings, notes };
}

function describe(members: readonly string[], model: ClusterModel): Words {
  const nodes = model.detailed.filter(({ name }) => members.includes(name));
  const managers = model.managers.filter(({ name }) => members.includes(name));
  const side = groupBy(managers, ({ swarm }) => swarm).size === 1 ? quorumOf(managers) : undefined;
  const hasTasks = nodes.some(
    ({ tasks, power }) => power === 'on' && tasks.some(({ actual }) => actual === 'running'),
  );
  const stuck = hasTasks
    ? [
        t`Tasks keep running, but this side accepts no changes.`,
        t`Tasks keep running.`,
        t`Tasks still run.`,
      ]
    : [t`This side accepts no changes.`];
  if (managers.length === 0 && nodes.some(({ role }) => role === 'worker'))
    return { kind: 'no-manager', headings: [t`No manager`], notes: stuck };
  if (!side || managers.every(({ standing }) => standing === 'unknown')) {
    const notes = [t`No packet enters or leaves this group.`];
    return { kind: 'plain', headings: [countOf(members.length, 'node')], notes };
  }
  const { reachable, total, hasQuorum, leader } = side;
  const share = plural(
    total,
    form`${reachable} of ${total} manager`,
    form`${reachable} of ${total} managers`,
  );
  if (!hasQuorum)
    return {
      kind: 'no-quorum',
      headings: [t`${share}: no quorum`, t`${reachable} of ${total}: no quorum`, t`No quorum`],
      notes: stuck,
      stranded: managers.find(({ standing }) => standing === 'no-quorum')?.name,
    };
  const headings = [t`${share}: quorum`, t`${reachable} of ${total}: quorum`, t`Quorum`];
  if (leader === undefined)
    return {
      kind: 'quorum',
      headings: [
        t`${share}: quorum, but no leader`,
        t`${reachable} of ${total}: no leader`,
        t`No leader`,
      ],
      notes: [
        t`This side accepts changes once it has elected a leader.`,
        t`This side needs an election.`,
      ],
    };
  const down = model.detailed.filter(({ swarm, isDown }) => isDown && swarm === managers[0]!.swarm);
  return { kind: 'quorum', headings, notes: beliefs(down.map(({ name }) => name)) };
}

function beliefs(down: readonly string[]): string[] {
  if (down.length === 0)
    return [
      t`This side accepts changes, and hasn't marked any node Down.`,
      t`This side accepts changes.`,
    ];
  if (down.length === 1)
    return [t`This side believes that ${down[0]} is down.`, t`This side accepts changes.`];
  return [
    t`This side believes that ${formatList(down)} are down.`,
    t`This side believes that ${down.length} nodes are down.`,
    t`This side accepts changes.`,
  ];
}
