/**
 * The BusyBox versions of adduser, addgroup, deluser, delgroup, passwd and chpasswd. Models its `loginutils`.
 */
import { errnoText, sys, type Sys } from '../../../kernel/index.ts';
import { textOf } from '../../../shell/index.ts';
import { eachLine } from '../../text/lines.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { cryptPassword } from './crypt.ts';
import { makeHome } from './home.ts';
import { readAccounts, saveAccounts, type Accounts, type User } from './tables.ts';

const LAST_ID = 60_000;
const SYSTEM_IDS = [100, 999] as const;

function* numberOf(tool: Context, text: string): Sys<number> {
  if (!/^\d+$/.test(text)) yield* tool.fail(`invalid number '${text}'`);
  const id = Number(text);
  if (id > LAST_ID) yield* tool.fail(`number ${text} is not in 0..${LAST_ID} range`);
  return id;
}

/** Finds the first ID not used by any user or, if the user gets its own group, by any group. */
function* freeId(
  tool: Context,
  accounts: Accounts,
  isSystem: boolean,
  isOwn: boolean,
): Sys<number> {
  const [from, to] = isSystem ? SYSTEM_IDS : [SYSTEM_IDS[1] + 1, LAST_ID];
  const taken = new Set(accounts.users.map((user) => user.uid));
  if (isOwn) for (const group of accounts.groups) taken.add(group.gid);
  for (let id = from; id <= to; id++) if (!taken.has(id)) return id;
  return yield* tool.fail('no uids left');
}

/** Adds an existing user to a group, as in `adduser USER GROUP`. */
function* join(tool: Context, accounts: Accounts, name: string, into: string): Sys<number> {
  if (!accounts.user(name)) yield* tool.fail(`unknown user ${name}`);
  const group = accounts.groups.find((g) => g.name === into);
  if (!group) return yield* tool.fail(`unknown group ${into}`);
  if (!group.members.includes(name)) accounts.setMembers(into, [...group.members, name]);
  yield* saveAccounts(tool, accounts);
  return 0;
}

function* requireRoot(tool: Context): Sys<void> {
  if ((yield* sys.getuid()).uid !== 0) yield* tool.fail('permission denied (are you root?)');
}

function* runAdduser(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'h:g:s:G:DSHu:k:',
    long: {
      home: '=h',
      gecos: '=g',
      shell: '=s',
      ingroup: '=G',
      'disabled-password': 'D',
      'empty-password': 'D',
      system: 'S',
      'no-create-home': 'H',
      uid: '=u',
      skel: '=k',
    },
  });
  const [name, into] = operands;
  if (name === undefined || operands.length > 2) yield* tool.usage();
  yield* requireRoot(tool);
  const accounts = yield* readAccounts();
  if (into !== undefined && flags.size === 0)
    return yield* join(named(tool, 'addgroup'), accounts, name!, into);
  const isSystem = flags.has('S');
  const groupName = values.get('G') ?? (isSystem ? 'nogroup' : undefined);
  const group = groupName === undefined ? undefined : accounts.group(groupName);
  if (groupName !== undefined && !group) yield* tool.fail(`unknown group ${groupName}`);
  if (accounts.user(name!)) yield* tool.fail(`user '${name!}' in use`);
  const given = values.get('u');
  const uid =
    given === undefined
      ? yield* freeId(tool, accounts, isSystem, !group)
      : yield* numberOf(tool, given);
  const isTaken =
    accounts.users.some((u) => u.uid === uid) ||
    (!group && accounts.groups.some((g) => g.gid === uid));
  if (isTaken) yield* tool.fail(`uid '${uid}' in use`);
  if (!group && accounts.groups.some((g) => g.name === name))
    yield* tool.fail(`group '${name!}' in use`);
  const root = accounts.users.find((u) => u.uid === 0);
  const user: User = {
    name: name!,
    uid,
    gid: group?.gid ?? uid,
    gecos: values.get('g') ?? 'Linux User,,,',
    home: values.get('h') ?? `/home/${name!}`,
    shell: values.get('s') ?? (isSystem ? '/bin/false' : (root?.shell ?? '/bin/sh')),
  };
  accounts.addUser(user, '!', 'x');
  if (group) accounts.setMembers(group.name, [...group.members, user.name]);
  else accounts.addGroup(user.name, uid);
  yield* saveAccounts(tool, accounts);
  if (!flags.has('H')) {
    const made = yield* makeHome(user, 0o2755, { skeleton: values.get('k'), isDeep: false });
    if (made === 'existed') {
      yield* sys.chown(user.home, user.uid, user.gid);
      yield* sys.chmod(user.home, 0o2755);
    } else if (made) yield* tool.warn(`${user.home}: ${errnoText(made.errno)}`);
  }
  if (flags.has('D') || isSystem) return 0;
  return yield* setPassword(named(tool, 'passwd'), user.name);
}

