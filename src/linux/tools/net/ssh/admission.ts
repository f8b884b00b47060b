/**
 * Authentication in the ssh server (OpenSSH `auth.c`, `auth-passwd.c`, `auth2-pubkey.c`).
 *
 * Known differences: a client that presents a public key is assumed to hold the private key, and only the
 * sshd_config settings handled here take effect.
 */
import { sha512Crypt } from '../../system/accounts/crypt.ts';
import type { SshRequest } from './frames.ts';

export const SSHD_CONFIG = '/etc/ssh/sshd_config';
/** Maximum authentication attempts per connection: the default of sshd's MaxAuthTries. */
export const TRIES_MAX = 6;

export interface Account {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  readonly home: string;
  readonly shell: string;
}

const rowsOf = (text: string) => text.split('\n').map((line) => line.split(':'));

export function accountOf(name: string, passwd: string, group: string): Account | undefined {
  const row = rowsOf(passwd).find((own) => own.length > 6 && own[0] === name);
  if (!row) return undefined;
  const [, , uid, gid, , home = '/', shell = ''] = row;
  const member = rowsOf(group).filter((own) => own[3]?.split(',').includes(name));
  const groups = [...new Set([gid, ...member.map((own) => own[2])].map(Number))];
  groups.sort((a, b) => a - b);
  return { name, uid: Number(uid), gid: Number(gid), groups, home, shell: shell || '/bin/sh' };
}

/** Returns an option's value from the first line that sets it. */
export function settingOf(config: string, name: string): string | undefined {
  const lines = config.split('\n').map((line) => line.trim().split(/[\s=]+/));
  return lines.find(([key]) => key!.toLowerCase() === name.toLowerCase())?.[1];
}

/** The enabled authentication methods, as listed in a rejection message. */
export const methodsOf = (config: string): string[] => [
  ...(settingOf(config, 'PubkeyAuthentication') === 'no' ? [] : ['publickey']),
  ...(settingOf(config, 'PasswordAuthentication') === 'no' ? [] : ['password']),
];

export interface Papers {
  readonly config: string;
  readonly shadow: string;
  readonly authorizedKeys: string;
}

export function isAdmitted(request: SshRequest, account: Account, papers: Papers): boolean {
  const methods = methodsOf(papers.config);
  const forRoot = account.uid === 0 ? settingOf(papers.config, 'PermitRootLogin') : 'yes';
  if (forRoot === 'no') return false;
  const { password, keys = [] } = request;
  if (password === undefined) {
    const allowed = papers.authorizedKeys.replace(/^\s*#.*/gm, '').split(/\s+/);
    return methods.includes('publickey') && keys.some((key) => key !== '' && allowed.includes(key));
  }
  const hash = rowsOf(papers.shadow).find(([name]) => name === account.name)?.[1] ?? '';
  if (!methods.includes('password') || forRoot !== 'yes' || !hash.startsWith('$6$')) return false;
  return sha512Crypt(password, hash.split('$')[2] ?? '') === hash;
}
