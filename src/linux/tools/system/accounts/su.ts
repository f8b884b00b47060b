/** su: runs a shell or one command as another user. Models util-linux and BusyBox `su.c`. */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { becomeProgram } from '../running.ts';
import type { Context, Tool } from '../../tool.ts';
import { pamEnvironment } from './pam-env.ts';
import { knowsPassword } from './sudo.ts';
import { readAccounts, type User } from './tables.ts';

const PATH = {
  gnu: '/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games',
  busybox: '/bin:/usr/bin',
};
const ROOT_PATH = {
  gnu: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  busybox: '/sbin:/usr/sbin:/bin:/usr/bin',
};

function environmentOf(
  tool: Context,
  user: User,
  shell: string,
  isLogin: boolean,
  keeps: boolean,
): Record<string, string> {
  const env: Record<string, string> = isLogin
    ? { TERM: tool.env['TERM'] ?? 'dumb' }
    : { ...tool.env };
  if (isLogin || !keeps) Object.assign(env, { HOME: user.home, SHELL: shell });
  if (isLogin || (!keeps && user.uid !== 0))
    Object.assign(env, { USER: user.name, LOGNAME: user.name });
  const kind = tool.busybox ? 'busybox' : 'gnu';
  if (isLogin) env['PATH'] = (user.uid === 0 ? ROOT_PATH : PATH)[kind];
  return env;
}

function* goHome(tool: Context, home: string): Sys<void> {
  const moved = yield* sys.attempt(sys.chdir(home));
  if (!(moved instanceof SysError)) return;
  yield* sys.chdir('/');
  const reason = tool.busybox
    ? `can't chdir to home directory '${home}'`
    : `warning: cannot change directory to ${home}: No such file or directory`;
  yield* tool.say(`${tool.name}: ${reason}\n`);
}

function* runSu(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 'mplc:s:' : 'mplc:s:fPg:G:w:',
    long: {
      'preserve-environment': 'p',
      login: 'l',
      command: '=c',
      'session-command': '=c',
      shell: '=s',
      fast: 'f',
      pty: 'P',
      group: '=g',
      'supp-group': '=G',
    },
  });
  const words = [...operands];
  const isLogin = flags.has('l') || words[0] === '-';
  if (words[0] === '-') words.shift();
  const name = words.shift() ?? 'root';
  const accounts = yield* readAccounts();
  const user = accounts.user(name);
  if (!user) {
    if (tool.busybox) return yield* tool.fail(`unknown user ${name}`);
    return yield* tool.fail(
      `user ${name} does not exist or the user entry does not contain all the required fields`,
    );
  }
  const own = yield* sys.getuid();
  const groups = accounts.groups
    .filter((group) => group.members.includes(name))
    .map((group) => group.gid);
  const isFree = own.uid === 0 && (own.realUid ?? 0) === 0;
  if (!isFree && !(yield* knowsPassword(tool, name, 'Password: ', 1))) {
    if (tool.busybox) return yield* tool.fail('incorrect password');
    return yield* tool.fail('Authentication failure');
  }
  const group = values.has('g') ? accounts.group(values.get('g')!) : undefined;
  const gid = group?.gid ?? user.gid;
  const changed = yield* sys.attempt(
    sys.setuid({ uid: user.uid, gid, groups: [gid, ...groups.filter((g) => g !== gid)] }),
  );
  if (changed instanceof SysError)
    return yield* tool.fail('cannot set groups: Operation not permitted');
  const keeps = flags.has('m') || flags.has('p');
  const old = keeps && !isLogin ? tool.env['SHELL'] : undefined;
  const shell = values.get('s') ?? (old || user.shell || '/bin/sh');
  const env = environmentOf(tool, user, shell, isLogin, keeps);
  if (isLogin && !tool.busybox) Object.assign(env, yield* pamEnvironment());
  if (isLogin) yield* goHome(tool, user.home);
  const called = shell.replace(/^.*\//, '');
  const command = values.has('c') ? ['-c', values.get('c')!] : [];
  return yield* becomeProgram(
    tool,
    [shell, ...command, ...words],
    env,
    isLogin ? `-${called}` : called,
  );
}

export const SU_TOOLS: readonly Tool[] = [
  {
    name: 'su',
    usage: "su [-lmp] [-s SH] [-] [USER [FILE ARGS | -c 'CMD' [ARG0 ARGS]]]",
    gnuUsage: '\nUsage:\n su [options] [-] [<user> [<argument>...]]',
    helpOnError: true,
    run: runSu,
  },
];
