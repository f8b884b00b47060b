/** useradd, usermod, userdel, groupadd, groupmod, groupdel, chpasswd and passwd. Models shadow-utils 4.13. */
import { rejection } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../kernel/index.ts';
import { textOf } from '../../../shell/index.ts';
import { eachLine } from '../../text/lines.ts';
import { ToolExit, type Context, type Options, type OptionSpec, type Tool } from '../../tool.ts';
import { readSecret } from './busybox.ts';
import { cryptPassword } from './crypt.ts';
import { makeHome } from './home.ts';
import { readAccounts, saveAccounts, type Accounts, type Group, type User } from './tables.ts';

const USER_OPTIONS: OptionSpec['long'] = {
  comment: '=c',
  expiredate: '=e',
  inactive: '=f',
  gid: '=g',
  groups: '=G',
  'non-unique': 'o',
  password: '=p',
  shell: '=s',
  uid: '=u',
  badname: 'badname',
  'selinux-user': '=Z',
};

/** Returns the user or group name, which is the only operand that these account tools take. */
function* nameOf(tool: Context, { operands }: Options): Sys<string> {
  if (operands.length !== 1) yield* tool.usage();
  return operands[0]!;
}

function* begin(tool: Context): Sys<Accounts> {
  if ((yield* sys.getuid()).uid !== 0) {
    const file = tool.name.startsWith('group') ? 'group' : 'passwd';
    yield* tool.say(`${tool.name}: Permission denied.\n`);
    yield* tool.fail(
      `cannot lock /etc/${file}; try again later.`,
      tool.name.startsWith('group') ? 10 : 1,
    );
  }
  return yield* readAccounts();
}

const isName = (text: string) => /^[a-z_][a-z0-9_-]*\$?$/i.test(text) && text.length <= 32;

function* groupFor(tool: Context, accounts: Accounts, text: string): Sys<Group> {
  return accounts.group(text) ?? (yield* tool.fail(`group '${text}' does not exist`, 6));
}

function* groupsFor(tool: Context, accounts: Accounts, text: string): Sys<Group[]> {
  const out: Group[] = [];
  for (const one of text.split(',').filter((name) => name !== '')) {
    const group = accounts.group(one);
    if (group) out.push(group);
    else yield* tool.warn(`group '${one}' does not exist`);
  }
  if (tool.status !== 0) throw new ToolExit(6);
  return out;
}

function* idOf(tool: Context, text: string, kind: 'user' | 'group'): Sys<number> {
  if (!/^\d+$/.test(text)) yield* tool.fail(`invalid ${kind} ID '${text}'`, 3);
  return Number(text);
}

function* runUseradd(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'b:c:d:De:f:Fg:G:k:K:lmMNop:rR:P:s:u:UZ:',
    refused: 'DRP',
    long: {
      ...USER_OPTIONS,
      'base-dir': '=b',
      'home-dir': '=d',
      home: '=d',
      defaults: 'D',
      skel: '=k',
      key: '=K',
      'no-log-init': 'l',
      'create-home': 'm',
      'no-create-home': 'M',
      'no-user-group': 'N',
      system: 'r',
      root: '=R',
      prefix: '=P',
      'user-group': 'U',
    },
  });
  const { flags, values } = options;
  const name = yield* nameOf(tool, options);
  if (!isName(name) && !flags.has('badname'))
    yield* tool.fail(`invalid user name '${name}': use --badname to ignore`, 3);
  const accounts = yield* begin(tool);
  const isSystem = flags.has('r');
  const given = values.get('u');
  const wanted = given === undefined ? undefined : yield* idOf(tool, given, 'user');
  const primary = values.has('g') ? yield* groupFor(tool, accounts, values.get('g')!) : undefined;
  const groups = yield* groupsFor(tool, accounts, values.get('G') ?? '');
  if (accounts.user(name)) yield* tool.fail(`user '${name}' already exists`, 9);
  const hasOwn = !primary && !flags.has('N');
  if (hasOwn && accounts.groups.some((g) => g.name === name))
    yield* tool.fail(
      `group ${name} exists - if you want to add this user to that group, use -g.`,
      9,
    );
  const owner = accounts.users.find((u) => u.uid === wanted);
  if (owner && !flags.has('o')) {
    yield* sys.evidence(rejection('id-taken', String(wanted), owner.name));
    yield* tool.fail(`UID ${wanted} is not unique`, 4);
  }
  const uid = wanted ?? accounts.freeId('uid', isSystem);
  const gid = primary?.gid ?? (hasOwn ? ownGroupId(accounts, uid, isSystem) : 100);
  if (wanted !== undefined && !isSystem && (uid < 1000 || uid > 60_000))
    yield* tool.say(
      `useradd warning: ${name}'s uid ${uid} outside of the UID_MIN 1000 and UID_MAX 60000 range.\n`,
    );
  const user: User = {
    name,
    uid,
    gid,
    gecos: values.get('c') ?? '',
    home: values.get('d') ?? `${values.get('b') ?? '/home'}/${name}`,
    shell: values.get('s') ?? '/bin/sh',
  };
  accounts.addUser(user, values.get('p') ?? '!');
  if (hasOwn) accounts.addGroup(name, gid, true);
  for (const group of groups) accounts.setMembers(group.name, [...group.members, name]);
  yield* saveAccounts(tool, accounts);
  return flags.has('m') && !flags.has('M') ? yield* createHome(tool, user, values.get('k')) : 0;
}

