/** Memory for a large served cluster, which can exceed Node's default heap limit. */
import { totalmem } from 'node:os';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { enlargeYoungHeap, limitHeapGrowth } from '../v8-tuning.ts';

const MEGABYTE = 1024 * 1024;
/** From this size on, the nodes' pending timers and messages outlive two collections of the default young heap. */
const MANY_NODES = 500;
const YOUNG_MEGABYTES = 48;
/** A full collection takes seconds in a cluster of many nodes, so it waits longer there. */
const GROWTH_PERCENT = { few: 35, many: 75 };

/** The heap that a cluster needs with three tasks per node, including room for the garbage collector. */
const megabytesFor = (nodes: number) => Math.ceil(200 + 1.3 * nodes);

/** Throws if this computer can't hold a cluster of this size. */
export function checkMemory(nodes: number, available = totalmem() / MEGABYTE): void {
  const needed = megabytesFor(nodes);
  if (needed > available)
    throw new Error(
      `${nodes} nodes need about ${needed} MB of memory, but this computer has ${Math.round(available)} MB`,
    );
}

/**
 * Sizes the heap. Returns true if the cluster must run in a worker, because the sizes apply only to new threads.
 */
export function prepareHeap(nodes: number): boolean {
  const isMany = nodes >= MANY_NODES;
  limitHeapGrowth(isMany ? GROWTH_PERCENT.many : GROWTH_PERCENT.few);
  if (isMany) enlargeYoungHeap(YOUNG_MEGABYTES);
  const needed = megabytesFor(nodes);
  const isTooSmall = needed > getHeapStatistics().heap_size_limit / MEGABYTE;
  if (isTooSmall) setFlagsFromString(`--max-old-space-size=${needed}`);
  return isMany || isTooSmall;
}