/**
 * Copies the tool's context under another applet's name, so that the same process can continue as that
 * applet.
 */
function named(tool: Context, name: string): Context {
  return Object.assign(Object.create(Object.getPrototypeOf(tool) as object) as Context, tool, {
    name,
  });
}

function* runAddgroup(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'g:S',
    long: { gid: '=g', system: 'S' },
  });
  const [name, into] = operands;
  if (name === undefined || operands.length > 2 || (into !== undefined && flags.has('g')))
    yield* tool.usage();
  yield* requireRoot(tool);
  const accounts = yield* readAccounts();
  if (into !== undefined) return yield* join(tool, accounts, name!, into);
  const given = values.get('g');
  const wanted = given === undefined ? undefined : yield* numberOf(tool, given);
  if (accounts.groups.some((g) => g.name === name)) yield* tool.fail(`group '${name!}' in use`);
  if (accounts.groups.some((g) => g.gid === wanted)) yield* tool.fail(`gid '${wanted!}' in use`);
  const [from] = flags.has('S') ? SYSTEM_IDS : [SYSTEM_IDS[1] + 1];
  const taken = new Set(accounts.groups.map((g) => g.gid));
  let gid = wanted ?? from;
  while (taken.has(gid)) gid++;
  accounts.addGroup(name!, gid);
  yield* saveAccounts(tool, accounts);
  return 0;
}

/** deluser and delgroup are one applet, which dispatches on its name. */
function* runRemove(tool: Context): Sys<number> {
  const isUser = tool.name === 'deluser';
  const { flags, operands } = yield* tool.options({
    short: '',
    long: isUser ? { 'remove-home': 'home' } : {},
  });
  const [name, from] = operands;
  if (name === undefined || operands.length > 2) yield* tool.usage();
  yield* requireRoot(tool);
  const accounts = yield* readAccounts();
  if (from !== undefined) return yield* leave(tool, accounts, name!, from);
  if (isUser) {
    const user = accounts.user(name!);
    if (!user) return yield* tool.fail(`unknown user ${name!}`);
    const wasMember = accounts.groups.some((group) => group.members.includes(name!));
    accounts.removeUser(name!);
    const own = accounts.groups.find((g) => g.name === name);
    if (own && !accounts.users.some((u) => u.gid === own.gid)) accounts.removeGroup(name!);
    yield* saveAccounts(tool, accounts);
    if (flags.has('home')) yield* sys.removeAll(user.home);
    if (!wasMember) yield* tool.say(`deluser: can't find ${name!} in /etc/group\n`);
    return 0;
  }
  const group = accounts.groups.find((g) => g.name === name);
  if (!group) return yield* tool.fail(`unknown group ${name!}`);
  const user = accounts.users.find((u) => u.gid === group.gid);
  if (user) yield* tool.fail(`'${user.name}' still has '${name!}' as their primary group!`);
  accounts.removeGroup(name!);
  yield* saveAccounts(tool, accounts);
  return 0;
}

function* leave(tool: Context, accounts: Accounts, name: string, from: string): Sys<number> {
  if (!accounts.user(name)) yield* tool.fail(`unknown user ${name}`);
  const group = accounts.groups.find((g) => g.name === from);
  if (!group) return yield* tool.fail(`unknown group ${from}`);
  accounts.setMembers(
    from,
    group.members.filter((member) => member !== name),
  );
  yield* saveAccounts(tool, accounts);
  return 0;
}

/** Reads a line without echoing it. */
export function* readSecret(tool: Context, prompt: string): Sys<string | undefined> {
  yield* tool.print(prompt);
  yield* tool.flush();
  const settings = (yield* sys.isatty(0)) ? yield* sys.tcgetattr(0) : undefined;
  if (settings) yield* sys.tcsetattr(0, { ...settings, echo: false });
  const bytes: number[] = [];
  let ended = false;
  try {
    for (;;) {
      const got = yield* sys.read(0, 1);
      ended = got.length === 0;
      if (ended || got[0] === 10) break;
      bytes.push(got[0]!);
    }
  } finally {
    if (settings) yield* sys.tcsetattr(0, settings);
  }
  yield* tool.print('\n');
  return ended && bytes.length === 0 ? undefined : String.fromCharCode(...bytes);
}