/** Picks the GID of a user's own group: the UID if that number is free and in range, or else a new GID. */
function ownGroupId(accounts: Accounts, uid: number, isSystem: boolean): number {
  const fits = isSystem ? uid >= 100 && uid <= 999 : uid >= 1000 && uid <= 60_000;
  const isFree = accounts.groups.every((group) => group.gid !== uid);
  return fits && isFree ? uid : accounts.freeId('gid', isSystem);
}

function* createHome(tool: Context, user: User, skeleton: string | undefined): Sys<number> {
  const made = yield* makeHome(user, 0o755, { skeleton });
  if (made === undefined) return 0;
  if (made !== 'existed') return yield* tool.fail(`cannot create directory ${user.home}`, 12);
  yield* tool.say(
    `${tool.name}: warning: the home directory ${user.home} already exists.\n` +
      `${tool.name}: Not copying any file from skel directory into it.\n`,
  );
  return 0;
}

function* runUsermod(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'abc:d:e:f:g:G:l:Lmop:P:rR:s:u:Uv:V:w:W:Z:',
    long: {
      ...USER_OPTIONS,
      append: 'a',
      home: '=d',
      login: '=l',
      lock: 'L',
      'move-home': 'm',
      remove: 'r',
      unlock: 'U',
    },
  });
  const { flags, values } = options;
  const name = yield* nameOf(tool, options);
  const accounts = yield* begin(tool);
  const user = accounts.user(name);
  if (!user) return yield* tool.fail(`user '${name}' does not exist`, 6);
  if ((flags.has('a') || flags.has('r')) && !values.has('G')) yield* tool.usage();
  const uid = values.has('u') ? yield* idOf(tool, values.get('u')!, 'user') : user.uid;
  if (uid !== user.uid && !flags.has('o') && accounts.users.some((u) => u.uid === uid))
    yield* tool.fail(`UID '${uid}' already exists`, 4);
  const primary = values.has('g') ? yield* groupFor(tool, accounts, values.get('g')!) : undefined;
  const next = values.get('l') ?? name;
  if (next !== name && accounts.user(next)) yield* tool.fail(`user '${next}' already exists`, 9);
  if (values.has('G')) yield* changeGroups(tool, accounts, name, options);
  const changed: User = {
    name: next,
    uid,
    gid: primary?.gid ?? user.gid,
    gecos: values.get('c') ?? user.gecos,
    home: values.get('d') ?? user.home,
    shell: values.get('s') ?? user.shell,
  };
  accounts.changeUser(name, changed);
  const password = accounts.passwordOf(next) ?? '';
  if (values.has('p')) accounts.setPassword(next, values.get('p')!);
  if (flags.has('L') && !password.startsWith('!'))
    accounts.setPassword(next, `!${password}`, false);
  if (flags.has('U') && password.startsWith('!')) {
    if (password === '!')
      yield* tool.say(
        "usermod: unlocking the user's password would result in a passwordless account.\nYou should set a password with usermod -p to unlock this user's password.\n",
      );
    else accounts.setPassword(next, password.slice(1), false);
  }
  yield* saveAccounts(tool, accounts);
  if (flags.has('m') && changed.home !== user.home && (yield* sys.exists(user.home))) {
    if (yield* sys.exists(changed.home))
      return yield* tool.fail(`directory ${changed.home} exists`, 12);
    yield* sys.rename(user.home, changed.home);
  }
  if (uid !== user.uid && (yield* sys.exists(changed.home)))
    yield* handOver(changed.home, user.uid, uid);
  return 0;
}

function* changeGroups(
  tool: Context,
  accounts: Accounts,
  name: string,
  { flags, values }: Options,
): Sys<void> {
  const wanted = new Set(
    (yield* groupsFor(tool, accounts, values.get('G')!)).map((group) => group.name),
  );
  for (const group of accounts.groups) {
    const isMember = group.members.includes(name);
    const isNamed = wanted.has(group.name);
    const stays = flags.has('a')
      ? isMember || isNamed
      : flags.has('r')
        ? isMember && !isNamed
        : isNamed;
    if (stays === isMember) continue;
    const others = group.members.filter((member) => member !== name);
    accounts.setMembers(group.name, stays ? [...others, name] : others);
  }
}

