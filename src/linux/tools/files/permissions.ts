/** chmod, chown and chgrp. Models coreutils and BusyBox. */
import { applyMode, deeper, type FileStat, type Sys, sys } from '../../kernel/index.ts';
import { permissionText } from './mode.ts';
import { idOf } from './owners.ts';
import { attempt, joinPath, statOrNone } from './paths.ts';
import type { Context, Tool } from '../tool.ts';

interface Change {
  readonly what: 'permissions' | 'ownership' | 'group';
  readonly isRecursive: boolean;
  /** Changes a symlink, not its target. */
  readonly isOfLinks?: boolean;
  apply(path: string, stat: FileStat): Sys<void>;
}

/** Changes a file or a tree. An error names the file that failed, and doesn't end the walk. */
function* changeAll(tool: Context, path: string, change: Change): Sys<void> {
  const { what, isRecursive, isOfLinks } = change;
  const step = (doing: string, work: Sys<unknown>) =>
    attempt(tool, work, (reason) => `${tool.busybox ? path : `${doing} '${path}'`}: ${reason}`);
  let followed: FileStat | undefined;
  let isTree = false;
  function* look(): Sys<void> {
    const stat = yield* sys.lstat(path);
    const leads = stat.type === 'symlink' && !isOfLinks;
    followed = !leads ? stat : isRecursive ? yield* statOrNone(path) : yield* sys.stat(path);
    isTree = isRecursive && stat.type === 'dir';
  }
  function* descend(): Sys<void> {
    for (const { name } of yield* sys.readdir(path))
      if (name !== '.' && name !== '..')
        yield* deeper(changeAll(tool, joinPath(path, name), change));
  }
  yield* step('cannot access', look());
  if (!followed) return;
  // chmod changes a directory before its contents, and chown after them.
  const isFirst = what === 'permissions';
  if (isTree && !isFirst && !(yield* step('cannot read directory', descend()))) return;
  yield* step(`changing ${what} of`, change.apply(path, followed));
  if (isTree && isFirst) yield* step('cannot read directory', descend());
}

function* runChmod(tool: Context): Sys<number> {
  // In `chmod -x FILE` or `chmod -w FILE`, the argument with the dash is a mode, not an option.
  const args = tool.args;
  const modeAt = args.findIndex((a) => /^-[rwxXst]+$/.test(a));
  const { flags, values, operands } = yield* tool.options(
    {
      short: 'Rcvf',
      long: {
        recursive: 'R',
        verbose: 'v',
        changes: 'c',
        ...(tool.busybox ? {} : { reference: '=reference' }),
      },
    },
    args.filter((_, i) => i !== modeAt),
  );
  const list = [...operands];
  let text = modeAt >= 0 ? args[modeAt]! : values.has('reference') ? '' : list.shift();
  if (text === undefined) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  if (list.length === 0)
    yield* tool.usage(tool.busybox ? undefined : `missing operand after '${text!}'`);
  if (values.has('reference'))
    text = ((yield* sys.stat(values.get('reference')!)).mode & 0o7777).toString(8);
  const { busybox } = tool;
  const umask = yield* sys.umask(0);
  yield* sys.umask(umask);
  if (applyMode(text!, { mode: 0, isDirectory: false }) === undefined) {
    if (tool.busybox) return yield* tool.fail(`invalid mode '${text!}'`);
    yield* tool.usage(`invalid mode: '${text!}'`);
  }
  function* apply(p: string, stat: FileStat): Sys<void> {
    const isDirectory = stat.type === 'dir';
    const mode = applyMode(text!, { mode: stat.mode, isDirectory, umask, busybox })!;
    yield* sys.chmod(p, mode);
    const octal = (m: number) => m.toString(8).padStart(4, '0');
    if (!flags.has('v') && !(flags.has('c') && mode !== stat.mode)) return;
    if (tool.busybox)
      yield* tool.print(`mode of '${p}' changed to ${octal(mode)} (${permissionText(mode)})\n`);
    else if (mode === stat.mode)
      yield* tool.print(`mode of '${p}' retained as ${octal(mode)} (${permissionText(mode)})\n`);
    else
      yield* tool.print(
        `mode of '${p}' changed from ${octal(stat.mode)} (${permissionText(stat.mode)}) to ${octal(mode)} (${permissionText(mode)})\n`,
      );
  }
  for (const path of list)
    yield* changeAll(tool, path, { what: 'permissions', isRecursive: flags.has('R'), apply });
  return tool.status;
}

function* runChown(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'Rhvcf',
    long: { recursive: 'R', 'no-dereference': 'h' },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  if (operands.length === 1)
    yield* tool.usage(tool.busybox ? undefined : `missing operand after '${operands[0]!}'`);
  const spec = tool.name === 'chgrp' ? `:${operands[0]!}` : operands[0]!;
  const [user, group] = spec.split(/[:.]/) as [string, string | undefined];
  const find = function* (name: string, kind: 'user' | 'group'): Sys<number | undefined> {
    if (name === '') return undefined;
    const id = yield* idOf(name, kind);
    if (id !== undefined) return id;
    if (tool.busybox)
      return yield* tool.fail(
        user !== '' && kind === 'group' ? `unknown user/group ${spec}` : `unknown ${kind} ${name}`,
      );
    return yield* tool.fail(`invalid ${kind}: '${tool.name === 'chgrp' ? name : spec}'`);
  };
  const uid = yield* find(user, 'user');
  const gid = group === undefined ? undefined : yield* find(group, 'group');
  const change: Change = {
    what: uid === undefined ? 'group' : 'ownership',
    isRecursive: flags.has('R'),
    isOfLinks: flags.has('h'),
    *apply(path, stat) {
      yield* sys.chown(path, uid ?? stat.uid, gid ?? stat.gid, !flags.has('h'));
    },
  };
  for (const path of operands.slice(1)) yield* changeAll(tool, path, change);
  return tool.status;
}

export const PERMISSION_TOOLS: readonly Tool[] = [
  {
    name: 'chmod',
    authors: 'David MacKenzie and Jim Meyering',
    usage: 'chmod [-Rcvf] MODE[,MODE]... FILE...',
    gnuUsage: `Usage: chmod [OPTION]... MODE[,MODE]... FILE...
  or:  chmod [OPTION]... OCTAL-MODE FILE...`,
    run: runChmod,
  },
  {
    name: 'chown',
    longNames: true,
    usage: 'chown [-RhLHPcvf]... USER[:[GRP]] FILE...',
    gnuUsage: 'Usage: chown [OPTION]... [OWNER][:[GROUP]] FILE...',
    run: runChown,
  },
  {
    name: 'chgrp',
    longNames: true,
    usage: 'chgrp [-RhLHPcvf]... GROUP FILE...',
    gnuUsage: 'Usage: chgrp [OPTION]... GROUP FILE...',
    run: runChown,
  },
];
