/** The groups of nodes that are drawn apart: the sides of a partition, and separate swarms. */
import { groupBy, type ClusterModel } from '../../../model/index.ts';
import { swarmNumber } from '../words/node-words.ts';

export interface IslandModel {
  readonly members: readonly string[];
  /** The index of its side of the partition. Separate swarms can be on one side. */
  readonly side: number;
  /** Which of several swarms it is, from 1; 0 if there is only one, or if its nodes are in none. */
  readonly swarm: number;
}

export function islandGroups(model: ClusterModel): IslandModel[] {
  const swarms = new Map(model.detailed.map((node) => [node.name, swarmNumber(model, node)]));
  return model.network.partitions.flatMap((names, side) =>
    [...groupBy(names, (name) => swarms.get(name) ?? 0)].map(([swarm, members]) => ({
      members,
      side,
      swarm,
    })),
  );
}
