/**
 * The Debian versions of adduser, addgroup, deluser and delgroup, built on shadow-utils. Models the adduser
 * 3.134 package with its default configuration.
 */
import { wordTable } from '../../../../lib/base/index.ts';
import { errnoText, sys, type Sys } from '../../../kernel/index.ts';
import { type Context, type Options, type Tool } from '../../tool.ts';
import { readSecret } from './busybox.ts';
import { cryptPassword } from './crypt.ts';
import { makeHome } from './home.ts';
import { readAccounts, saveAccounts, type Accounts, type Group, type User } from './tables.ts';

const LONG: Readonly<Record<string, string>> = wordTable({
  system: 'system',
  group: 'group',
  ingroup: '=ingroup',
  gid: '=gid',
  uid: '=uid',
  home: '=home',
  shell: '=shell',
  gecos: '=gecos',
  comment: '=gecos',
  firstuid: '=firstuid',
  lastuid: '=lastuid',
  conf: '=conf',
  'no-create-home': 'H',
  'disabled-password': 'disabled',
  'disabled-login': 'disabled',
  'force-badname': 'badname',
  'allow-badname': 'badname',
  'allow-bad-names': 'badname',
  'add-extra-groups': 'extra',
  encrypt: 'encrypt',
  quiet: 'q',
  debug: 'debug',
  'remove-home': 'remove-home',
  'remove-all-files': 'remove-home',
  backup: 'backup',
  'only-if-empty': 'only-if-empty',
});
/** The first IDs for regular users and system users. */
const FIRST = { person: 1000, system: 100 };
const LAST = { person: 59_999, system: 999 };

class Talk {
  private readonly tool: Context;
  private readonly isQuiet: boolean;

  constructor(tool: Context, isQuiet: boolean) {
    this.tool = tool;
    this.isQuiet = isQuiet;
  }

  *tell(text: string): Sys<void> {
    if (!this.isQuiet) yield* this.tool.print(`${text}\n`);
  }
}

function freeId(ids: readonly number[], isSystem: boolean): number {
  const kind = isSystem ? 'system' : 'person';
  const taken = new Set(ids);
  let id = FIRST[kind];
  while (taken.has(id) && id < LAST[kind]) id++;
  return id;
}

function* begin(tool: Context, what: string): Sys<Accounts> {
  if ((yield* sys.getuid()).uid !== 0)
    yield* tool.fail(
      `Only root may ${what} a user or group ${what === 'add' ? 'to' : 'from'} the system.`,
    );
  return yield* readAccounts();
}

function* runAdduser(tool: Context): Sys<number> {
  const options = yield* tool.options({ short: 'q', long: LONG });
  const { flags, operands } = options;
  const [name, into] = operands;
  const accounts = yield* begin(tool, 'add');
  if (name === undefined) return yield* tool.fail('Only one or two names allowed.');
  if (operands.length > 2) yield* tool.fail('Only one or two names allowed.');
  const talk = new Talk(tool, flags.has('q'));
  const isGroup = tool.name === 'addgroup' || (flags.has('group') && !flags.has('system'));
  if (into !== undefined && isGroup) yield* tool.fail('Specify only one name in this mode.');
  if (into !== undefined) return yield* join(tool, talk, accounts, name, into);
  yield* checkName(tool, name, flags.has('badname'));
  const home = options.values.get('home');
  if (home !== undefined && !home.startsWith('/'))
    yield* tool.fail('The home dir must be an absolute path.');
  if (home !== undefined && !flags.has('q')) yield* warnOfHome(tool, home, flags.has('H'));
  if (isGroup) return yield* addGroup(tool, talk, accounts, name, options);
  if (flags.has('system')) return yield* addSystemUser(tool, talk, accounts, name, options);
  return yield* addPerson(tool, talk, accounts, name, options);
}

const NAME_RULES = {
  any: `To avoid problems, the username must not start with a
            dash, plus sign, or tilde, and it must not contain any of the
            following: colon, comma, slash, or any whitespace characters
            including spaces, tabs, and newlines.`,
  ours: `Please enter a username matching the regular expression
            configured via the NAME_REGEX configuration variable.  Use the
            \`--allow-bad-names' option to relax this check or reconfigure
            NAME_REGEX in configuration.`,
  digits: `To avoid ambiguity with numerical UIDs, usernames which
            consist of only digits are not allowed.`,
};

