/** awk I/O: reads records from files and commands, and tracks open redirections by file name or command. */
import { sys, type Sys } from '../../../kernel/index.ts';
import { fromByteText, readableText, toByteText } from '../byte-text.ts';
import type { Context } from '../../tool.ts';
import { awkRegex } from './record.ts';

/** Splits the remaining input of a descriptor into records. */
export class RecordReader {
  readonly fd: number;
  readonly pid: number;
  private rest = '';
  private ended = false;

  constructor(fd: number, pid = 0) {
    this.fd = fd;
    this.pid = pid;
  }

  *next(separator: string, wide: boolean): Sys<string | undefined> {
    for (;;) {
      const cut = findEnd(this.rest, separator, wide, this.ended);
      if (cut) {
        const record = this.rest.slice(cut.start, cut.end);
        this.rest = this.rest.slice(cut.next);
        return record;
      }
      if (this.ended) return undefined;
      const bytes = yield* sys.read(this.fd);
      if (bytes.length === 0) this.ended = true;
      else this.rest += toByteText(bytes);
    }
  }
}

interface Cut {
  readonly start: number;
  readonly end: number;
  readonly next: number;
}

function findEnd(text: string, separator: string, wide: boolean, ended: boolean): Cut | undefined {
  if (separator === '') return paragraph(text, ended);
  if (separator.length === 1) {
    const at = text.indexOf(separator);
    if (at >= 0) return { start: 0, end: at, next: at + 1 };
  } else {
    const match = awkRegex(separator, wide).exec(text);
    // Don't accept a separator that ends at the end of the buffer before EOF: more input could make it longer.
    if (match && match[0] !== '' && (ended || match.index + match[0].length < text.length))
      return { start: 0, end: match.index, next: match.index + match[0].length };
  }
  if (!ended || text === '') return undefined;
  return { start: 0, end: text.length, next: text.length };
}

/** RS = "": records are separated by blank lines. */
function paragraph(text: string, ended: boolean): Cut | undefined {
  const start = /^\n*/.exec(text)![0].length;
  const match = /\n\n+/.exec(text.slice(start));
  if (match && (ended || start + match.index + match[0].length < text.length))
    return {
      start,
      end: start + match.index,
      next: start + match.index + match[0].length,
    };
  if (!ended || text.length === start) return undefined;
  return { start, end: text.replace(/\n+$/, '').length, next: text.length };
}

interface Output {
  readonly fd: number;
  /** The PID, if the stream is a command. */
  readonly pid: number;
}

export class Streams {
  private readonly tool: Context;
  readonly open = { outputs: new Map<string, Output>(), inputs: new Map<string, RecordReader>() };

  constructor(tool: Context) {
    this.tool = tool;
  }

  /** Returns the descriptor for an output redirection, which is opened on first use and then stays open. */
  *output(kind: '>' | '>>' | '|', name: string): Sys<number> {
    if (kind !== '|') {
      if (name === '/dev/stdout' || name === '-') return 1;
      if (name === '/dev/stderr') return 2;
    }
    const open = this.open.outputs.get(name);
    if (open) return open.fd;
    if (kind === '|') {
      yield* this.tool.flush();
      const [readEnd, writeEnd] = yield* sys.pipe();
      const pid = yield* this.command(name, [
        [0, readEnd],
        [1, 1],
        [2, 2],
      ]);
      yield* sys.close(readEnd);
      this.open.outputs.set(name, { fd: writeEnd, pid });
      return writeEnd;
    }
    const append = kind === '>>';
    const fd = yield* sys.open(readableText(name), {
      write: true,
      create: true,
      ...(append ? { append } : { truncate: true }),
    });
    this.open.outputs.set(name, { fd, pid: 0 });
    return fd;
  }

  private *command(line: string, fds: readonly (readonly [number, number])[]): Sys<number> {
    return yield* sys.spawn({
      path: '/bin/sh',
      argv: ['sh', '-c', readableText(line)],
      env: this.tool.env,
      fds,
    });
  }

  /** Returns a reader for a file or command, opening it on first use. */
  *input(from: 'file' | 'command', name: string): Sys<RecordReader> {
    const open = this.open.inputs.get(name);
    if (open) return open;
    let reader: RecordReader;
    if (from === 'file') {
      reader = new RecordReader(
        name === '-' ? 0 : yield* sys.open(readableText(name), { read: true }),
      );
    } else {
      yield* this.tool.flush();
      const [readEnd, writeEnd] = yield* sys.pipe();
      const pid = yield* this.command(name, [
        [0, 0],
        [1, writeEnd],
        [2, 2],
      ]);
      yield* sys.close(writeEnd);
      reader = new RecordReader(readEnd, pid);
    }
    this.open.inputs.set(name, reader);
    return reader;
  }

  *write(fd: number, text: string): Sys<void> {
    if (fd === 1) yield* this.tool.print(fromByteText(text));
    else yield* sys.write(fd, fromByteText(text));
  }

  /** Closes a stream and returns a command's exit status; -1 if nothing with this name is open. */
  *close(name: string): Sys<number> {
    const output = this.open.outputs.get(name);
    const input = this.open.inputs.get(name);
    this.open.outputs.delete(name);
    this.open.inputs.delete(name);
    const open = output ?? input;
    if (!open) return -1;
    yield* this.tool.flush();
    if (open.fd > 2) yield* sys.close(open.fd);
    if (open.pid === 0) return 0;
    const status = yield* sys.waitpid(open.pid);
    return status.exitCode ?? 256;
  }

  *closeAll(): Sys<void> {
    yield* this.tool.flush();
    for (const name of [...this.open.outputs.keys(), ...this.open.inputs.keys()])
      yield* this.close(name);
  }

  *run(line: string): Sys<number> {
    yield* this.tool.flush();
    const pid = yield* this.command(line, [
      [0, 0],
      [1, 1],
      [2, 2],
    ]);
    const status = yield* sys.waitpid(pid);
    return status.exitCode ?? 256;
  }
}
