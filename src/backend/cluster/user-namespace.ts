/**
 * The user namespace that the nodes of a cluster live in. Their root is a nobody of the host, and another one
 * for each cluster: whatever leaves a node finds files that are not its own, no devices, and no power over the
 * host's kernel; and what the kernel allows each user is not shared with other clusters.
 */
import { spawn } from 'node:child_process';
import { readlinkSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { DETACHED } from './command';
import type { ControlGroups } from './control-groups';

/** Users of the host from here on are those of nodes; no distribution gives them to anybody. */
export const NODE_ROOT = 1_900_000_000;
/** A cluster has users 0 to 65535. */
const NODE_USERS = 65_536;
const TRIES = 500;

/** Root of a cluster's nodes, by the host's number, if these are taken. The first is whoever makes the seed. */
export function freeRoot(taken: ReadonlySet<number>): number {
  let root = NODE_ROOT + NODE_USERS;
  while (taken.has(root)) root += NODE_USERS;
  return root;
}

export class UserNamespace {
  /** `pid` is a process that lives in it, `root` the host's number of its root. */
  constructor(
    readonly pid: number,
    readonly root: number,
  ) {}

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
    throw new Error('the kernel gives no user namespaces (see /proc/sys/user/max_user_namespaces)');
  }
}