function* checkName(tool: Context, name: string, mayBeBad: boolean): Sys<void> {
  if (/^\d+$/.test(name)) yield* tool.fail(NAME_RULES.digits);
  if (!/^[^-+~:,\s/][^:,\s/]*$/.test(name)) yield* tool.fail(NAME_RULES.any);
  if (!/^[a-z][-a-z0-9_]*\$?$/.test(name) && !mayBeBad) yield* tool.fail(NAME_RULES.ours);
}

/** Warns if the home directory to be created already exists, or if one that is not to be created is missing. */
function* warnOfHome(tool: Context, home: string, isOff: boolean): Sys<void> {
  const exists = yield* sys.exists(home);
  if (exists === isOff) return;
  const reason = exists ? 'already exists.' : "can't be accessed: No such file or directory";
  yield* tool.say(`${tool.name}: Warning: The home dir ${home} you specified ${reason}\n`);
}

function* join(
  tool: Context,
  talk: Talk,
  accounts: Accounts,
  name: string,
  into: string,
): Sys<number> {
  if (!accounts.user(name)) yield* tool.fail(`The user \`${name}' does not exist.`);
  const group = accounts.group(into);
  if (!group) return yield* tool.fail(`The group \`${into}' does not exist.`);
  if (group.members.includes(name)) {
    yield* tool.flush();
    yield* tool.say(`${tool.name}: The user \`${name}' is already a member of \`${into}'.\n`);
    return 0;
  }
  yield* talk.tell(`Adding user \`${name}' to group \`${into}' ...`);
  accounts.setMembers(group.name, [...group.members, name]);
  yield* saveAccounts(tool, accounts);
  yield* talk.tell('Done.');
  return 0;
}

function* addGroup(
  tool: Context,
  talk: Talk,
  accounts: Accounts,
  name: string,
  { flags, values }: Options,
): Sys<number> {
  const isSystem = flags.has('system');
  const given = values.get('gid');
  const old = accounts.groups.find((group) => group.name === name);
  if (old && isSystem) {
    if (old.gid >= FIRST.system && old.gid <= LAST.system) {
      yield* tool.say(
        `${tool.name}: The group \`${name}' already exists as a system group. Exiting.\n`,
      );
      return 0;
    }
    return yield* tool.fail(
      `The group \`${name}' already exists and is not a system group. Exiting.`,
    );
  }
  if (old) return yield* tool.fail(`The group \`${name}' already exists.`);
  if (given !== undefined && accounts.groups.some((group) => String(group.gid) === given))
    yield* tool.fail(`The GID \`${given}' is already in use.`);
  const gid =
    given === undefined
      ? freeId(
          accounts.groups.map((group) => group.gid),
          isSystem,
        )
      : Number(given);
  yield* talk.tell(`Adding group \`${name}' (GID ${gid}) ...`);
  accounts.addGroup(name, gid);
  yield* saveAccounts(tool, accounts);
  yield* talk.tell('Done.');
  return 0;
}

/** Looks up the group that `--ingroup` or `--gid` names. */
function* givenGroup(
  tool: Context,
  accounts: Accounts,
  { values }: Options,
): Sys<Group | undefined> {
  const text = values.get('ingroup') ?? values.get('gid');
  if (text === undefined) return undefined;
  const group = accounts.group(text);
  if (group) return group;
  return yield* tool.fail(
    values.has('gid') ? `The GID ${text} does not exist.` : `The group \`${text}' does not exist.`,
  );
}

/**
 * Returns a UID that no user has. If the new user gets its own group, the number must also be free as a GID.
 */
function newId(accounts: Accounts, isSystem: boolean, hasOwn: boolean): number {
  const users = accounts.users.map((user) => user.uid);
  return freeId(
    hasOwn ? [...users, ...accounts.groups.map((group) => group.gid)] : users,
    isSystem,
  );
}