/** Chowns the files in a home directory from a user's old UID to the new one. */
function* handOver(path: string, from: number, to: number): Sys<void> {
  const stat = yield* sys.lstat(path);
  if (stat.uid === from) yield* sys.chown(path, to, stat.gid, false);
  if (stat.type !== 'dir') return;
  for (const { name } of yield* sys.readdir(path))
    if (name !== '.' && name !== '..') yield* handOver(`${path}/${name}`, from, to);
}

function* runUserdel(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'frR:P:Z',
    long: { force: 'f', remove: 'r', 'selinux-user': 'Z' },
  });
  const name = yield* nameOf(tool, options);
  const accounts = yield* begin(tool);
  const user = accounts.user(name);
  if (!user) return yield* tool.fail(`user '${name}' does not exist`, 6);
  accounts.removeUser(name);
  const own = accounts.groups.find((group) => group.name === name);
  if (own && own.members.length === 0 && !accounts.users.some((u) => u.gid === own.gid))
    accounts.removeGroup(name);
  yield* saveAccounts(tool, accounts);
  if (!options.flags.has('r')) return 0;
  const mail = `/var/mail/${name}`;
  if (yield* sys.exists(mail)) yield* sys.removeAll(mail);
  else yield* tool.say(`userdel: ${name} mail spool (${mail}) not found\n`);
  if (yield* sys.exists(user.home)) yield* sys.removeAll(user.home);
  else yield* tool.say(`userdel: ${name} home directory (${user.home}) not found\n`);
  return 0;
}

function* runGroupadd(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'fg:K:op:rR:P:U:',
    long: {
      force: 'f',
      gid: '=g',
      key: '=K',
      'non-unique': 'o',
      password: '=p',
      system: 'r',
      users: '=U',
    },
  });
  const { flags, values } = options;
  const name = yield* nameOf(tool, options);
  const given = values.get('g');
  let gid = given === undefined ? undefined : yield* idOf(tool, given, 'group');
  if (!isName(name)) yield* tool.fail(`'${name}' is not a valid group name`, 3);
  const accounts = yield* begin(tool);
  if (accounts.groups.some((group) => group.name === name)) {
    if (flags.has('f')) return 0;
    yield* tool.fail(`group '${name}' already exists`, 9);
  }
  const owner = accounts.groups.find((group) => group.gid === gid);
  if (owner && !flags.has('o')) {
    if (!flags.has('f')) {
      yield* sys.evidence(rejection('id-taken', String(gid), owner.name));
      yield* tool.fail(`GID '${gid}' already exists`, 4);
    }
    gid = undefined;
  }
  accounts.addGroup(name, gid ?? accounts.freeId('gid', flags.has('r')));
  if (values.has('U')) accounts.setMembers(name, values.get('U')!.split(','));
  yield* saveAccounts(tool, accounts);
  return 0;
}

function* runGroupmod(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'ag:n:op:R:P:U:',
    long: {
      append: 'a',
      gid: '=g',
      'new-name': '=n',
      'non-unique': 'o',
      password: '=p',
      users: '=U',
    },
  });
  const { flags, values } = options;
  const name = yield* nameOf(tool, options);
  const accounts = yield* begin(tool);
  const group = accounts.groups.find((g) => g.name === name);
  if (!group) return yield* tool.fail(`group '${name}' does not exist`, 6);
  const gid = values.has('g') ? yield* idOf(tool, values.get('g')!, 'group') : group.gid;
  if (gid !== group.gid && !flags.has('o') && accounts.groups.some((g) => g.gid === gid))
    yield* tool.fail(`GID '${gid}' already exists`, 4);
  const next = values.get('n') ?? name;
  if (next !== name && accounts.groups.some((g) => g.name === next))
    yield* tool.fail(`group '${next}' already exists`, 9);
  accounts.changeGroup(name, next, gid);
  for (const user of accounts.users)
    if (user.gid === group.gid) accounts.changeUser(user.name, { ...user, gid });
  if (values.has('U'))
    accounts.setMembers(next, [
      ...(flags.has('a') ? group.members : []),
      ...values.get('U')!.split(','),
    ]);
  yield* saveAccounts(tool, accounts);
  return 0;
}

