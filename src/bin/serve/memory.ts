/** Memory for a large served cluster, which can exceed Node's default heap limit. */
import { totalmem } from 'node:os';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';

const MEGABYTE = 1024 * 1024;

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

/** Raises the heap limit if the cluster needs more, and returns true if so. Only new threads get the new limit. */
export function raiseHeapLimit(nodes: number): boolean {
  const needed = megabytesFor(nodes);
  if (needed <= getHeapStatistics().heap_size_limit / MEGABYTE) return false;
  setFlagsFromString(`--max-old-space-size=${needed}`);
  return true;
}
