/**
 * How much of the host's disk each cluster may fill. What is free, less a floor and a part for those that are
 * switched off, is shared among the clusters allowed: so a full one harms nobody but its owner.
 */
import { statfsSync } from 'node:fs';

export interface DiskSpace {
  readonly freeBytes: number;
  readonly sizeBytes: number;
}

export interface DiskShare {
  /** How many clusters there is room for. */
  readonly clusters: number;
  /** For each of them. */
  readonly bytes: number;
  /** Stays free. */
  readonly floorBytes: number;
}

const GIB = 2 ** 30;
/** With less, a cluster cannot hold the images of the labs. */
const LEAST_BYTES = GIB;
const FLOOR_PART = 0.05;
/** For clusters that are switched off and kept: those of the morning, while the afternoon's class is full. */
const KEPT_PART = 0.25;
const FLOOR_MOST_BYTES = 10 * GIB;

export function diskSpaceAt(folder: string): DiskSpace {
  const { bavail, bsize, blocks } = statfsSync(folder);
  return { freeBytes: bavail * bsize, sizeBytes: blocks * bsize };
}

/** Fewer clusters than asked for where they would get too little; throws where there is no room for one. */
export function shareDisk({ freeBytes, sizeBytes }: DiskSpace, asked: number): DiskShare {
  const floorBytes = Math.min(FLOOR_MOST_BYTES, Math.max(GIB / 2, sizeBytes * FLOOR_PART));
  const spare = Math.max(0, freeBytes - floorBytes) * (1 - KEPT_PART);
  const clusters = Math.min(asked, Math.floor(spare / LEAST_BYTES));
  if (clusters === 0) {
    throw new Error(
      `Its disk has ${inGigabytes(freeBytes)} free, of which ${inGigabytes(floorBytes)} stay free: ` +
        `a cluster needs ${inGigabytes(LEAST_BYTES)}. Make room, or name a folder on another disk with --state.`,
    );
  }
  return { clusters, bytes: Math.floor(spare / clusters), floorBytes };
}

export function inGigabytes(bytes: number): string {
  return `${(bytes / GIB).toFixed(1)} GB`;
}

/**
 * What each machine of a cluster may hold: what it has, and an equal part of what is left. All together never
 * get more than `bytes`, however often machines are added.
 */
export function allotments(bytes: number, used: readonly number[]): readonly number[] {
  const left = bytes - used.reduce((sum, each) => sum + each, 0);
  return used.map((own) => own + Math.max(0, Math.floor(left / used.length)));
}
