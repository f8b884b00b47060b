/** install, link, unlink. Models coreutils and BusyBox. */
import { english } from '../../../lib/base/index.ts';
import { applyMode, errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { ByteInput, ByteOutput } from './byte-streams.ts';
import { attempt, baseName, joinPath, statOrNone } from './paths.ts';
import { idOf } from './owners.ts';
import type { Context, Tool } from '../tool.ts';

function* ownerOf(
  tool: Context,
  name: string | undefined,
  kind: 'user' | 'group',
): Sys<number | undefined> {
  if (name === undefined) return undefined;
  const id = yield* idOf(name, kind);
  return (
    id ?? (yield* tool.fail(tool.busybox ? `unknown ${kind} ${name}` : `invalid ${kind} '${name}'`))
  );
}

function* runInstall(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'bcCdDm:o:g:psS:t:Tv',
    long: { directory: 'd', mode: '=m', owner: '=o', group: '=g', verbose: 'v' },
  });
  const { flags, values } = options;
  for (const letter of 'bCsS')
    if (flags.has(letter)) yield* sys.notice('install', english`${`-${letter}`} has no effect`);
  const operands = [...options.operands];
  const { busybox } = tool;
  if (operands.length === 0) yield* tool.usage(busybox ? undefined : 'missing file operand');
  const mode = applyMode(values.get('m') ?? '755', { mode: 0, isDirectory: false, umask: 0 });
  if (mode === undefined) return yield* tool.fail(`invalid mode '${values.get('m')!}'`);
  const uid = yield* ownerOf(tool, values.get('o'), 'user');
  const gid = yield* ownerOf(tool, values.get('g'), 'group');
  const setAttributes = function* (path: string): Sys<void> {
    const old = yield* sys.stat(path);
    if (uid !== undefined || gid !== undefined)
      yield* sys.chown(path, uid ?? old.uid, gid ?? old.gid);
    if (old.mode !== mode) yield* sys.chmod(path, mode);
  };
  if (flags.has('d')) {
    for (const path of operands) {
      yield* sys.makeDirectories(path);
      yield* setAttributes(path);
    }
    return 0;
  }
  const last = values.get('t') ?? operands.pop()!;
  if (operands.length === 0)
    yield* tool.usage(busybox ? undefined : `missing destination file operand after '${last}'`);
  const into = values.has('t') || (!flags.has('T') && (yield* statOrNone(last))?.type === 'dir');
  if (operands.length > 1 && !into) return yield* tool.fail(`target '${last}' is not a directory`);
  if (flags.has('D') && last.includes('/'))
    yield* sys.makeDirectories(values.has('t') ? last : last.replace(/\/[^/]*$/, ''));
  for (const source of operands) {
    const target = into ? joinPath(last, baseName(source)) : last;
    const stat = yield* statOrNone(source);
    if (!stat) {
      const reason = 'No such file or directory';
      yield* tool.warn(`${busybox ? "can't" : 'cannot'} stat '${source}': ${reason}`);
      continue;
    }
    const copy = function* (): Sys<void> {
      const input = new ByteInput(tool, yield* sys.open(source, { read: true }));
      // A source that can't be read leaves the target as it is.
      yield* input.peek(1);
      if (yield* statOrNone(target)) yield* sys.unlink(target);
      const output = new ByteOutput(tool, yield* sys.open(target, { write: true, create: true }));
      yield* input.copy(Infinity, output);
      yield* output.end();
      yield* sys.close(input.fd);
      yield* setAttributes(target);
      if (flags.has('p')) yield* sys.utimes(target, stat.atimeUs, stat.mtimeUs);
    };
    const verb = busybox ? "can't create" : 'cannot create regular file';
    const made = yield* attempt(tool, copy(), (reason) => `${verb} '${target}': ${reason}`);
    if (made && flags.has('v')) yield* tool.print(`'${source}' -> '${target}'\n`);
  }
  return tool.status;
}

/** Runs `link` or `unlink`, depending on the name that the tool was invoked as. */
function* runLink(tool: Context): Sys<number> {
  const { busybox, name } = tool;
  const { operands } = yield* tool.options({ short: '' });
  const wanted = name === 'link' ? 2 : 1;
  const [path = '', made = ''] = operands;
  if (operands.length !== wanted) {
    if (busybox) yield* tool.usage();
    if (operands.length === 0) yield* tool.usage('missing operand');
    if (operands.length < wanted) yield* tool.usage(`missing operand after '${path}'`);
    yield* tool.usage(`extra operand '${operands[wanted]!}'`);
  }
  const failed = yield* sys.attempt(name === 'link' ? sys.link(path, made) : sys.unlink(path));
  if (failed instanceof SysError) {
    const reason = errnoText(failed.errno);
    if (name === 'unlink')
      return yield* tool.fail(
        `${busybox ? "can't remove file" : 'cannot unlink'} '${path}': ${reason}`,
      );
    const verb = busybox ? "can't create hardlink" : 'cannot create link';
    return yield* tool.fail(`${verb} '${made}' to '${path}': ${reason}`);
  }
  return 0;
}

export const INSTALL_TOOLS: readonly Tool[] = [
  {
    name: 'install',
    longNames: true,
    usage: 'install [-cdDsp] [-o USER] [-g GRP] [-m MODE] [-t DIR] [SOURCE]... DEST',
    gnuUsage: `Usage: install [OPTION]... [-T] SOURCE DEST
  or:  install [OPTION]... SOURCE... DIRECTORY
  or:  install [OPTION]... -t DIRECTORY SOURCE...
  or:  install [OPTION]... -d DIRECTORY...`,
    run: runInstall,
  },
  {
    name: 'link',
    usage: 'link FILE LINK',
    gnuUsage: 'Usage: link FILE1 FILE2',
    run: runLink,
  },
  {
    name: 'unlink',
    usage: 'unlink FILE',
    gnuUsage: 'Usage: unlink FILE',
    run: runLink,
  },
];
