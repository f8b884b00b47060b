/** An estimate of the cluster size that this device can hold. Running out of memory would crash the tab. */
import { formatNumber, t } from '../../../i18n/index.ts';
import { isLarge, MAX_NODES } from '../../../api/index.ts';

const BASE_MB = 200;
/** About twice what Chrome needs for a node with three tasks, which leaves room for updates and failures. */
const NODE_MB = 1;
/** The assumptions for a browser that reports neither its heap limit nor the device's memory. */
const TOUCH_MB = 1024;
const DESKTOP_MB = 2048;

/** All nodes share one worker, whose heap limit is the same as the page's. */
function availableMb(): number {
  const heap = (performance as { memory?: { jsHeapSizeLimit: number } }).memory?.jsHeapSizeLimit;
  const { deviceMemory = Infinity } = navigator as { deviceMemory?: number };
  const assumed = matchMedia('(pointer: coarse)').matches ? TOUCH_MB : DESKTOP_MB;
  return Math.min(heap === undefined ? assumed : heap / 2 ** 20, (deviceMemory * 1024) / 2);
}

const formatGb = (mb: number) => `${formatNumber(mb / 1024, 1)} GB`;
const neededMb = (nodes: number) => BASE_MB + nodes * NODE_MB;
export const memoryFor = (nodes: number): string => formatGb(neededMb(nodes));

/** The reason why a cluster of this size can't start, or undefined if it can. */
export function refusalOf(nodes: number): string | undefined {
  if (nodes > MAX_NODES) return t`A cluster can have at most ${formatNumber(MAX_NODES)} nodes.`;
  if (!isLarge(nodes) || neededMb(nodes) <= availableMb()) return undefined;
  const needed = memoryFor(nodes);
  const available = formatGb(availableMb());
  return t`${formatNumber(nodes)} nodes need about ${needed} of memory, but this tab can use only about ${available}.`;
}
