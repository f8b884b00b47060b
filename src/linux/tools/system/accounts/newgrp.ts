/** newgrp and sg: run a shell or one command with another primary group. No group has a password. */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import type { Context, Tool } from '../../tool.ts';
import { becomeProgram } from '../running.ts';
import { readSecret } from './busybox.ts';
import { readAccounts } from './tables.ts';

function* runNewgrp(tool: Context): Sys<number> {
  const isSg = tool.name === 'sg';
  const isLogin = /^-l?$/.test(tool.args[0] ?? '');
  const [name, ...words] = tool.args.slice(isLogin ? 1 : 0);
  if (name?.startsWith('-') ?? isSg) {
    yield* tool.say(`Usage: ${isSg ? 'sg group [[-c] command]' : 'newgrp [-] [group]'}\n`);
    return 1;
  }
  const own = yield* sys.getuid();
  const uid = own.realUid ?? own.uid;
  const accounts = yield* readAccounts();
  const user = accounts.users.find((each) => each.uid === uid);
  if (!user) return yield* tool.fail('Cannot determine your user name.');
  const group = accounts.groups.find((each) => each.name === name);
  if (name !== undefined && !group) return yield* tool.fail(`group '${name}' does not exist`);
  const gid = group?.gid ?? user.gid;
  if (uid !== 0 && gid !== user.gid && !group?.members.includes(user.name)) {
    yield* readSecret(tool, 'Password: ');
    yield* tool.say('Invalid password.\n');
    return 1;
  }
  const groups = [...new Set([gid, ...own.groups])];
  if ((yield* sys.attempt(sys.setuid({ uid, gid, groups }))) instanceof SysError) {
    yield* tool.say('setgid: Operation not permitted\n');
    return 1;
  }
  const command = isSg ? words[words[0] === '-c' ? 1 : 0] : undefined;
  if (command !== undefined)
    return yield* becomeProgram(tool, ['/bin/sh', '-c', command], tool.env, 'sh');
  const shell = (!isLogin && tool.env['SHELL']) || user.shell || '/bin/sh';
  const called = shell.replace(/^.*\//, '');
  if (!isLogin) return yield* becomeProgram(tool, [shell], tool.env, called);
  yield* sys.attempt(sys.chdir(user.home));
  const kept = Object.entries(tool.env).filter(([key]) => /^(HOME|PATH|SHELL|TERM|TZ)$/.test(key));
  return yield* becomeProgram(tool, [shell], Object.fromEntries(kept), `-${called}`);
}

export const NEWGRP_TOOLS: readonly Tool[] = [
  { name: 'newgrp', only: 'gnu', run: runNewgrp },
  { name: 'sg', only: 'gnu', run: runNewgrp },
];
