/** find: the directory traversal. Models findutils and BusyBox. */
import { deeper, errnoText, sys, SysError, type Sys } from '../../kernel';
import { ExpressionReader, type Item, type Plan, type Test } from './find-expression';
import { joinPath, statOrNone } from './paths';
import { runCommand } from '../system/run-command';
import type { Context, Tool } from '../tool';

function* walk(tool: Context, item: Item, test: Test, plan: Plan): Sys<void> {
  if (plan.quit) return;
  plan.pruned = false;
  const inside = item.depth >= plan.minDepth;
  if (!plan.depthFirst && inside) yield* test(item);
  const pruned = plan.pruned;
  if (item.stat.type === 'dir' && item.depth < plan.maxDepth && !pruned && !plan.quit) {
    const found = yield* sys.attempt(sys.readdir(item.path));
    if (found instanceof SysError) {
      const shown = tool.busybox ? item.path : `'${item.path}'`;
      yield* tool.warn(`${shown}: ${errnoText(found.errno)}`);
    }
    const entries = found instanceof SysError ? [] : found;
    for (const { name } of entries) {
      if (name === '.' || name === '..') continue;
      const path = joinPath(item.path, name);
      const stat =
        (plan.follow ? yield* statOrNone(path) : undefined) ?? (yield* statOrNone(path, false));
      if (stat)
        yield* deeper(
          walk(tool, { path, name, stat, depth: item.depth + 1, start: item.start }, test, plan),
        );
    }
  }
  if (plan.depthFirst && inside) yield* test(item);
}

function* runFind(tool: Context): Sys<number> {
  let args = [...tool.args];
  const plan: Plan = {
    minDepth: 0,
    maxDepth: Infinity,
    depthFirst: false,
    follow: false,
    pruned: false,
    quit: false,
    hasAction: false,
    batches: [],
  };
  while (/^-[LHP]$/.test(args[0] ?? '')) plan.follow = args.shift() === '-L';
  const cut = args.findIndex((a) => a.startsWith('-') || a === '(' || a === '!');
  const paths = cut < 0 ? args : args.slice(0, cut);
  args = cut < 0 ? [] : args.slice(cut);
  const reader = new ExpressionReader(tool, args, plan, (yield* sys.clock()).unixUs);
  let test = yield* reader.parse();
  if (!plan.hasAction) {
    const inner = test;
    test = function* (item) {
      if (yield* inner(item)) yield* tool.print(`${item.path}\n`);
      return true;
    };
  }
  for (const path of paths.length > 0 ? paths : ['.']) {
    const stat = yield* sys.attempt(sys.lstat(path));
    if (stat instanceof SysError) {
      yield* tool.warn(
        tool.busybox ? `${path}: ${errnoText(stat.errno)}` : `'${path}': ${errnoText(stat.errno)}`,
      );
      continue;
    }
    const name = path.replace(/\/+$/, '').replace(/^.*\//, '') || '/';
    yield* walk(tool, { path, name, stat, depth: 0, start: path }, test, plan);
  }
  for (const batch of plan.batches) {
    if (batch.paths.length > 0 && (yield* runCommand(tool, [...batch.argv, ...batch.paths])) !== 0)
      tool.status = 1;
  }
  return tool.status;
}

export const find: Tool = {
  name: 'find',
  readsOwnWords: true,
  usage: `find [-HL] [PATH]... [OPTIONS] [ACTIONS]

Search for files and perform actions on them.
First failed action stops processing of current file.
Defaults: PATH is current directory, action is '-print'

	-L,-follow	Follow symlinks
	-H		...on command line only
	-xdev		Don't descend directories on other filesystems
	-maxdepth N	Descend at most N levels. -maxdepth 0 applies
			actions to command line arguments only
	-mindepth N	Don't act on first N levels
	-depth		Act on directory *after* traversing it

Actions:
	( ACTIONS )	Group actions for -o / -a
	! ACT		Invert ACT's success/failure
	ACT1 [-a] ACT2	If ACT1 fails, stop, else do ACT2
	ACT1 -o ACT2	If ACT1 succeeds, stop, else do ACT2
			Note: -a has higher priority than -o
	-name PATTERN	Match file name (w/o directory name) to PATTERN
	-iname PATTERN	Case insensitive -name
	-path PATTERN	Match path to PATTERN
	-ipath PATTERN	Case insensitive -path
	-regex PATTERN	Match path to regex PATTERN
	-type X		File type is X (one of: f,d,l,b,c,s,p)
	-executable	File is executable
	-perm MASK	At least one mask bit (+MASK), all bits (-MASK),
			or exactly MASK bits are set in file's mode
	-mtime DAYS	mtime is greater than (+N), less than (-N),
			or exactly N days in the past
	-atime DAYS	atime +N/-N/N days in the past
	-ctime DAYS	ctime +N/-N/N days in the past
	-mmin MINS	mtime is greater than (+N), less than (-N),
			or exactly N minutes in the past
	-amin MINS	atime +N/-N/N minutes in the past
	-cmin MINS	ctime +N/-N/N minutes in the past
	-newer FILE	mtime is more recent than FILE's
	-inum N		File has inode number N
	-samefile FILE	File is same as FILE
	-user NAME/ID	File is owned by given user
	-group NAME/ID	File is owned by given group
	-size N[bck]	File size is N (c:bytes,k:kbytes,b:512 bytes(def.))
			+/-N: file size is bigger/smaller than N
	-links N	Number of links is greater than (+N), less than (-N),
			or exactly N
	-empty		Match empty file/directory
	-prune		If current file is directory, don't descend into it
If none of the following actions is specified, -print is assumed
	-print		Print file name
	-print0		Print file name, NUL terminated
	-exec CMD ARG ;	Run CMD with all instances of {} replaced by
			file name. Fails if CMD exits with nonzero
	-exec CMD ARG + Run CMD with {} replaced by list of file names
	-delete		Delete current file/directory. Turns on -depth option
	-quit		Exit`,
  run: runFind,
};
