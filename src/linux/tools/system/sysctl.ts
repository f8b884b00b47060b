/** sysctl: /proc/sys settings by their dotted names. Models procps `sysctl.c` and BusyBox. */
import { compareText } from '../../../lib/go-compat/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { type Context, type Tool } from '../tool.ts';
import { append } from '../../shell/index.ts';

const ROOT = '/proc/sys';

const pathOf = (name: string) => `${ROOT}/${name.includes('/') ? name : name.replaceAll('.', '/')}`;

interface Manner {
  readonly valueOnly: boolean;
  readonly nameOnly: boolean;
  readonly quiet: boolean;
}

function* complain(tool: Context, name: string, error: SysError): Sys<void> {
  const reason = errnoText(error.errno);
  if (error.errno !== 'ENOENT')
    yield* tool.warn(
      tool.busybox
        ? `error setting key '${name}': ${reason}`
        : `${error.errno === 'EPERM' ? 'permission denied on' : 'setting'} key "${name}"${error.errno === 'EPERM' ? '' : `: ${reason}`}`,
    );
  else if (tool.busybox) yield* tool.warn(`error: '${name}' is an unknown key`);
  else yield* tool.warn(`cannot stat ${pathOf(name)}: ${reason}`);
}

function* one(tool: Context, word: string, manner: Manner): Sys<void> {
  const mark = word.indexOf('=');
  const name = (mark < 0 ? word : word.slice(0, mark)).trim();
  const path = pathOf(name);
  const failed = yield* sys.attempt(function* () {
    let value = mark < 0 ? undefined : word.slice(mark + 1).trim();
    if (value === undefined) value = (yield* sys.readText(path)).trimEnd();
    else {
      yield* sys.stat(path);
      yield* sys.writeFile(path, `${value}\n`);
      if (manner.quiet) return;
    }
    const shown = name.replaceAll('/', '.');
    if (manner.nameOnly) yield* tool.print(`${shown}\n`);
    else yield* tool.print(manner.valueOnly ? `${value}\n` : `${shown} = ${value}\n`);
  });
  if (failed instanceof SysError) yield* complain(tool, name, failed);
}

function* allNames(folder: string): Sys<string[]> {
  const names: string[] = [];
  const entries = [...(yield* sys.readdir(`${ROOT}${folder}`))];
  entries.sort((a, b) => compareText(a.name, b.name));
  for (const { name, type } of entries) {
    const path = `${folder}/${name}`;
    if (type === 'dir') append(names, yield* allNames(path));
    else names.push(path.slice(1).replaceAll('/', '.'));
  }
  return names;
}

function* runSysctl(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'neNqwap:AX',
    long: { all: 'a', values: 'n', names: 'N', quiet: 'q', write: 'w' },
    refused: 'p',
  });
  const manner = {
    valueOnly: flags.has('n'),
    nameOnly: flags.has('N'),
    quiet: flags.has('q'),
  };
  if (operands.length === 0 && !flags.has('a') && !flags.has('A')) {
    yield* tool.usage(tool.busybox ? undefined : 'no variables specified');
  }
  const words = flags.has('a') || flags.has('A') ? yield* allNames('') : operands;
  for (const word of words) yield* one(tool, word, manner);
  return tool.status;
}

export const sysctl: Tool = {
  name: 'sysctl',
  folder: 'sbin',
  usage: 'sysctl [-enq] { -a | -p [FILE]... | [-w] [KEY[=VALUE]]... }',
  gnuUsage: '\nUsage:\n sysctl [options] [variable[=value] ...]',
  helpOnError: true,
  usageStatus: 0,
  run: runSysctl,
};
