/**
 * The user namespace of a cluster's nodes. Their root maps to an unprivileged host user, a different one for
 * each cluster. A process that escapes a node finds only files that it doesn't own, no devices, and no
 * privileges in the host's kernel. Per-user kernel limits aren't shared with other clusters either.
 */
import { spawn } from 'node:child_process';
import { readlinkSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { DETACHED } from './command.ts';
import type { ControlGroups } from './control-groups.ts';

/** Host UIDs from this value up belong to nodes. No distribution assigns them. */
export const NODE_ROOT = 1_900_000_000;
/** A cluster has UIDs 0 to 65535. */
const NODE_USERS = 65_536;
const TRIES = 500;

/**
 * Picks a host UID that isn't in `taken` for a cluster's root user. NODE_ROOT itself is skipped, because it
 * is used to build the template disk (seed.ts).
 */
export function freeRoot(taken: ReadonlySet<number>): number {
  let root = NODE_ROOT + NODE_USERS;
  while (taken.has(root)) root += NODE_USERS;
  return root;
}

export class UserNamespace {
  readonly pid: number;
  readonly root: number;

  /** `pid` is a process in the namespace, and `root` is the host UID of its root. */
  constructor(pid: number, root: number) {
    this.pid = pid;
    this.root = root;
  }

  static async create(groups: ControlGroups, group: string, root: number): Promise<UserNamespace> {
    groups.make(group);
    const command = groups.within(group, ['unshare', '--user', 'sleep', 'infinity']);
    const holder = spawn(command[0]!, command.slice(1), {
      stdio: 'ignore',
      ...DETACHED,
    });
    const host = readlinkSync('/proc/self/ns/user');
    for (let tries = 0; tries < TRIES; tries++) {
      if (holder.exitCode !== null) break;
      const own = readlinkSync(`/proc/${holder.pid!}/ns/user`);
      if (own !== host) {
        const map = `0 ${root} ${NODE_USERS}`;
        writeFileSync(`/proc/${holder.pid!}/uid_map`, map);
        writeFileSync(`/proc/${holder.pid!}/gid_map`, map);
        return new UserNamespace(holder.pid!, root);
      }
      await setTimeout(2);
    }
    throw new Error('could not create a user namespace (check /proc/sys/user/max_user_namespaces)');
  }
}
