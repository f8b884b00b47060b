/** sed: options, scripts from several sources, in-place editing. Models GNU sed 4.9 and BusyBox `sed.c`. */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { ToolExit, type Context, type Options, type Tool } from '../../tool.ts';
import { SedInput } from './input.ts';
import { SedMachine } from './machine.ts';
import { ScriptReader, SedFault, type Command } from './script.ts';
import { VERSION_TEXT } from './version.ts';
import { printingTo, replaceFile, sibling } from '../../files/replace.ts';
import { resolvePath } from '../../files/paths.ts';

const LONG = {
  quiet: 'n',
  silent: 'n',
  expression: '=e',
  file: '=f',
  'in-place': '?i',
  'regexp-extended': 'E',
  separate: 's',
  'null-data': 'z',
  unbuffered: 'u',
  'line-length': '=l',
  'follow-symlinks': 'follow-symlinks',
  posix: 'posix',
  version: 'version',
  debug: 'debug',
  sandbox: 'sandbox',
};

const BUSYBOX_LONG = {
  'in-place': '?i',
  'regexp-extended': 'E',
  quiet: 'n',
  silent: 'n',
  expression: '=e',
  file: '=f',
  version: 'version',
};

/** A part of the script and where it came from. */
interface Piece {
  readonly text: string;
  readonly file?: string;
}

function* run(tool: Context): Sys<number> {
  const { busybox } = tool;
  const options = yield* tool.options(
    busybox
      ? { short: 'i::rEne:f:', long: BUSYBOX_LONG }
      : { short: 'ni::rEe:f:szul:', long: LONG },
  );
  const { flags } = options;
  if (flags.has('version')) {
    yield* tool.print(busybox ? 'This is not GNU sed version 4.0\n' : VERSION_TEXT);
    return 0;
  }
  const operands = [...options.operands];
  const pieces = (yield* piecesOf(tool, options, operands)).map((piece) => ({
    ...piece,
    text: tool.units(piece.text),
  }));
  if (flags.has('i') && operands.length === 0)
    yield* busybox ? tool.fail('-i requires an argument') : tool.fail('no input files', 4);
  const script = pieces.map(({ text }) => text).join('\n');
  try {
    const extended = flags.has('E') || flags.has('r');
    const commands = new ScriptReader(script, extended, busybox).parse();
    const quiet = flags.has('n') || /^#n(?:\n|$)/.test(script);
    return yield* edit(tool, commands, quiet, operands, options);
  } catch (error) {
    if (!(error instanceof SedFault)) throw error;
    yield* tool.flush();
    yield* tool.say(`sed: ${busybox ? '' : placeOf(pieces, error.at)}${error.message}\n`);
    throw new ToolExit(1);
  }
}

function* piecesOf(tool: Context, options: Options, operands: string[]): Sys<readonly Piece[]> {
  const pieces: Piece[] = [];
  for (const [name, value] of options.all) {
    if (name === 'e') pieces.push({ text: value! });
    if (name !== 'f') continue;
    const text = yield* sys.attempt(value === '-' ? readInput() : sys.readText(value!));
    if (text instanceof SysError) {
      if (tool.busybox) yield* tool.warnFile(value!, text, '');
      else yield* tool.warnFile(`couldn't open file ${value!}`, text);
      throw new ToolExit(1);
    }
    pieces.push({ text: text.replace(/\n$/, ''), file: value! });
  }
  const first = pieces.length > 0 ? undefined : operands.shift();
  if (first !== undefined) return [{ text: first }];
  if (pieces.length > 0) return pieces;
  return yield* tool.usage();
}

function* readInput(): Sys<string> {
  return yield* sys.readText('/dev/stdin');
}

/** Location of a GNU sed parse error: expression and character, or file and line. */
function placeOf(pieces: readonly Piece[], at: number | undefined): string {
  if (at === undefined) return '';
  let from = 0;
  let expression = 0;
  for (const { text, file } of pieces) {
    if (file === undefined) expression++;
    const isHere = at > 0 && at <= from + text.length;
    if (isHere && file !== undefined)
      return `file ${file} line ${text.slice(0, Math.max(0, at - from - 1)).split('\n').length}: `;
    if (isHere) return `-e expression #${expression}, char ${at - from}: `;
    from += text.length + 1;
  }
  return `-e expression #${expression}, char 0: `;
}

function* edit(
  tool: Context,
  commands: readonly Command[],
  quiet: boolean,
  operands: readonly string[],
  { flags, values }: Options,
): Sys<number> {
  const settings = {
    quiet,
    end: flags.has('z') ? '\0' : '\n',
    width: Number(values.get('l') ?? 70),
  };
  const inPlace = flags.has('i');
  const isSeen = flags.has('u') || (yield* sys.isatty(1));
  const machine = new SedMachine(commands, tool, settings);
  yield* machine.openFiles();
  const paths = operands.length > 0 ? operands : ['-'];
  let status = 0;
  for (const group of inPlace || flags.has('s') ? paths.map((path) => [path]) : [paths]) {
    const input = new SedInput(tool, group, settings.end, isSeen);
    if (inPlace && !(yield* canEdit(tool, group[0]!))) {
      status = tool.busybox ? 1 : 4;
      continue;
    }
    let ends = false;
    const run = function* (): Sys<boolean> {
      if (inPlace) machine.beginOutput();
      ends = yield* machine.run(input);
      yield* input.close();
      return input.status === 0;
    };
    if (inPlace && (yield* sys.exists(group[0]!))) {
      const target = flags.has('follow-symlinks') ? yield* resolvePath(group[0]!, true) : undefined;
      yield* rewrite(tool, target ?? group[0]!, values.get('i') ?? '', run());
    } else yield* run();
    status = Math.max(status, input.status);
    if (ends) break;
  }
  yield* machine.finish();
  return machine.status || status;
}

function* canEdit(tool: Context, path: string): Sys<boolean> {
  if (tool.busybox) return true;
  const stat = yield* sys.attempt(sys.stat(path));
  if (stat instanceof SysError || stat.type === 'file') return true;
  yield* tool.warn(`couldn't edit ${path}: not a regular file`);
  return false;
}

/** Replaces a file with the output of `run`. The suffix names the backup, with the file's name for a `*`. */
function* rewrite(tool: Context, path: string, suffix: string, run: Sys<boolean>): Sys<void> {
  const name = path.replace(/^.*\//, '');
  const copy = suffix.includes('*') ? suffix.replaceAll('*', name) : name + suffix;
  const backup = copy.includes('/') ? copy : sibling(path, copy);
  const prefix = tool.busybox ? path : sibling(path, 'sed');
  const failure = yield* replaceFile(
    path,
    (fd) => printingTo(tool, fd, run),
    prefix,
    copy === name ? undefined : backup,
  );
  if (!failure) return;
  const { step, temporary, reason } = failure;
  const texts = tool.busybox
    ? {
        create: `can't create temp file '${temporary}'`,
        write: 'write error',
        rename: `can't move '${temporary}' to '${path}'`,
      }
    : {
        create: `couldn't open temporary file ${temporary}`,
        write: `couldn't flush ${temporary}`,
        rename: `cannot rename ${temporary}`,
      };
  yield* tool.fail(`${texts[step]}: ${reason}`, tool.busybox ? 1 : 4);
}

export const sed: Tool = {
  name: 'sed',
  longNames: true,
  directoryText: '',
  usage: `sed [-i[SFX]] [-nrE] [-f FILE]... [-e CMD]... [FILE]...
or: sed [-i[SFX]] [-nrE] CMD [FILE]...`,
  run,
  gnuUsage: 'Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...',
  helpOnError: true,
};
