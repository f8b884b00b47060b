/** mkdir, ln, readlink, realpath, mktemp and mkfifo. Models coreutils and BusyBox. */
import {
  applyMode,
  newFolderMode,
  type Sys,
  SysError,
  errnoText,
  sys,
} from '../../kernel/index.ts';
import { normalizePath } from '../../shell/index.ts';
import { attempt, baseName, joinPath, relativePath, resolvePath, statOrNone } from './paths.ts';
import type { Context, Tool } from '../tool.ts';

function* runMkdir(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'm:pv',
    long: { mode: '=m', parents: 'p', verbose: 'v' },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  const wanted = values.get('m');
  const { busybox } = tool;
  const umask = yield* sys.umask(0);
  yield* sys.umask(umask);
  const mode =
    wanted === undefined
      ? undefined
      : busybox
        ? applyMode(wanted, { mode: 0o777, isDirectory: true, umask, busybox })
        : newFolderMode(wanted, umask);
  const say = (path: string) => (reason: string) =>
    `${tool.busybox ? "can't" : 'cannot'} create directory '${path}': ${reason}`;
  const told = function* (path: string): Sys<void> {
    if (!flags.has('v')) return;
    if (tool.busybox) yield* tool.print(`created directory: '${path}'\n`);
    else yield* tool.print(`mkdir: created directory '${path}'\n`);
  };
  for (const path of operands) {
    if (!flags.has('p')) {
      if (!(yield* attempt(tool, sys.mkdir(path, 0o777), say(path)))) continue;
      if (mode !== undefined) yield* sys.chmod(path, mode);
      yield* told(path);
      continue;
    }
    const parts = path.split('/');
    for (let i = 1; i <= parts.length; i++) {
      const step = parts.slice(0, i).join('/');
      if (step === '' || parts[i - 1] === '') continue;
      const there = yield* statOrNone(step);
      if (there?.type === 'dir') continue;
      const shown = tool.busybox && i < parts.length ? `${step}/` : step;
      if (there) {
        const reason = i < parts.length ? 'Not a directory' : 'File exists';
        const named = tool.busybox ? (i < parts.length ? `${step}/` : path) : step;
        yield* tool.warn(say(named)(reason));
        break;
      }
      if (!(yield* attempt(tool, sys.mkdir(step, 0o777), say(tool.busybox ? path : step)))) break;
      yield* told(shown);
      if (i === parts.length && mode !== undefined) yield* sys.chmod(step, mode);
    }
  }
  return tool.status;
}

/** Exits with GNU's error message for a target that must be a directory, as in `cp a b target`, but isn't one. */
export function* refuseTarget(tool: Context, path: string): Sys<never> {
  const stat = yield* sys.attempt(sys.stat(path));
  const reason = errnoText(stat instanceof SysError ? stat.errno : 'ENOTDIR');
  return yield* tool.fail(`target '${path}': ${reason}`);
}

function* runLn(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 'sfnvTbS:' : 'sfnvTbrt:S:',
    long: {
      symbolic: 's',
      force: 'f',
      'no-dereference': 'n',
      verbose: 'v',
      relative: 'r',
      'target-directory': '=t',
      'no-target-directory': 'T',
      backup: '?b',
      suffix: '=S',
    },
  });
  const folder = values.get('t');
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing file operand');
  const last = folder ?? (operands.length > 1 ? operands.at(-1)! : '.');
  const cwd = yield* sys.getcwd();
  const sources = operands.length > 1 && folder === undefined ? operands.slice(0, -1) : operands;
  const into = (yield* statOrNone(last, !flags.has('n')))?.type === 'dir' && !flags.has('T');
  if (folder !== undefined && !into)
    yield* tool.fail(`failed to access '${folder}': No such file or directory`);
  if (sources.length > 1 && !into && !tool.busybox) yield* refuseTarget(tool, last);
  for (const source of sources) {
    const target = into ? joinPath(last, baseName(source)) : last;
    const kind = flags.has('s') ? 'symbolic link' : 'hard link';
    if (flags.has('f') && (yield* statOrNone(target, false)))
      yield* attempt(tool, sys.unlink(target), (r) => `cannot remove '${target}': ${r}`);
    const stat = flags.has('s') ? undefined : yield* statOrNone(source);
    if (!flags.has('s') && (!stat || (stat.type === 'dir' && !tool.busybox))) {
      const reason = 'No such file or directory';
      if (stat) yield* tool.warn(`${source}: hard link not allowed for directory`);
      else
        yield* tool.warn(
          tool.busybox ? `${source}: ${reason}` : `failed to access '${source}': ${reason}`,
        );
      continue;
    }
    const shown = tool.busybox && operands.length === 1 ? baseName(source) : target;
    const place = normalizePath(cwd, target).replace(/\/[^/]*$/, '');
    const text = flags.has('r') ? relativePath(place, normalizePath(cwd, source)) : source;
    const made = yield* attempt(
      tool,
      flags.has('s') ? sys.symlink(text, target) : sys.link(source, target),
      (r) => {
        if (tool.busybox) return `${shown}: ${r}`;
        return flags.has('s')
          ? `failed to create ${kind} '${shown}': ${r}`
          : r === 'File exists'
            ? `failed to create ${kind} '${shown}': ${r}`
            : `failed to create ${kind} '${shown}' => '${source}': ${r}`;
      },
    );
    if (made && flags.has('v'))
      yield* tool.print(`'${target}' ${flags.has('s') || tool.busybox ? '->' : '=>'} '${text}'\n`);
  }
  return tool.status;
}

