/**
 * Linux capabilities, the units of root's privileges (`include/uapi/linux/capability.h`). Only a process's
 * bounding set is stored: root has every capability in that set, and other users have none. File capabilities
 * are not modeled.
 */
import type { Credentials } from './process.ts';
import { SysError, type Identity } from './syscalls.ts';

/** Capability names, indexed by bit number. */
export const CAPABILITIES = Object.freeze([
  'CHOWN',
  'DAC_OVERRIDE',
  'DAC_READ_SEARCH',
  'FOWNER',
  'FSETID',
  'KILL',
  'SETGID',
  'SETUID',
  'SETPCAP',
  'LINUX_IMMUTABLE',
  'NET_BIND_SERVICE',
  'NET_BROADCAST',
  'NET_ADMIN',
  'NET_RAW',
  'IPC_LOCK',
  'IPC_OWNER',
  'SYS_MODULE',
  'SYS_RAWIO',
  'SYS_CHROOT',
  'SYS_PTRACE',
  'SYS_PACCT',
  'SYS_ADMIN',
  'SYS_BOOT',
  'SYS_NICE',
  'SYS_RESOURCE',
  'SYS_TIME',
  'SYS_TTY_CONFIG',
  'MKNOD',
  'LEASE',
  'AUDIT_WRITE',
  'AUDIT_CONTROL',
  'SETFCAP',
  'MAC_OVERRIDE',
  'MAC_ADMIN',
  'SYSLOG',
  'WAKE_ALARM',
  'BLOCK_SUSPEND',
  'AUDIT_READ',
  'PERFMON',
  'BPF',
  'CHECKPOINT_RESTORE',
] as const);

export type Capability = (typeof CAPABILITIES)[number];

export function capable(who: Credentials, capability: Capability): boolean {
  return who.uid === 0 && (who.capabilities?.includes(capability) ?? true);
}

export function requireCapability(who: Credentials, capability: Capability): void {
  if (!capable(who, capability)) throw new SysError('EPERM');
}

/** Formats a set as in /proc/PID/status: 16 hex digits. */
export function capabilityMask(set: readonly Capability[]): string {
  let mask = 0;
  for (const capability of set) mask += 2 ** CAPABILITIES.indexOf(capability);
  return mask.toString(16).padStart(16, '0');
}

/** The credentials after setgroups, setgid and setuid. */
export function withIdentity(
  who: Credentials,
  { uid, gid, groups, savedUid }: Identity,
): Credentials {
  const { realUid: _left, ...credentials } = who;
  if (uid !== credentials.savedUid) {
    if (uid !== credentials.uid || gid !== credentials.gid)
      requireCapability(credentials, 'SETGID');
    if (uid !== credentials.uid || (savedUid ?? uid) !== uid)
      requireCapability(credentials, 'SETUID');
  }
  return Object.freeze({ ...credentials, uid, gid, groups, savedUid });
}
