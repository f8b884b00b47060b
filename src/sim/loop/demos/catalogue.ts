/** The catalog of ready-made failure demos, each with a note on what to watch. `chaos demo NAME` plays them. */
import type { Demonstration } from './demonstration';
import { ELECTIONS } from './elections';
import { QUORUMS } from './quorums';
import { WORKLOADS } from './workloads';

export const DEMO_GROUPS: readonly (readonly [string, readonly Demonstration[]])[] = [
  ['Leaders and logs', ELECTIONS],
  ['Quorum, disks and networks', QUORUMS],
  ['Services', WORKLOADS],
];

export const DEMONSTRATIONS: readonly Demonstration[] = DEMO_GROUPS.flatMap(([, demos]) => demos);
