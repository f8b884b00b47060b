/**
 * sudo: runs one command as another user. Models sudo 1.9.13, honoring only the /etc/sudoers rules that say who
 * may run everything and whether a password is required. The sudo executable works only if it is set-uid root,
 * which is how its package installs it.
 */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { becomeProgram } from '../running.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { readSecret } from './busybox.ts';
import { sha512Crypt } from './crypt.ts';
import { readAccounts, type Accounts, type User } from './tables.ts';

const USAGE = `usage: sudo -h | -K | -k | -V
usage: sudo -v [-ABkNnS] [-g group] [-h host] [-p prompt] [-u user]
usage: sudo -l [-ABkNnS] [-g group] [-h host] [-p prompt] [-U user] [-u user]
            [command [arg ...]]
usage: sudo [-ABbEHkNnPS] [-r role] [-t type] [-C num] [-D directory] [-g group]
            [-h host] [-p prompt] [-R directory] [-T timeout] [-u user]
            [VAR=value] [-i | -s] [command [arg ...]]
usage: sudo -e [-ABkNnS] [-r role] [-t type] [-C num] [-D directory] [-g group]
            [-h host] [-p prompt] [-R directory] [-T timeout] [-u user] file ...
`;
const SECURE_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Reads the lines of /etc/sudoers and of the files in its drop-in directory. */
function* rules(): Sys<string[]> {
  const main = yield* sys.attempt(sys.readText('/etc/sudoers'));
  const texts = [
    main instanceof SysError ? 'root ALL=(ALL:ALL) ALL\n%sudo ALL=(ALL:ALL) ALL' : main,
  ];
  const more = yield* sys.attempt(sys.readdir('/etc/sudoers.d'));
  for (const { name } of more instanceof SysError ? [] : more) {
    const text = yield* sys.attempt(sys.readText(`/etc/sudoers.d/${name}`));
    if (!(text instanceof SysError) && !/[.~]/.test(name)) texts.push(text);
  }
  return texts.join('\n').split('\n');
}

/** Whether a user may use sudo, and whether a password is required. The last matching rule wins. */
function* rightOf(accounts: Accounts, user: User): Sys<'no' | 'password' | 'free'> {
  const groups = accounts.groups
    .filter(({ members, gid }) => members.includes(user.name) || gid === user.gid)
    .map(({ name }) => `%${name}`);
  const names = new Set([user.name, 'ALL', ...groups]);
  let right: 'no' | 'password' | 'free' = user.uid === 0 ? 'free' : 'no';
  for (const line of yield* rules()) {
    const [, who = '', tags] =
      /^(\S+)\s+\S+\s*=\s*(?:\(.*?\)\s*)?((?:\w+:\s*)*)/.exec(line.trim()) ?? [];
    if (!names.has(who) || who.startsWith('#')) continue;
    right = user.uid === 0 || /\bNOPASSWD:/.test(tags ?? '') ? 'free' : 'password';
  }
  return right;
}

/** Prompts for the password up to three times. */
export function* knowsPassword(
  tool: Context,
  name: string,
  prompt: string,
  tries: number,
  again = '',
): Sys<boolean> {
  const shadow = yield* sys.attempt(sys.readText('/etc/shadow'));
  const line =
    shadow instanceof SysError
      ? ''
      : (shadow.split('\n').find((each) => each.startsWith(`${name}:`)) ?? '');
  const hash = line.split(':')[1] ?? '';
  const [, , salt = ''] = hash.split('$');
  for (let i = 0; i < tries; i++) {
    const typed = yield* readSecret(tool, prompt);
    if (typed === undefined) return false;
    if (hash.startsWith('$6$') && sha512Crypt(typed, salt) === hash) return true;
    yield* sys.attempt(sys.sleep(2_000_000), 'EINTR');
    if (i < tries - 1 && again !== '') yield* tool.say(again);
  }
  return false;
}

interface SudoRequest {
  readonly user: string;
  readonly isLogin: boolean;
  readonly isShell: boolean;
  readonly keeps: boolean;
  readonly isQuiet: boolean;
  readonly isList: boolean;
  readonly words: readonly string[];
}

function* requestOf(tool: Context): Sys<SudoRequest> {
  const { flags, values, operands } = yield* tool.options({
    short: 'ABbEHkNnPSiseC:D:g:h:p:u:U:vlVK',
    long: {
      user: '=u',
      login: 'i',
      shell: 's',
      'preserve-env': '?E',
      'non-interactive': 'n',
      list: 'l',
      'set-home': 'H',
    },
    posix: true,
  });
  if (flags.has('V')) {
    yield* tool.print('Sudo version 1.9.13p3\n');
    throw new ToolExit(0);
  }
  if (flags.has('v') || flags.has('k') || flags.has('K')) throw new ToolExit(0);
  return {
    user: values.get('u') ?? 'root',
    isLogin: flags.has('i'),
    isShell: flags.has('s'),
    keeps: flags.has('E'),
    isQuiet: flags.has('n'),
    isList: flags.has('l'),
    words: operands,
  };
}

