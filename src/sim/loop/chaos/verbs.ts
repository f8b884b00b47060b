/** The table of chaos verbs. */
import { electionTimeout, fanout, registry, startTime } from './cluster-verbs.ts';
import { hang, kill, oom } from './container-verbs.ts';
import {
  bandwidth,
  cut,
  delay,
  drop,
  duplicate,
  heal,
  loss,
  partition,
  reorder,
} from './link-verbs.ts';
import { campaign, expireSuspicion, heartbeat, probe } from './moves.ts';
import {
  crash,
  diskFull,
  freeze,
  powerCut,
  restart,
  skew,
  slowDisk,
  start,
  stop,
  thaw,
} from './node-verbs.ts';
import { app, placeholder } from './placeholder.ts';
import { block, mtu, unblock } from './ports.ts';
import type { Verb } from './verb.ts';

const VERBS = [
  [crash, restart, stop, start, freeze, thaw, powerCut],
  [cut, heal, partition, delay, loss, duplicate, reorder, bandwidth, drop, block, unblock, mtu],
  [slowDisk, diskFull, skew],
  [kill, oom, hang, startTime],
  [campaign, heartbeat, probe, expireSuspicion, electionTimeout, fanout],
  [registry, placeholder, app],
].flat();

/** The verbs that make changes, by name, in the order in which the help text shows them. */
export const CHAOS_VERBS: ReadonlyMap<string, Verb> = new Map(
  VERBS.map((verb) => [verb.usage.split(' ')[0]!, verb]),
);
