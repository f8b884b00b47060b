/**
 * Handover from one backend process to the next. Each cluster is described in a file next to its disks. The
 * file is rewritten on every change, so the cluster can be found again after a restart, a crash or a power
 * failure. The cluster's processes may still be running by then, and are told apart from unrelated processes
 * that have reused their PIDs.
 */
import { accessSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { PRIVATE, replaceFileSync } from '../../host/node/write-file.ts';
import type { SiteRecord } from './driver.ts';
import type { ClusterRecord } from './cluster.ts';

export interface ProcessMark {
  readonly pid: number;
  /**
   * The kernel's boot ID and the process's start time, which distinguish the process from a later one with
   * the same PID.
   */
  readonly since: string;
}

/** Record format version. Records of other versions are not resumed. */
export const FORMAT = 1;

export interface SessionRecord {
  readonly format: typeof FORMAT;
  readonly member: string;
  /** The cluster's serial number, which distinguishes it from the other clusters on this backend. */
  readonly number: number;
  readonly beganAt: number;
  /** When the cluster was powered off; absent while it is running. */
  readonly endedAt?: number;
  /** When the cluster was last used; absent unless a backend powered it off or left it. */
  readonly usedAt?: number;
  /** Whether the cluster is a teacher's, which gets the web even before its page reconnects. */
  readonly isTeachers?: boolean;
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
    // Skip past the second field of /proc/PID/stat, the program's name in parentheses, which may contain
    // spaces.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
    return fields[0] === 'Z' ? '' : `${boot} ${fields[19]}`;
  } catch {
    return '';
  }
}

/** Whether the cluster is running on this host and can be resumed as is. */
export function isRunning({ endedAt, room: { site } }: SessionRecord): boolean {
  return endedAt === undefined && isRunningLocally(site);
}

export function isRunningLocally(site: SiteRecord): boolean {
  return site.driver === undefined && isAlive(site.lan) && isAlive(site.users);
}

export function writeRecord(folder: string, record: string): void {
  // A late record must not bring a deleted cluster's folder back.
  accessSync(folder);
  replaceFileSync(join(folder, FILE), record, PRIVATE);
}

/** Reads the records of all clusters that can be resumed. */
export function readRecords(sessions: string): SessionRecord[] {
  return foldersIn(sessions).flatMap((name) => {
    try {
      const record = JSON.parse(readFileSync(join(sessions, name, FILE), 'utf8')) as SessionRecord;
      return record.format === FORMAT && record.member === name ? [record] : [];
    } catch {
      // The session has no readable record: its cluster never started, or was created by another Drydock
      // release.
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