function* runReadlink(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'fenmqsvz',
    long: {
      canonicalize: 'f',
      'canonicalize-existing': 'e',
      'canonicalize-missing': 'm',
      'no-newline': 'n',
    },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  const end = flags.has('n') ? '' : '\n';
  for (const path of operands) {
    if (flags.has('f') || flags.has('e') || flags.has('m')) {
      const found = flags.has('m')
        ? normalizePath(yield* sys.getcwd(), path)
        : yield* resolvePath(path, flags.has('e') || tool.busybox);
      if (found === undefined) tool.status = 1;
      else yield* tool.print(found + end);
      continue;
    }
    const target = yield* sys.attempt(sys.readlink(path));
    if (target instanceof SysError) {
      tool.status = 1;
      if (flags.has('v')) yield* tool.warn(`${path}: ${errnoText(target.errno)}`);
    } else yield* tool.print(target + end);
  }
  return tool.status;
}

function* runRealpath(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'emsqz',
    long: { 'no-symlinks': 's', 'relative-to': '=to' },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  for (const path of operands) {
    const plain = flags.has('m') || flags.has('s');
    const found = plain
      ? normalizePath(yield* sys.getcwd(), path)
      : yield* resolvePath(path, flags.has('e') || tool.busybox);
    if (found === undefined) yield* tool.warn(`${path}: No such file or directory`);
    else if (values.has('to'))
      yield* tool.print(
        `${relativePath(normalizePath(yield* sys.getcwd(), values.get('to')!), found)}\n`,
      );
    else yield* tool.print(`${found}\n`);
  }
  return tool.status;
}

function* runMktemp(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'dqtup:',
    long: { directory: 'd', quiet: 'q', tmpdir: '?p', 'dry-run': 'u', suffix: '=suffix' },
  });
  const template = operands[0] ?? 'tmp.XXXXXXXXXX';
  const dir = values.get('p') || tool.env['TMPDIR'] || '/tmp';
  const inDir = operands[0] === undefined || flags.has('p') || flags.has('t');
  const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';
  const random = yield* sys.random(16);
  let n = 0;
  if (!/X{3}/.test(template)) yield* tool.fail(`too few X's in template '${template}'`);
  const name = template.replace(/X+(?=[^X]*$)/, (xs) =>
    [...xs].map(() => letters[random[n++ % 16]! % letters.length]!).join(''),
  );
  const path = inDir ? joinPath(dir, name) : name;
  if (flags.has('d'))
    yield* attempt(
      tool,
      sys.mkdir(path, 0o700),
      (r) => `failed to create directory via template '${template}': ${r}`,
    );
  else if (!flags.has('u'))
    yield* attempt(
      tool,
      sys.writeFile(path, '', 0o600),
      (r) => `failed to create file via template '${template}': ${r}`,
    );
  if (tool.status === 0) yield* tool.print(`${path}\n`);
  return tool.status;
}

function* runMkfifo(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: 'm:' });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  for (const path of operands) {
    yield* attempt(tool, sys.mkfifo(path), (r) =>
      tool.busybox ? `${path}: ${r}` : `cannot create fifo '${path}': ${r}`,
    );
  }
  return tool.status;
}

export const FILE_TOOLS: readonly Tool[] = [
  {
    name: 'mkdir',
    longNames: true,
    authors: 'David MacKenzie',
    usage: 'mkdir [-m MODE] [-p] DIRECTORY...',
    gnuUsage: 'Usage: mkdir [OPTION]... DIRECTORY...',
    run: runMkdir,
  },
  {
    name: 'ln',
    authors: 'Mike Parker and David MacKenzie',
    usage: 'ln [-sfnbtv] [-S SUF] TARGET... LINK|DIR',
    gnuUsage: `Usage: ln [OPTION]... [-T] TARGET LINK_NAME
  or:  ln [OPTION]... TARGET
  or:  ln [OPTION]... TARGET... DIRECTORY
  or:  ln [OPTION]... -t DIRECTORY TARGET...`,
    run: runLn,
  },
  {
    name: 'readlink',
    usage: 'readlink [-fnv] FILE',
    gnuUsage: 'Usage: readlink [OPTION]... FILE...',
    run: runReadlink,
  },
  {
    name: 'realpath',
    usage: 'realpath FILE...',
    gnuUsage: 'Usage: realpath [OPTION]... FILE...',
    run: runRealpath,
  },
  {
    name: 'mktemp',
    longNames: true,
    usage: 'mktemp [-dt] [-p DIR] [TEMPLATE]',
    gnuUsage: 'Usage: mktemp [OPTION]... [TEMPLATE]',
    run: runMktemp,
  },
  {
    name: 'mkfifo',
    usage: 'mkfifo [-m MODE] NAME',
    gnuUsage: 'Usage: mkfifo [OPTION]... NAME...',
    run: runMkfifo,
  },
];
