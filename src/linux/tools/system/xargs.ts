/** xargs, which starts each command as soon as its arguments have arrived. Models findutils and BusyBox. */
import { decodeUtf8 } from '../../../lib/base';
import { errnoText, sys, SysError, type Sys, type WaitStatus } from '../../kernel';
import { statusOf, textOf } from '../../shell';
import { startCommand } from './run-command';
import { repeat, SHORT_BYTES } from '../stream';
import { LineReader } from '../text/lines';
import { ToolExit, type Context, type Options, type Tool } from '../tool';

/** Splits input into words as xargs does: at whitespace, honoring quotes and backslashes. */
function splitInput(text: string): { readonly words: string[]; readonly unmatched?: string } {
  const out: string[] = [];
  let word: string | undefined;
  for (let i = 0; i < text.length; i++) {
    const ch = text[i]!;
    if (/\s/.test(ch)) {
      if (word !== undefined) out.push(word);
      word = undefined;
    } else if (ch === '"' || ch === "'") {
      const end = text.indexOf(ch, i + 1);
      if (end < 0) return { words: out, unmatched: ch === '"' ? 'double' : 'single' };
      word = (word ?? '') + text.slice(i + 1, end);
      i = end;
    } else if (ch === '\\' && i + 1 < text.length) word = (word ?? '') + text[++i]!;
    else word = (word ?? '') + ch;
  }
  if (word !== undefined) out.push(word);
  return { words: out };
}

/** `-p`: shows the command and prompts on the terminal. */
function* agreed(tool: Context, argv: readonly string[]): Sys<boolean> {
  yield* tool.say(argv.join(' '));
  const fd = yield* sys.attempt(sys.open('/dev/tty', { read: true }));
  if (fd instanceof SysError) {
    const reason = errnoText(fd.errno);
    return yield* tool.fail(
      tool.busybox
        ? `can't open '/dev/tty': ${reason}`
        : `failed to open /dev/tty for reading: ${reason}`,
    );
  }
  yield* tool.say(' ?...');
  const line = decodeUtf8(yield* sys.read(fd));
  yield* sys.close(fd);
  return /^[yY]/.test(line);
}

function* inputOf(tool: Context, path: string | undefined): Sys<number> {
  const result = path === undefined ? 0 : yield* sys.attempt(sys.open(path, { read: true }));
  if (!(result instanceof SysError)) return result;
  const reason = errnoText(result.errno);
  return yield* tool.fail(
    tool.busybox
      ? `can't open '${path}': ${reason}`
      : `Cannot open input file '${path}': ${reason}`,
  );
}

/** Numeric options and their minimum values. */
const NUMBERS = [
  ['n', 1],
  ['L', 1],
  ['s', 1],
  ['P', 0],
] as const;

function* checkNumber(
  tool: Context,
  name: string,
  text: string | undefined,
  least: number,
): Sys<void> {
  if (text === undefined || (/^\d+$/.test(text) && Number(text) >= least)) return;
  if (tool.busybox)
    yield* tool.fail(
      text === '0' ? `number 0 is not in ${least}..2147483647 range` : `invalid number '${text}'`,
    );
  yield* tool.usage(
    /^-?\d+$/.test(text)
      ? `value ${text} for -${name} option should be >= ${least}`
      : `invalid number "${text}" for -${name} option`,
  );
}

const WORDS_MAX = 5000;

/** The command line that is being filled, and the commands that run. */
class Commands {
  readonly state = { words: [] as string[], bytes: 0, lines: 0, running: 0, started: 0, status: 0 };
  private readonly command: readonly string[];

  constructor(
    private readonly tool: Context,
    private readonly options: Options,
    private readonly stdin: number,
  ) {
    this.command = options.operands.length > 0 ? options.operands : ['echo'];
  }

  *add(word: string): Sys<void> {
    const { state, command } = this;
    const { values } = this.options;
    const replaced = values.get('I');
    if (replaced !== undefined)
      return yield* this.start(command.map((own) => own.replaceAll(replaced || '{}', () => word)));
    // For the -s size limit, each word counts as its length plus a terminating NUL.
    const used = command.join(' ').length + state.bytes + word.length + 2;
    if (used > Number(values.get('s') ?? Infinity)) yield* this.flush();
    state.bytes += word.length + 1;
    if (state.words.push(word) >= Number(values.get('n') ?? WORDS_MAX)) yield* this.flush();
  }

  *endLine(): Sys<void> {
    if (++this.state.lines >= Number(this.options.values.get('L') ?? Infinity)) yield* this.flush();
  }

  /** Starts the command with the words so far, if there are any. */
  *flush(): Sys<void> {
    const { words } = this.state;
    Object.assign(this.state, { words: [], bytes: 0, lines: 0 });
    if (words.length > 0) yield* this.start([...this.command, ...words]);
  }

