/**
 * Disk quotas for clusters. The host's free space, minus a reserve and a portion for powered-off clusters, is
 * divided among the allowed clusters, so a full cluster affects only its owner.
 */
import { statfsSync } from 'node:fs';
import { LAB_MACHINES } from '../host-limits.ts';

export interface DiskSpace {
  readonly freeBytes: number;
  readonly sizeBytes: number;
}

export interface DiskShare {
  /** The number of clusters that fit on the host's disk. */
  readonly clusters: number;
  /** The quota per cluster. */
  readonly bytes: number;
  /** The amount of the host's disk space that must stay free. */
  readonly floorBytes: number;
}

const GIB = 2 ** 30;
/** The minimum that a cluster needs to hold the labs' images. */
const LEAST_BYTES = GIB;
const FLOOR_PART = 0.05;
/**
 * The fraction of disk space set aside for clusters that are powered off but kept. For example, the morning
 * class's clusters stay on disk while the afternoon class runs the maximum number of clusters.
 */
const KEPT_PART = 0.25;
const FLOOR_MOST_BYTES = 10 * GIB;
/** The fraction of a cluster's quota that is reserved for pushed images. */
export const HUB_PART = 0.25;
/** Room for an image such as node:22, which takes 1.1 GB, and a build on it. */
const ROOMY_NODE_BYTES = 2 * GIB;
/** What a new node's filesystem and its own files take. */
const NEW_NODE_BYTES = 0.1 * GIB;

export function diskSpaceAt(folder: string): DiskSpace {
  const { bavail, bsize, blocks } = statfsSync(folder);
  return { freeBytes: bavail * bsize, sizeBytes: blocks * bsize };
}

/**
 * Divides the disk space, allowing fewer clusters than requested if each would get too little. Throws if
 * there is no space for even one.
 */
export function shareDisk(
  { freeBytes, sizeBytes }: DiskSpace,
  asked: number,
  cacheBytes = 0,
): DiskShare {
  const floorBytes = Math.min(FLOOR_MOST_BYTES, Math.max(GIB / 2, sizeBytes * FLOOR_PART));
  const spare = Math.max(0, freeBytes - floorBytes - cacheBytes) * (1 - KEPT_PART);
  const clusters = Math.min(asked, Math.floor(spare / LEAST_BYTES));
  if (clusters === 0) {
    const cache =
      cacheBytes > 0 ? `${inGigabytes(cacheBytes)} for the image cache (--cache), ` : '';
    throw new Error(
      `Not enough disk space: ${inGigabytes(freeBytes)} is free, ${inGigabytes(floorBytes)} is reserved for the host, ` +
        `${cache}and a cluster needs ${inGigabytes(LEAST_BYTES)}. Free up space, or set --state to a folder on another disk.`,
    );
  }
  return { clusters, bytes: Math.floor(spare / clusters), floorBytes };
}

export function inGigabytes(bytes: number): string {
  return `${(bytes / GIB).toFixed(1)} GB`;
}

/** The free space on each of a cluster's new nodes. `diskBytes` is the size of a node's disk. */
function freePerNode(clusterBytes: number, diskBytes: number, nodes: number): string {
  const share = Math.min(diskBytes, (clusterBytes * (1 - HUB_PART)) / nodes);
  return inGigabytes(Math.max(0, share - NEW_NODE_BYTES));
}

/** A cluster's quota, and how it is split. */
export function describeQuota(clusterBytes: number, diskBytes: number): string {
  const free = (nodes: number) => freePerNode(clusterBytes, diskBytes, nodes);
  return (
    `Each cluster gets ${inGigabytes(clusterBytes)} of disk space. That leaves ${free(LAB_MACHINES)} free per node ` +
    `with ${LAB_MACHINES} nodes (${free(1)} with one), and ${inGigabytes(clusterBytes * HUB_PART)} for pushed images.`
  );
}

/** Warnings about nodes that are too small for ordinary images. */
export function adviceOnDisk(diskBytes: number, clusterBytes = Infinity): string[] {
  const wanted = (ROOMY_NODE_BYTES * LAB_MACHINES) / (1 - HUB_PART);
  const free = freePerNode(clusterBytes, diskBytes, LAB_MACHINES);
  const quota =
    `With ${LAB_MACHINES} nodes, each has ${free} free, which is too little for ordinary images. ` +
    `Allow ${inGigabytes(wanted)} per cluster: add disk space, or lower --sessions or --cache.`;
  const ceiling = `A node's disk of ${inGigabytes(diskBytes)} is too small for ordinary images. Raise --disk to 4g.`;
  return [
    ...(clusterBytes < wanted ? [quota] : []),
    ...(diskBytes < ROOMY_NODE_BYTES ? [ceiling] : []),
  ];
}

/**
 * The quota of each node in a cluster: its current usage plus an equal share of what is left. The total never
 * exceeds `bytes`, however many nodes are added.
 */
export function allotments(bytes: number, used: readonly number[]): readonly number[] {
  const left = bytes - used.reduce((sum, each) => sum + each, 0);
  return used.map((own) => own + Math.max(0, Math.floor(left / used.length)));
}