function* setPassword(tool: Context, name: string): Sys<number> {
  const accounts = yield* readAccounts();
  yield* tool.print(`Changing password for ${name}\n`);
  const first = yield* readSecret(tool, 'New password: ');
  if (first === undefined) yield* tool.fail(`password for ${name} is unchanged`);
  if (first!.length < 6) yield* tool.print('Bad password: too short\n');
  if ((yield* readSecret(tool, 'Retype password: ')) !== first) {
    yield* tool.print("Passwords don't match\n");
    return yield* tool.fail(`password for ${name} is unchanged`);
  }
  accounts.setPassword(name, yield* cryptPassword(first!));
  yield* saveAccounts(tool, accounts);
  yield* tool.warn(`password for ${name} changed by root`);
  return 0;
}

function* runPasswd(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'a:dlu' });
  const accounts = yield* readAccounts();
  const { uid } = yield* sys.getuid();
  const name = operands[0] ?? accounts.users.find((u) => u.uid === uid)?.name ?? 'root';
  const user = accounts.user(name);
  if (!user) return yield* tool.fail(`unknown user ${name}`);
  if (uid !== 0 && user.uid !== uid) yield* tool.fail(`you can't change password for ${name}`);
  const change = ['d', 'l', 'u'].find((letter) => flags.has(letter));
  if (change === undefined) return yield* setPassword(tool, name);
  const old = accounts.passwordOf(name) ?? '';
  if (change === 'l' && old.startsWith('!'))
    yield* tool.fail(`password for ${name} is already locked`);
  if (change === 'u' && !old.startsWith('!'))
    yield* tool.fail(`password for ${name} is already unlocked`);
  accounts.setPassword(name, change === 'd' ? '' : change === 'l' ? `!${old}` : old.slice(1));
  yield* saveAccounts(tool, accounts);
  yield* tool.warn(`password for ${name} changed by root`);
  return 0;
}

function* runChpasswd(tool: Context): Sys<number> {
  const { flags } = yield* tool.options({
    short: 'emc:R:',
    long: { encrypted: 'e', md5: 'm', 'crypt-method': '=c', root: '=R' },
  });
  const accounts = yield* readAccounts();
  yield* eachLine(tool, [], accounts, function* (text) {
    const line = textOf(text);
    const cut = line.indexOf(':');
    if (cut < 0) yield* tool.fail('missing new password');
    const name = line.slice(0, cut);
    const password = line.slice(cut + 1);
    if (!accounts.user(name)) yield* tool.fail(`unknown user ${name}`);
    accounts.setPassword(name, flags.has('e') ? password : yield* cryptPassword(password));
    yield* saveAccounts(tool, accounts);
    yield* tool.say(`${tool.name}: password for '${name}' changed\n`);
  });
  if (tool.status !== 0) throw new ToolExit(tool.status);
  return 0;
}

export const BUSYBOX_ACCOUNT_TOOLS: readonly Tool[] = [
  {
    name: 'adduser',
    only: 'busybox',
    longNames: true,
    usage: 'adduser [OPTIONS] USER [GROUP]',
    run: runAdduser,
  },
  {
    name: 'addgroup',
    only: 'busybox',
    longNames: true,
    usage: 'addgroup [-g GID] [-S] [USER] GROUP',
    run: runAddgroup,
  },
  {
    name: 'deluser',
    only: 'busybox',
    longNames: true,
    usage: 'deluser [--remove-home] USER',
    run: runRemove,
  },
  {
    name: 'delgroup',
    only: 'busybox',
    usage: 'delgroup [USER] GROUP',
    run: runRemove,
  },
  {
    name: 'passwd',
    only: 'busybox',
    usage: 'passwd [-a ALG] [-dlu] [USER]',
    run: runPasswd,
  },
  {
    name: 'chpasswd',
    only: 'busybox',
    longNames: true,
    usage: 'chpasswd [--md5|--encrypted|--crypt-method|--root]',
    run: runChpasswd,
  },
];