function* addSystemUser(
  tool: Context,
  talk: Talk,
  accounts: Accounts,
  name: string,
  options: Options,
): Sys<number> {
  const { flags, values } = options;
  const old = accounts.user(name);
  if (old) {
    if (old.uid < FIRST.system || old.uid > LAST.system)
      return yield* tool.fail(
        `The user \`${name}' already exists, but is not a system user. Exiting.`,
      );
    yield* talk.tell(`The system user \`${name}' already exists. Exiting.`);
    return 0;
  }
  const given = yield* givenGroup(tool, accounts, options);
  const hasOwn = flags.has('group');
  const uid = Number(values.get('uid') ?? newId(accounts, true, hasOwn));
  if (accounts.users.some((user) => user.uid === uid))
    yield* tool.fail(`The UID ${uid} is already in use.`);
  yield* talk.tell(`Adding system user \`${name}' (UID ${uid}) ...`);
  if (hasOwn && !accounts.group(name)) {
    yield* talk.tell(`Adding new group \`${name}' (GID ${uid}) ...`);
    accounts.addGroup(name, uid);
  }
  const group = hasOwn ? accounts.group(name) : (given ?? accounts.group('nogroup'));
  yield* talk.tell(
    `Adding new user \`${name}' (UID ${uid}) with group \`${group?.name ?? 'nogroup'}' ...`,
  );
  const user: User = {
    name,
    uid,
    gid: group?.gid ?? 65_534,
    gecos: gecosOf(values.get('gecos'), ''),
    home: values.get('home') ?? '/nonexistent',
    shell: values.get('shell') ?? '/usr/sbin/nologin',
  };
  accounts.addUser(user);
  yield* saveAccounts(tool, accounts);
  yield* createHome(tool, talk, user, flags.has('H'), true);
  return 0;
}

const gecosOf = (text: string | undefined, none: string): string =>
  text === undefined ? none : `${text},,,`.replace(/^((?:[^,]*,){3}[^,]*).*$/, '$1');

function* createHome(
  tool: Context,
  talk: Talk,
  user: User,
  isOff: boolean,
  isSystem: boolean,
): Sys<void> {
  const { home } = user;
  if (home.startsWith('/nonexistent')) return yield* talk.tell(`Not creating \`${home}'.`);
  if (isOff) return yield* talk.tell(`Not creating home directory \`${home}'.`);
  if (yield* sys.exists(home)) {
    yield* tool.flush();
    yield* tool.say(
      `${tool.name}: The home directory \`${home}' already exists.  Not touching this directory.\n`,
    );
    if ((yield* sys.stat(home)).uid !== user.uid)
      yield* tool.say(
        `${tool.name}: Warning: The home directory \`${home}' does not belong to the user you are currently creating.\n`,
      );
    return;
  }
  yield* talk.tell(`Creating home directory \`${home}' ...`);
  if (!isSystem) yield* talk.tell(`Copying files from \`/etc/skel' ...`);
  const failed = yield* makeHome(
    user,
    isSystem ? 0o755 : 0o700,
    isSystem ? { skeleton: '/nonexistent' } : {},
  );
  if (failed && failed !== 'existed')
    yield* tool.fail(`Couldn't create home directory \`${home}': ${errnoText(failed.errno)}.`);
}

function* addPerson(
  tool: Context,
  talk: Talk,
  accounts: Accounts,
  name: string,
  options: Options,
): Sys<number> {
  const { flags, values } = options;
  if (accounts.user(name)) return yield* tool.fail(`The user \`${name}' already exists.`);
  const given = yield* givenGroup(tool, accounts, options);
  if (!given && accounts.group(name))
    return yield* tool.fail(`The group \`${name}' already exists.`);
  const uid = Number(values.get('uid') ?? newId(accounts, false, !given));
  if (accounts.users.some((user) => user.uid === uid))
    yield* tool.fail(`The UID ${uid} is already in use.`);
  yield* talk.tell(`Adding user \`${name}' ...`);
  if (!given) {
    yield* talk.tell(`Adding new group \`${name}' (${uid}) ...`);
    accounts.addGroup(name, uid);
  }
  const group = given ?? accounts.group(name)!;
  yield* talk.tell(
    `Adding new user \`${name}' (${uid}) with group \`${group.name} (${group.gid})' ...`,
  );
  const user: User = {
    name,
    uid,
    gid: group.gid,
    gecos: gecosOf(values.get('gecos'), ''),
    home: values.get('home') ?? `/home/${name}`,
    shell: values.get('shell') ?? '/bin/bash',
  };
  accounts.addUser(user, flags.has('disabled') ? '!' : '!');
  yield* saveAccounts(tool, accounts);
  yield* createHome(tool, talk, user, flags.has('H'), false);
  if (!flags.has('disabled')) yield* askPassword(tool, accounts, name);
  if (!values.has('gecos')) yield* askDetails(tool, accounts, user);
  yield* talk.tell(`Adding new user \`${name}' to supplemental / extra groups \`users' ...`);
  const users = accounts.groups.find((g) => g.name === 'users');
  if (users) {
    yield* talk.tell(`Adding user \`${name}' to group \`users' ...`);
    accounts.setMembers('users', [...users.members, name]);
  } else yield* tool.say(`${tool.name}: The group \`users' does not exist.\n`);
  yield* saveAccounts(tool, accounts);
  return 0;
}