function* runGroupdel(tool: Context): Sys<number> {
  const options = yield* tool.options({ short: 'fR:P:', long: { force: 'f' } });
  const name = yield* nameOf(tool, options);
  const accounts = yield* begin(tool);
  const group = accounts.groups.find((g) => g.name === name);
  if (!group) return yield* tool.fail(`group '${name}' does not exist`, 6);
  const user = accounts.users.find((u) => u.gid === group.gid);
  if (user && !options.flags.has('f'))
    yield* tool.fail(`cannot remove the primary group of user '${user.name}'`, 8);
  accounts.removeGroup(name);
  yield* saveAccounts(tool, accounts);
  return 0;
}

function* runChpasswd(tool: Context): Sys<number> {
  const { flags } = yield* tool.options({
    short: 'c:emR:s:',
    long: { 'crypt-method': '=c', encrypted: 'e', md5: 'm', root: '=R', 'sha-rounds': '=s' },
  });
  const state = { accounts: yield* begin(tool), lines: 0 };
  yield* eachLine(tool, [], state, function* (text) {
    const { accounts } = state;
    const line = textOf(text);
    const number = ++state.lines;
    const cut = line.indexOf(':');
    const name = line.slice(0, cut);
    if (cut < 0) yield* tool.warn(`line ${number}: missing new password`);
    else if (!accounts.user(name)) {
      yield* tool.warn(
        `(user ${name}) pam_chauthtok() failed, error:\nAuthentication token manipulation error`,
      );
      yield* tool.warn(`(line ${number}, user ${name}) password not changed`);
    } else {
      const password = line.slice(cut + 1);
      accounts.setPassword(name, flags.has('e') ? password : yield* cryptPassword(password));
    }
  });
  yield* saveAccounts(tool, state.accounts);
  return tool.status;
}

function* runPasswd(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'adehki:ln:qr:R:Suw:x:',
    long: { all: 'a', delete: 'd', expire: 'e', lock: 'l', quiet: 'q', status: 'S', unlock: 'u' },
  });
  const accounts = yield* readAccounts();
  const { uid } = yield* sys.getuid();
  const name = operands[0] ?? accounts.users.find((user) => user.uid === uid)?.name ?? 'root';
  if (!accounts.user(name)) return yield* tool.fail(`user '${name}' does not exist`, 1);
  const old = accounts.passwordOf(name) ?? '';
  if (flags.has('S')) {
    const state = old === '' ? 'NP' : /^[!*]/.test(old) ? 'L' : 'P';
    yield* tool.print(`${name} ${state} ${accounts.changedOn(name)} 0 99999 7 -1\n`);
    return 0;
  }
  if (['d', 'l', 'u', 'e'].some((letter) => flags.has(letter))) {
    if (flags.has('u') && old === '!') {
      yield* tool.say(
        'passwd: unlocking the password would result in a passwordless account.\nYou should set a password with usermod -p to unlock the password of this account.\n',
      );
      return 3;
    }
    if (flags.has('d')) accounts.setPassword(name, '', false);
    else if (flags.has('l'))
      accounts.setPassword(name, old.startsWith('!') ? old : `!${old}`, false);
    else if (flags.has('u')) accounts.setPassword(name, old.replace(/^!/, ''), false);
    yield* saveAccounts(tool, accounts);
    yield* tool.print('passwd: password changed.\n');
    return 0;
  }
  const first = yield* readSecret(tool, 'New password: ');
  const second = first === undefined ? undefined : yield* readSecret(tool, 'Retype new password: ');
  if (first === undefined || first !== second || first === '') {
    if (first !== undefined && first !== second)
      yield* tool.print('Sorry, passwords do not match.\n');
    yield* tool.say(
      'passwd: Authentication token manipulation error\npasswd: password unchanged\n',
    );
    return 10;
  }
  accounts.setPassword(name, yield* cryptPassword(first));
  yield* saveAccounts(tool, accounts);
  yield* tool.print('passwd: password updated successfully\n');
  return 0;
}

const tool = (name: string, operands: string, run: Tool['run']): Tool => ({
  name,
  *run(context) {
    if (context.args.includes('-h')) yield* context.help();
    return yield* run(context);
  },
  only: 'gnu',
  fixedName: true,
  gnuUsage: `Usage: ${name} [options]${operands}`,
  helpOnError: true,
  usageStatus: 2,
  ...(name === 'passwd' ? {} : { folder: 'sbin' as const }),
});

export const SHADOW_TOOLS: readonly Tool[] = [
  tool('useradd', ' LOGIN\n       useradd -D\n       useradd -D [options]', runUseradd),
  tool('usermod', ' LOGIN', runUsermod),
  tool('userdel', ' LOGIN', runUserdel),
  tool('groupadd', ' GROUP', runGroupadd),
  tool('groupmod', ' GROUP', runGroupmod),
  tool('groupdel', ' GROUP', runGroupdel),
  tool('chpasswd', '', runChpasswd),
  tool('passwd', ' [LOGIN]', runPasswd),
];
