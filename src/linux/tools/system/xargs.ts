/** xargs, which starts each command as soon as its arguments have arrived. Models findutils and BusyBox. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys, type WaitStatus } from '../../kernel/index.ts';
import { statusOf, textOf } from '../../shell/index.ts';
import { startCommand } from './run-command.ts';
import { readSettings, type Settings } from './xargs-options.ts';
import { repeat, SHORT_BYTES } from '../stream.ts';
import { LineReader } from '../text/lines.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

/** Splits input into words at whitespace, honoring quotes and backslashes. For `-I`, the line is one word. */
function splitInput(
  text: string,
  isOneWord: boolean,
): { readonly words: string[]; readonly unmatched?: string } {
  const out: string[] = [];
  let word: string | undefined;
  for (let i = 0; i < text.length; i++) {
    const ch = text[i]!;
    if (/\s/.test(ch) && !(isOneWord && word !== undefined)) {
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

const WORDS_MAX = 5000;

/** For the `-s` limit, each word counts as its length plus a terminating NUL. */
const sizeOf = (words: readonly string[]) => words.reduce((sum, word) => sum + word.length + 1, 0);

/** The command line that is being filled, and the commands that run. */
class Commands {
  private readonly tool: Context;
  private readonly settings: Settings;
  private readonly stdin: number;
  readonly state = { words: [] as string[], bytes: 0, lines: 0, running: 0, started: 0, status: 0 };

  constructor(tool: Context, settings: Settings, stdin: number) {
    this.tool = tool;
    this.settings = settings;
    this.stdin = stdin;
  }

  *add(word: string): Sys<void> {
    const { state, tool } = this;
    const { command, replaced, maxWords, maxBytes, isStrict } = this.settings;
    if (replaced !== undefined) return yield* this.startWith(replaced, word);
    const room = maxBytes - sizeOf(command);
    if (sizeOf([word]) > room) {
      if (!isStrict) yield* this.flush();
      yield* tool.fail('argument line too long');
    }
    if (state.bytes + sizeOf([word]) > room) {
      if (isStrict && (maxWords ?? this.settings.maxLines))
        yield* tool.fail('argument list too long');
      yield* this.flush();
    }
    state.bytes += sizeOf([word]);
    if (state.words.push(word) >= (maxWords ?? WORDS_MAX)) yield* this.flush();
  }

  /** `-I`. Only BusyBox also replaces text in the program's name. */
  private *startWith(replaced: string, word: string): Sys<void> {
    const { tool, settings } = this;
    const argv = settings.command.map((own, i) =>
      i > 0 || tool.busybox ? own.replaceAll(replaced, () => word) : own,
    );
    if (sizeOf(argv) > settings.maxBytes) {
      const isLine = tool.busybox || sizeOf([argv[0]!, word]) > settings.maxBytes;
      yield* tool.fail(`argument ${isLine ? 'line' : 'list'} too long`);
    }
    yield* this.start(argv);
  }

  *endLine(): Sys<void> {
    if (++this.state.lines >= (this.settings.maxLines ?? Infinity)) yield* this.flush();
  }

  /** Starts the command with the words so far, if there are any. */
  *flush(): Sys<void> {
    const { words } = this.state;
    Object.assign(this.state, { words: [], bytes: 0, lines: 0 });
    if (words.length > 0) yield* this.start([...this.settings.command, ...words]);
  }

  /** Starts the last command, and returns the exit status once all have ended. */
  *end(): Sys<number> {
    const { flags, replaced, command } = this.settings;
    yield* this.flush();
    if (this.state.started === 0 && !flags.has('r') && replaced === undefined)
      yield* this.start(command);
    while (this.state.running > 0) yield* this.wait();
    return this.state.status;
  }

  private *start(argv: readonly string[]): Sys<void> {
    const { tool, state } = this;
    const { flags, maxProcesses } = this.settings;
    state.started++;
    if (flags.has('p')) {
      if (!(yield* agreed(tool, argv))) return;
    } else if (flags.has('t')) yield* sys.write(2, `${argv.join(' ')}\n`);
    const started = yield* startCommand(tool, argv, this.stdin);
    if (typeof started === 'number') throw new ToolExit(started);
    state.running++;
    if (maxProcesses > 0 && state.running >= maxProcesses) yield* this.wait();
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
      yield* this.tool.fail(`${this.settings.command[0]!}: exited with status 255; aborting`, 124);
    if (status === 126 || status === 127) throw new ToolExit(status);
    if (status > 0) this.state.status = 123;
  }
}

/** Passes the next line's words to `commands`. Returns false at the end of the input. */
function* readWords(
  tool: Context,
  { delimiter, replaced, endWord }: Settings,
  reader: LineReader,
  commands: Commands,
): Sys<boolean> {
  const line = yield* reader.next();
  if (!line) return false;
  let text = textOf(line.text);
  if (delimiter !== undefined) {
    yield* commands.add(text);
    yield* commands.endLine();
    return true;
  }
  // A backslash makes the newline part of a word.
  while (/(^|[^\\])(\\\\)*\\$/.test(text.slice(-64)) && !(yield* reader.isOver()))
    text += `\n${textOf((yield* reader.next())!.text)}`;
  if (text.trim() === '') return true;
  const { words, unmatched } =
    tool.busybox && replaced !== undefined
      ? { words: [text.trimStart()] }
      : splitInput(text, replaced !== undefined);
  for (const word of words) {
    if (word !== '' && word === endWord) return false;
    yield* commands.add(word);
  }
  if (unmatched !== undefined) {
    const why = '; by default quotes are special to xargs unless you use the -0 option';
    yield* tool.warn(`unmatched ${unmatched} quote${tool.busybox ? '' : why}`);
    if (!tool.busybox) yield* commands.flush();
    throw new ToolExit(1);
  }
  // For -L, a line that ends with a space continues on the next one.
  if (!/[ \t]$/.test(text)) yield* commands.endLine();
  return true;
}

function* runXargs(tool: Context): Sys<number> {
  const settings = yield* readSettings(tool);
  const fd = yield* inputOf(tool, settings.path);
  if (sizeOf(settings.command) > settings.maxBytes)
    yield* tool.fail(
      `${tool.busybox ? "can't" : 'cannot'} fit single argument within argument list size limit`,
    );
  const reader = new LineReader(tool, fd, false, settings.delimiter);
  const commands = new Commands(tool, settings, yield* sys.open('/dev/null', { read: true }));
  const { state } = commands;
  // Each command adds as much to the journal as a chunk of input does.
  const progress = () => reader.state.totalBytes + state.started * SHORT_BYTES;
  const how = { states: [reader.state, state], cost: { byte: 0, line: 1 }, progress };
  yield* repeat(tool, how, () => readWords(tool, settings, reader, commands));
  return yield* commands.end();
}

export const xargs: Tool = {
  name: 'xargs',
  longNames: true,
  usage: 'xargs [OPTIONS] [PROG ARGS]',
  gnuUsage: 'Usage: xargs [OPTION]... COMMAND [INITIAL-ARGS]...',
  run: runXargs,
};