function* askPassword(tool: Context, accounts: Accounts, name: string): Sys<void> {
  const first = yield* readSecret(tool, 'New password: ');
  const second = first === undefined ? undefined : yield* readSecret(tool, 'Retype new password: ');
  if (first !== undefined && first !== '' && first === second) {
    accounts.setPassword(name, yield* cryptPassword(first));
    yield* tool.print('passwd: password updated successfully\n');
  } else
    yield* tool.say(
      'passwd: Authentication token manipulation error\npasswd: password unchanged\n',
    );
}

const DETAILS = ['Full Name', 'Room Number', 'Work Phone', 'Home Phone', 'Other'];

function* askDetails(tool: Context, accounts: Accounts, user: User): Sys<void> {
  yield* tool.print(
    `Changing the user information for ${user.name}\nEnter the new value, or press ENTER for the default\n`,
  );
  const answers: string[] = [];
  for (const detail of DETAILS) answers.push(yield* ask(tool, `\t${detail} []: `));
  yield* ask(tool, 'Is the information correct? [Y/n] ');
  accounts.changeUser(user.name, { ...user, gecos: answers.join(',').replace(/,$/, '') });
}

function* ask(tool: Context, question: string): Sys<string> {
  yield* tool.print(question);
  yield* tool.flush();
  let answer = '';
  for (;;) {
    const got = yield* sys.read(0, 1);
    if (got.length === 0 || got[0] === 10) return answer;
    answer += String.fromCharCode(got[0]!);
  }
}

function* runDeluser(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'q', long: LONG });
  const accounts = yield* begin(tool, 'remove');
  const talk = new Talk(tool, flags.has('q'));
  const [name, from] = operands;
  if (name === undefined || operands.length > 2)
    return yield* tool.fail('Only one or two names allowed.');
  const isGroup = tool.name === 'delgroup' || flags.has('group');
  if (isGroup && from === undefined) {
    const group = accounts.groups.find((g) => g.name === name);
    if (!group) {
      yield* tool.say(`${tool.name}: The group \`${name}' does not exist.\n`);
      return flags.has('system') ? 0 : 3;
    }
    const user = accounts.users.find((u) => u.gid === group.gid);
    if (user)
      return yield* tool.fail(
        `The user \`${user.name}' still has \`${name}' as their primary group!`,
        7,
      );
    yield* talk.tell(`Removing group \`${name}' ...`);
    accounts.removeGroup(name);
    yield* saveAccounts(tool, accounts);
    yield* talk.tell('Done.');
    return 0;
  }
  const user = accounts.user(name);
  if (!user) {
    const isFine = flags.has('system');
    const rest = isFine ? ', but --system was given. Exiting.' : '.';
    yield* tool.say(`${tool.name}: The user \`${name}' does not exist${rest}\n`);
    return isFine ? 0 : 2;
  }
  if (from !== undefined) {
    const group = accounts.groups.find((g) => g.name === from);
    if (!group) return yield* tool.fail(`The group \`${from}' does not exist.`, 3);
    if (!group.members.includes(name))
      return yield* tool.fail(`The user \`${name}' is not a member of group \`${from}'.`, 6);
    yield* talk.tell(`Removing user \`${name}' from group \`${from}' ...`);
    accounts.setMembers(
      from,
      group.members.filter((member) => member !== name),
    );
    yield* saveAccounts(tool, accounts);
    yield* talk.tell('Done.');
    return 0;
  }
  if (flags.has('remove-home')) yield* sys.removeAll(user.home);
  yield* tool.flush();
  yield* tool.say(
    `${tool.name}: \`/usr/bin/crontab' not executed. Skipping crontab removal. Package \`cron' required.\n`,
  );
  yield* talk.tell(`Removing user \`${name}' ...`);
  accounts.removeUser(name);
  const own = accounts.groups.find((g) => g.name === name);
  if (own && !accounts.users.some((u) => u.gid === own.gid)) accounts.removeGroup(name);
  yield* saveAccounts(tool, accounts);
  yield* talk.tell('Done.');
  return 0;
}

export const ADDUSER_TOOLS: readonly Tool[] = [
  { name: 'adduser', only: 'gnu', folder: 'sbin', run: runAdduser },
  { name: 'addgroup', only: 'gnu', folder: 'sbin', run: runAdduser },
  { name: 'deluser', only: 'gnu', folder: 'sbin', run: runDeluser },
  { name: 'delgroup', only: 'gnu', folder: 'sbin', run: runDeluser },
];
