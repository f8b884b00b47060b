/** jq's inputs: JSON values or lines, read as the main loop or the filter asks for them. */
import { countLines, decodeUtf8 } from '../../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { checkedLength } from '../../../shell/index.ts';
import { BY_LINES, openInput, SHORT_BYTES, spendOn } from '../../stream.ts';
import type { Context } from '../../tool.ts';
import { wholeLines, type Rest } from '../lines.ts';
import { JqError, JsonReader, type Json } from './json.ts';

const FILTERING = { ...BY_LINES, line: 5 };

export class Inputs {
  private readonly tool: Context;
  private readonly flags: ReadonlySet<string>;
  private readonly paths: readonly string[];
  /** True if the output must be flushed before more input is read, as on a terminal. */
  private readonly isSeen: boolean;
  /** The memory that the filter holds. */
  private readonly heldBytes: () => number;
  readonly state = {
    /** The number of paths that have been opened. */
    opened: 0,
    /** Undefined at the end of a file. */
    fd: undefined as number | undefined,
    rest: { parts: [], length: 0 } as Rest,
    /** The file's text from the line on which the next value starts, and that value's place in it. */
    text: '',
    at: 0,
    linesBefore: 0,
    lines: 0,
    totalBytes: 0,
    isSlurped: false,
    isFileMissing: false,
  };

  constructor(
    tool: Context,
    flags: ReadonlySet<string>,
    paths: readonly string[],
    isSeen: boolean,
    heldBytes: () => number,
  ) {
    this.tool = tool;
    this.flags = flags;
    this.paths = paths;
    this.isSeen = isSeen;
    this.heldBytes = heldBytes;
  }

  /** The position of the latest input, for an error message. */
  get where(): string {
    const { opened, text, at, linesBefore, lines } = this.state;
    const path = this.paths[opened - 1];
    if (path === undefined) return '<unknown>';
    const reader = new JsonReader(text, linesBefore);
    reader.at = this.flags.has('R') ? Math.max(0, at - 1) : at;
    return `${path === '-' ? '<stdin>' : path}:${this.flags.has('s') ? lines : reader.line}`;
  }

  /** The next input, or undefined after the last. Throws a `JqError` if it isn't JSON. */
  *next(): Sys<Json | undefined> {
    if (!this.flags.has('s')) return yield* this.nextPart();
    if (this.state.isSlurped) return undefined;
    this.state.isSlurped = true;
    const parts: Json[] = [];
    for (let part; (part = yield* this.nextPart()) !== undefined;) parts.push(part);
    return this.flags.has('R') ? (parts as string[]).join('') : parts;
  }

  private *nextPart(): Sys<Json | undefined> {
    do {
      const value = this.flags.has('R') ? this.takeText() : this.takeValue();
      if (value !== undefined) return value;
    } while (yield* this.fill());
    return undefined;
  }

  private takeText(): string | undefined {
    const { state } = this;
    const { text, at } = state;
    if (at >= text.length) return undefined;
    const end = this.flags.has('s') ? -1 : text.indexOf('\n', at);
    state.at = end < 0 ? text.length : end + 1;
    return text.slice(at, end < 0 ? undefined : end);
  }

  private takeValue(): Json | undefined {
    const { state } = this;
    const reader = new JsonReader(state.text, state.linesBefore);
    reader.at = state.at;
    try {
      const value = reader.next();
      state.at = reader.at;
      return value;
    } catch (error) {
      if (error instanceof JqError && reader.isCutOff && state.fd !== undefined) return undefined;
      state.at = Math.max(reader.at, state.at + 1);
      throw error;
    }
  }

  /** Adds whole lines to the text. Returns false at the end of the last file. */
  private *fill(): Sys<boolean> {
    const { state, tool } = this;
    if (state.fd === undefined && !(yield* this.openNext())) return false;
    const done = state.text.slice(0, state.at).split('\n');
    const column = done.pop()!.length;
    state.text = state.text.slice(state.at - column);
    state.at = column;
    state.linesBefore += done.length;
    // A long value is parsed again only when its text has doubled, which keeps the total work linear.
    const { length } = state.text;
    const wanted = length < 16 * SHORT_BYTES ? length + 1 : 2 * length;
    while (state.fd !== undefined && state.text.length < wanted) {
      if (this.isSeen) yield* tool.flush();
      const bytes = yield* sys.read(state.fd);
      const run = yield* wholeLines(tool, state.rest, bytes, '\n');
      checkedLength(state.text.length + run.length);
      state.text += decodeUtf8(run);
      state.lines += countLines(run);
      state.totalBytes += bytes.length;
      const own = this.flags.has('s') ? state.totalBytes : state.text.length + state.rest.length;
      if (state.totalBytes >= SHORT_BYTES) yield* spendOn(bytes, FILTERING, own + this.heldBytes());
      if (bytes.length > 0) continue;
      if (state.fd !== 0) yield* sys.close(state.fd);
      state.fd = undefined;
    }
    return true;
  }

  private *openNext(): Sys<boolean> {
    const { state, paths } = this;
    while (state.opened < paths.length) {
      const path = paths[state.opened++]!;
      const fd = yield* openInput(path);
      if (!(fd instanceof SysError)) {
        Object.assign(state, { fd, text: '', at: 0, linesBefore: 0, lines: 0 });
        return true;
      }
      state.isFileMissing = true;
      yield* sys.write(2, `jq: error: Could not open file ${path}: ${errnoText(fd.errno)}\n`);
    }
    return false;
  }
}
