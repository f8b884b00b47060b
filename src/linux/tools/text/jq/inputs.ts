/**
 * jq's inputs, which are filtered as they arrive.
 *
 * Known difference: a filter that calls `input` or `inputs` starts only at the end of the input.
 */
import { decodeUtf8 } from '../../../../lib/base';
import { errnoText, sys, SysError, type Sys } from '../../../kernel';
import { checkedLength } from '../../../shell';
import { BY_LINES, SHORT_BYTES } from '../../stream';
import { linesOf, type Context } from '../../tool';
import { eachRun } from '../lines';
import { JqError, JsonReader, type Json } from './json';
import type { Runner } from './runner';

/** Supplies values to jq's `input` builtin. `next` is set once the input files are open. */
export interface Further {
  next: () => Json | undefined;
}

const FILTERING = { ...BY_LINES, line: 5 };

const nameOf = (path: string) => (path === '-' ? '<stdin>' : path);

function* cannotOpen(path: string, error: SysError): Sys<void> {
  yield* sys.write(2, `jq: error: Could not open file ${path}: ${errnoText(error.errno)}\n`);
}

/** Passes on a reader's values. Returns the error that ended them, with `reader.at` before the failed value. */
function* eachValue(
  reader: JsonReader,
  each: (value: Json) => Sys<void>,
): Sys<JqError | undefined> {
  for (;;) {
    const { at } = reader;
    let value: Json | undefined;
    try {
      value = reader.next();
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      reader.at = at;
      return error;
    }
    if (value === undefined) return undefined;
    yield* each(value);
  }
}

function* streamJson(tool: Context, runner: Runner, path: string): Sys<SysError | undefined> {
  /** The text from the line on which the next value starts, and that value's place in it. */
  const rest = { text: '', at: 0, linesBefore: 0, retryLength: 0 };
  const parse = function* (isLast: boolean): Sys<boolean> {
    const reader = new JsonReader(rest.text, rest.linesBefore);
    reader.at = rest.at;
    const where = () => `${nameOf(path)}:${reader.line}`;
    const error = yield* eachValue(reader, (value) => runner.on(value, where));
    if (error && (isLast || !reader.isCutOff)) {
      yield* runner.failParsing(error);
      Object.assign(rest, { text: '', at: 0 });
      return false;
    }
    const lines = rest.text.slice(0, reader.at).split('\n');
    rest.at = lines.pop()!.length;
    rest.text = rest.text.slice(reader.at - rest.at);
    rest.linesBefore += lines.length;
    // A long value is parsed again only when its text has doubled, which keeps the total work linear.
    rest.retryLength = rest.text.length < 16 * SHORT_BYTES ? 0 : 2 * rest.text.length;
    return true;
  };
  const how = {
    states: [rest, ...runner.states],
    cost: FILTERING,
    heldBytes: () => rest.text.length,
  };
  const error = yield* eachRun(tool, path, how, function* (run) {
    checkedLength(rest.text.length + run.length);
    rest.text += decodeUtf8(run);
    return rest.text.length < rest.retryLength || (yield* parse(false));
  });
  yield* parse(true);
  return error;
}

function streamLines(tool: Context, runner: Runner, path: string): Sys<SysError | undefined> {
  const state = { line: 0 };
  const where = () => `${nameOf(path)}:${state.line}`;
  return eachRun(
    tool,
    path,
    { states: [state, ...runner.states], cost: FILTERING },
    function* (run) {
      for (const line of linesOf(decodeUtf8(run))) {
        state.line++;
        yield* runner.on(line, where);
      }
    },
  );
}

/** Filters each input as it arrives. Returns false if a file couldn't be read. */
export function* streamInputs(
  tool: Context,
  runner: Runner,
  flags: ReadonlySet<string>,
  paths: readonly string[],
): Sys<boolean> {
  let isRead = true;
  for (const path of paths) {
    const error = yield* (flags.has('R') ? streamLines : streamJson)(tool, runner, path);
    if (error) yield* cannotOpen(path, error);
    isRead &&= !error;
  }
  return isRead;
}

interface Text {
  readonly name: string;
  readonly text: string;
}

/** Reads all files first, for `-s`, `-n` and `input`. Returns false if one couldn't be read. */
export function* readInputs(
  runner: Runner,
  further: Further,
  flags: ReadonlySet<string>,
  paths: readonly string[],
): Sys<boolean> {
  const texts: Text[] = [];
  const isHeld = flags.has('s');
  for (const path of paths) {
    const bytes = yield* sys.attempt(
      path === '-' ? sys.readAll(0, isHeld) : sys.readFile(path, isHeld),
    );
    if (bytes instanceof SysError) yield* cannotOpen(path, bytes);
    else texts.push({ name: nameOf(path), text: decodeUtf8(bytes) });
  }
  yield* (flags.has('R') ? rawInputs : jsonInputs)(runner, further, flags, texts);
  return texts.length === paths.length;
}

function* rawInputs(
  runner: Runner,
  further: Further,
  flags: ReadonlySet<string>,
  texts: readonly Text[],
): Sys<void> {
  const text = texts.map((t) => t.text).join('');
  if (flags.has('s')) return yield* runner.on(text, () => '<stdin>:0');
  const lines = linesOf(text);
  let at = 0;
  further.next = () => lines[at++];
  if (flags.has('n')) return yield* runner.on(null, () => '<unknown>');
  while (at < lines.length) yield* runner.on(lines[at++]!, () => `<stdin>:${at}`);
}

function* jsonInputs(
  runner: Runner,
  further: Further,
  flags: ReadonlySet<string>,
  texts: readonly Text[],
): Sys<void> {
  const sources = texts.map(({ name, text }) => ({ name, reader: new JsonReader(text) }));
  further.next = () => {
    for (const { reader } of sources) {
      const value = reader.next();
      if (value !== undefined) return value;
    }
    return undefined;
  };
  if (flags.has('n') && !flags.has('s')) return yield* runner.on(null, () => '<unknown>');
  const gathered: Json[] = [];
  for (const { name, reader } of sources) {
    const error = yield* eachValue(reader, function* (value) {
      if (flags.has('s')) gathered.push(value);
      else yield* runner.on(value, () => `${name}:${reader.line}`);
    });
    if (error) yield* runner.failParsing(error);
  }
  if (flags.has('s')) yield* runner.on(gathered, () => `${texts.at(-1)?.name ?? '<stdin>'}:1`);
}
