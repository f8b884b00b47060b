/**
 * What one backend leaves to the next. Beside its disks each cluster has a file that tells what it is made of,
 * written whenever that changes: so it is found again after a restart, a crash or a power cut. Its processes may
 * still run by then. They count only if they are the very same, not others that got their numbers.
 */
import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  readdirSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { SiteRecord } from './driver';
import type { ClusterRecord } from './cluster';

export interface ProcessMark {
  readonly pid: number;
  /** The kernel's start, and the process' own within it. */
  readonly since: string;
}

/** Changes with what stands in a record: what another release has left is not gone on with. */
export const FORMAT = 1;

export interface SessionRecord {
  readonly format: typeof FORMAT;
  readonly member: string;
  /** The cluster's, in its class. */
  readonly number: number;
  readonly beganAt: number;
  /** When it was switched off; none while it runs. */
  readonly endedAt?: number;
  readonly room: ClusterRecord;
}

const FILE = 'cluster.json';

export function markOf(pid: number): ProcessMark {
  return { pid, since: sinceOf(pid) };
}

export function isAlive({ pid, since }: ProcessMark): boolean {
  return since !== '' && sinceOf(pid) === since;
}

function sinceOf(pid: number): string {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    // The second field is the program's name, which may hold anything.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
    return fields[0] === 'Z' ? '' : `${boot} ${fields[19]}`;
  } catch {
    return '';
  }
}

/** Whether it runs on this host and can be gone on with as it is. */
export function isRunning({ endedAt, room: { site } }: SessionRecord): boolean {
  return endedAt === undefined && standsHere(site);
}

export function standsHere(site: SiteRecord): boolean {
  return site.driver === undefined && isAlive(site.lan) && isAlive(site.users);
}

/** Replaces a file as a whole: a full disk, a crash or a power cut leaves the one before. */
export function writeWhole(path: string, data: string | Uint8Array): void {
  const file = openSync(`${path}.new`, 'w', 0o600);
  try {
    writeFileSync(file, data);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  renameSync(`${path}.new`, path);
}

export function writeRecord(folder: string, record: string): void {
  writeWhole(join(folder, FILE), record);
}

/** All clusters that can be gone on with. */
export function readRecords(sessions: string): SessionRecord[] {
  return foldersIn(sessions).flatMap((name) => {
    try {
      const record = JSON.parse(readFileSync(join(sessions, name, FILE), 'utf8')) as SessionRecord;
      return record.format === FORMAT && record.member === name ? [record] : [];
    } catch {
      // It had not begun yet, or belongs to another release.
      return [];
    }
  });
}

export function foldersIn(path: string): string[] {
  try {
    return readdirSync(path);
  } catch {
    return [];
  }
}
