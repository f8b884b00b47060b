/** id, whoami and groups: user identity. Models coreutils and BusyBox. */
import { type Sys, sys } from '../../kernel/index.ts';
import { readTable } from '../files/owners.ts';
import type { Context, Tool } from '../tool.ts';

function* runId(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: tool.busybox ? 'ugGnr' : 'augGnrzZ',
    long: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r', zero: 'z' },
  });
  const plain = !['u', 'g', 'G'].some((f) => flags.has(f));
  if (flags.has('z') && plain)
    return yield* tool.fail('option --zero not permitted in default format');
  if ((flags.has('n') || flags.has('r')) && plain && !tool.busybox)
    return yield* tool.fail('cannot print only names or real IDs in default format');
  let { uid, gid, groups: own } = yield* sys.getuid();
  const users = yield* readTable('/etc/passwd');
  const groups = yield* readTable('/etc/group');
  if (operands[0] !== undefined) {
    const entry = users.find((u) => u[0] === operands[0] || u[2] === operands[0]);
    if (!entry)
      return yield* tool.fail(
        tool.busybox ? `unknown user ${operands[0]}` : `'${operands[0]}': no such user`,
      );
    uid = Number(entry[2]);
    gid = Number(entry[3]);
    own = groups.filter((g) => g[3]?.split(',').includes(entry[0]!)).map((g) => Number(g[2]));
  }
  const user = users.find((u) => Number(u[2]) === uid)?.[0];
  const group = groups.find((g) => Number(g[2]) === gid)?.[0];
  const groupName = (id: number) => groups.find((g) => Number(g[2]) === id)?.[0];
  // GNU id lists the primary group first; BusyBox keeps the kernel's order.
  const keepsOrder = tool.busybox && own.length > 0 && operands.length === 0;
  const list = keepsOrder ? own : [gid, ...own.filter((g) => g !== gid)];
  const shows = !tool.busybox || own.length > 0 || operands.length > 0;
  const name = (text: string | undefined, id: number) =>
    flags.has('n') ? (text ?? String(id)) : String(id);
  if (flags.has('u')) yield* tool.print(`${name(user, uid)}\n`);
  else if (flags.has('g')) yield* tool.print(`${name(group, gid)}\n`);
  else if (flags.has('G'))
    yield* tool.print(`${list.map((g) => name(groupName(g), g)).join(' ')}\n`);
  else {
    const label = (id: number, text: string | undefined) =>
      text === undefined ? String(id) : `${id}(${text})`;
    yield* tool.print(
      `uid=${label(uid, user)} gid=${label(gid, group)}${shows ? ` groups=${list.map((g) => label(g, groupName(g))).join(',')}` : ''}\n`,
    );
  }
  return 0;
}

function* runWhoami(tool: Context): Sys<number> {
  const { uid } = yield* sys.getuid();
  const entry = (yield* readTable('/etc/passwd')).find((u) => Number(u[2]) === uid);
  if (!entry)
    return yield* tool.fail(
      tool.busybox ? `unknown uid ${uid}` : `cannot find name for user ID ${uid}`,
    );
  yield* tool.print(`${entry[0]!}\n`);
  return 0;
}

function* runGroups(tool: Context): Sys<number> {
  const { gid } = yield* sys.getuid();
  const group = (yield* readTable('/etc/group')).find((g) => Number(g[2]) === gid);
  yield* tool.print(`${group?.[0] ?? gid}\n`);
  return 0;
}

export const IDENTITY_TOOLS: readonly Tool[] = [
  {
    name: 'id',
    authors: 'Arnold Robbins and David MacKenzie',
    usage: 'id [-ugGnr] [USER]',
    gnuUsage: 'Usage: id [OPTION]... [USER]...',
    run: runId,
  },
  {
    name: 'whoami',
    authors: 'Richard Mlynarik',
    usage: 'whoami',
    gnuUsage: 'Usage: whoami [OPTION]...',
    readsOwnWords: true,
    run: runWhoami,
  },
  {
    name: 'groups',
    usage: 'groups [USER]',
    gnuUsage: 'Usage: groups [OPTION]... [USERNAME]...',
    readsOwnWords: true,
    run: runGroups,
  },
];