function* authorize(tool: Context, accounts: Accounts, own: User, isQuiet: boolean): Sys<void> {
  const right = yield* rightOf(accounts, own);
  if (right === 'free') return;
  if (isQuiet) yield* tool.fail('a password is required');
  const isKnown = yield* knowsPassword(
    tool,
    own.name,
    `[sudo] password for ${own.name}: `,
    3,
    'Sorry, try again.\n',
  );
  if (!isKnown) yield* tool.fail('3 incorrect password attempts');
  if (right === 'password') return;
  yield* tool.say(`${own.name} is not in the sudoers file.\n`);
  throw new ToolExit(1);
}

function* runSudo(tool: Context): Sys<number> {
  const request = yield* requestOf(tool);
  const identity = yield* sys.getuid();
  if (identity.uid !== 0)
    return yield* tool.fail('/usr/bin/sudo must be owned by uid 0 and have the setuid bit set');
  const accounts = yield* readAccounts();
  const realUid = identity.realUid ?? identity.uid;
  const own = accounts.users.find(({ uid }) => uid === realUid);
  if (!own) return yield* tool.fail('you do not exist in the passwd database');
  const target =
    accounts.user(request.user) ?? accounts.users.find(({ uid }) => `#${uid}` === request.user);
  if (!target) return yield* tool.fail(`unknown user ${request.user}`);
  yield* authorize(tool, accounts, own, request.isQuiet);
  if (request.isList) {
    const { nodename } = yield* sys.uname();
    yield* tool.print(
      `User ${own.name} may run the following commands on ${nodename}:\n    (ALL : ALL) ALL\n`,
    );
    return 0;
  }
  const words = [...request.words];
  const given: Record<string, string> = {};
  while (/^\w+=/.test(words[0] ?? '')) {
    const [name = '', ...value] = words.shift()!.split('=');
    given[name] = value.join('=');
  }
  if (words.length === 0 && !request.isLogin && !request.isShell) {
    yield* tool.say(USAGE);
    return 1;
  }
  const groups = accounts.groups
    .filter(({ members }) => members.includes(target.name))
    .map(({ gid }) => gid);
  yield* sys.setuid({
    uid: target.uid,
    gid: target.gid,
    groups: [target.gid, ...groups.filter((gid) => gid !== target.gid)],
  });
  const kept = ['TERM', 'LANG', 'LC_ALL', 'DISPLAY', 'COLORTERM'].filter(
    (name) => tool.env[name] !== undefined,
  );
  const before = request.keeps
    ? tool.env
    : Object.fromEntries(kept.map((name) => [name, tool.env[name]!]));
  const shell = request.isLogin ? target.shell : (tool.env['SHELL'] ?? target.shell);
  const isStarted = request.isLogin || request.isShell;
  const quoted = words.map((word) => word.replace(/[^\w@%+=:,./-]/g, '\\$&')).join(' ');
  const argv = isStarted ? [shell, ...(words.length > 0 ? ['-c', quoted] : [])] : words;
  if (request.isLogin) yield* sys.attempt(sys.chdir(target.home));
  const env = {
    ...before,
    HOME: target.home,
    LOGNAME: target.name,
    MAIL: `/var/mail/${target.name}`,
    PATH: SECURE_PATH,
    SHELL: target.shell,
    SUDO_COMMAND: argv.join(' '),
    SUDO_GID: String(own.gid),
    SUDO_UID: String(own.uid),
    SUDO_USER: own.name,
    USER: target.name,
    ...given,
  };
  const called = request.isLogin ? `-${shell.replace(/^.*\//, '')}` : argv[0]!;
  // sudo has its own message for a missing command.
  const isThere = argv[0]!.includes('/') || (yield* isInPath(argv[0]!));
  if (!isThere) return yield* tool.fail(`${argv[0]!}: command not found`);
  return yield* becomeProgram(tool, argv, env, called);
}

function* isInPath(name: string): Sys<boolean> {
  for (const folder of SECURE_PATH.split(':'))
    if (yield* sys.exists(`${folder}/${name}`)) return true;
  return false;
}

export const sudo: Tool = { name: 'sudo', run: runSudo };