  /** Starts the last command, and returns the exit status once all have ended. */
  *end(): Sys<number> {
    const { flags } = this.options;
    yield* this.flush();
    if (this.state.started === 0 && !['r', 'I', 'L'].some((flag) => flags.has(flag)))
      yield* this.start(this.command);
    while (this.state.running > 0) yield* this.wait();
    return this.state.status;
  }

  private *start(argv: readonly string[]): Sys<void> {
    const { tool, state } = this;
    const { flags, values } = this.options;
    state.started++;
    if (flags.has('p')) {
      if (!(yield* agreed(tool, argv))) return;
    } else if (flags.has('t')) yield* sys.write(2, `${argv.join(' ')}\n`);
    const started = yield* startCommand(tool, argv, this.stdin);
    if (typeof started === 'number') throw new ToolExit(started);
    state.running++;
    const most = Number(values.get('P') ?? 1);
    if (most > 0 && state.running >= most) yield* this.wait();
    while (state.running > 0) {
      const ended = yield* sys.waitpidNow(-1);
      if (!ended) break;
      yield* this.note(ended);
    }
  }

  private *wait(): Sys<void> {
    yield* this.note(yield* sys.waitpid(-1));
  }

  private *note(ended: WaitStatus): Sys<void> {
    const status = statusOf(ended);
    this.state.running--;
    if (status === 255)
      yield* this.tool.fail(`${this.command[0]!}: exited with status 255; aborting`, 124);
    if (status === 126 || status === 127) throw new ToolExit(status);
    if (status > 0) this.state.status = 123;
  }
}

/** The character after each item of `-0` and `-d`, which is taken as it is. */
function delimiterOf({ flags, values }: Options): string | undefined {
  if (flags.has('0')) return '\0';
  const given = values.get('d');
  return given?.replace('\\n', '\n').replace('\\t', '\t').replace('\\0', '\0');
}

/** Passes the next line's words to `commands`. Returns false at the end of the input. */
function* readWords(
  tool: Context,
  options: Options,
  reader: LineReader,
  commands: Commands,
): Sys<boolean> {
  const line = yield* reader.next();
  if (!line) return false;
  let text = textOf(line.text);
  if (delimiterOf(options) !== undefined) {
    yield* commands.add(text);
    yield* commands.endLine();
    return true;
  }
  // A backslash makes the newline part of a word.
  while (/(^|[^\\])(\\\\)*\\$/.test(text.slice(-64)) && !(yield* reader.isOver()))
    text += `\n${textOf((yield* reader.next())!.text)}`;
  if (text.trim() === '') return true;
  const { words, unmatched } = options.flags.has('I') ? { words: [text.trim()] } : splitInput(text);
  for (const word of words) {
    if (word !== '' && word === options.values.get('E')) return false;
    yield* commands.add(word);
  }
  if (unmatched !== undefined) {
    const why = '; by default quotes are special to xargs unless you use the -0 option';
    yield* tool.warn(`unmatched ${unmatched} quote${tool.busybox ? '' : why}`);
    if (!tool.busybox) yield* commands.flush();
    throw new ToolExit(1);
  }
  yield* commands.endLine();
  return true;
}

function* runXargs(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? '0rtpe::n:s:I:E:P:xa:' : '0rtpe::E:n:L:l::s:I:i::P:xd:a:',
    long: {
      null: '0',
      'no-run-if-empty': 'r',
      verbose: 't',
      'max-args': '=n',
      'max-procs': '=P',
      replace: '?I',
      delimiter: '=d',
      'arg-file': '=a',
      'max-lines': '=L',
    },
    posix: true,
  });
  const { values } = options;
  const fd = yield* inputOf(tool, values.get('a'));
  for (const [name, least] of NUMBERS) yield* checkNumber(tool, name, values.get(name), least);
  const end = delimiterOf(options) ?? '\n';
  if (end.length !== 1)
    yield* tool.fail(
      `Invalid input delimiter specification ${end}: the delimiter must be either a single character or an escape sequence starting with \\.`,
    );
  const reader = new LineReader(tool, fd, false, end);
  const commands = new Commands(tool, options, yield* sys.open('/dev/null', { read: true }));
  const { state } = commands;
  // Each command adds as much to the journal as a chunk of input does.
  const progress = () => reader.state.totalBytes + state.started * SHORT_BYTES;
  const how = { states: [reader.state, state], cost: { byte: 0, line: 1 }, progress };
  yield* repeat(tool, how, () => readWords(tool, options, reader, commands));
  return yield* commands.end();
}

export const xargs: Tool = {
  name: 'xargs',
  longNames: true,
  usage: 'xargs [OPTIONS] [PROG ARGS]',
  gnuUsage: 'Usage: xargs [OPTION]... COMMAND [INITIAL-ARGS]...',
  run: runXargs,
};
