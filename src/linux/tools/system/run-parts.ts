/** run-parts: runs all programs in a directory in order. Models debianutils and BusyBox. */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { compareText, linearRegex, statusOf } from '../../shell/index.ts';
import { type Context, type Options, type Tool } from '../tool.ts';

/** Accepted filenames, which exclude backup copies left by editors and packages. */
const PLAIN_NAME = { gnu: /^[A-Za-z0-9_-]+$/, busybox: /^[A-Za-z0-9_.-]+$/ };

function* chosen(
  tool: Context,
  { flags, values }: Options,
  folder: string,
): Sys<string[] | undefined> {
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) {
    const reason = errnoText(entries.errno);
    yield* tool.warn(
      tool.busybox ? `${folder}: ${reason}` : `failed to open directory ${folder}: ${reason}`,
    );
    return undefined;
  }
  const given = values.get('regex');
  const fits =
    given === undefined ? PLAIN_NAME[tool.busybox ? 'busybox' : 'gnu'] : linearRegex(given, '');
  const out: string[] = [];
  for (const { name } of entries) {
    if (name === '.' || name === '..' || !fits.test(name)) continue;
    const path = `${folder}/${name}`;
    const stat = yield* sys.attempt(sys.stat(path));
    if (stat instanceof SysError || stat.type !== 'file') continue;
    if (flags.has('list') || (stat.mode & 0o111) !== 0) out.push(path);
  }
  out.sort(compareText);
  return flags.has('reverse') ? out.reverse() : out;
}

function* runPart(
  tool: Context,
  path: string,
  args: readonly string[],
  isReported: boolean,
): Sys<number> {
  if (isReported) yield* tool.print(`${path}:\n`);
  yield* tool.flush();
  const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
  const started = yield* sys.attempt(
    sys.spawn({ path, argv: [path, ...args], env: tool.env, fds }),
  );
  if (started instanceof SysError) {
    yield* tool.warn(
      tool.busybox
        ? `can't execute '${path}': ${errnoText(started.errno)}`
        : `failed to exec ${path}: ${errnoText(started.errno)}`,
    );
    return 1;
  }
  const status = statusOf(yield* sys.waitpid(started));
  if (status !== 0)
    yield* tool.warn(
      tool.busybox ? `${path}: exit status ${status}` : `${path} exited with return code ${status}`,
    );
  return status;
}

function* runRunParts(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? 'a:u:' : 'a:u:v',
    long: {
      test: 'test',
      list: 'list',
      reverse: 'reverse',
      'exit-on-error': 'exit',
      arg: '=a',
      umask: '=u',
      ...(tool.busybox
        ? {}
        : { regex: '=regex', report: 'report', verbose: 'v', lsbsysinit: 'lsb' }),
    },
  });
  const { flags, values, all, operands } = options;
  if (operands.length !== 1) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  const parts = yield* chosen(tool, options, operands[0]!);
  if (!parts) return tool.busybox ? 0 : 1;
  if (flags.has('test') || flags.has('list')) {
    for (const path of parts) yield* tool.print(`${path}\n`);
    return 0;
  }
  if (values.has('u')) yield* sys.umask(parseInt(values.get('u')!, 8));
  const args = all.filter(([name]) => name === 'a').map(([, value]) => value!);
  let result = 0;
  for (const path of parts) {
    if (flags.has('v')) yield* tool.say(`run-parts: executing ${[path, ...args].join(' ')}\n`);
    const status = yield* runPart(tool, path, args, flags.has('report'));
    if (status === 0) continue;
    result = 1;
    if (flags.has('exit')) break;
  }
  return result;
}

export const runParts: Tool = {
  name: 'run-parts',
  longNames: true,
  usage:
    'run-parts [-a ARG]... [-u UMASK] [--reverse] [--test] [--exit-on-error] [--list] DIRECTORY',
  run: runRunParts,
};
