/** The output of wget: the name of a download's file, and the messages about saving it. */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { baseName, joinPath, statOrNone } from '../files/paths.ts';
import { ToolExit, type Context } from '../tool.ts';
import { timeNow, type Ending, type Got, type Saving, type Session } from './wget-http.ts';

export class Output implements Saving {
  private readonly session: Session;
  private name: string;
  readonly state: { size: number };
  private fd = 1;
  /** Where the response's body starts in the output. */
  private start = 0;
  private isBegun = false;

  private constructor(session: Session, name: string, size: number) {
    this.session = session;
    this.name = name;
    this.state = { size };
  }

  static *of(session: Session, path: string): Sys<Output> {
    const { flags, values } = session.options;
    const folder = values.get('P');
    const page = path.replace(/\?.*$/, '').replace(/^.*\//, '') || 'index.html';
    const name = values.get('O') ?? (folder ? joinPath(folder, page) : page);
    const size = flags.has('c') && name !== '-' ? ((yield* statOrNone(name))?.size ?? 0) : 0;
    return new Output(session, name, size);
  }

  *begin(got: Got): Sys<boolean> {
    const { session, state } = this;
    const { tool, options, say } = session;
    const { flags, values } = options;
    if (flags.has('spider')) return false;
    if (!this.isBegun && !values.has('O')) {
      if (!flags.has('c')) this.name = yield* freeName(tool, this.name);
      if (values.has('P') && !tool.busybox) yield* sys.makeDirectories(values.get('P')!);
    }
    this.isBegun = true;
    // If the server ignores the range, GNU wget skips what it has, and BusyBox starts again.
    if (state.size > 0 && got.status !== 206 && tool.busybox) {
      yield* tool.say('wget: restart failed\n');
      state.size = 0;
    }
    this.start = got.status === 206 ? state.size : 0;
    const { name } = this;
    this.fd = yield* openOutput(tool, name, state.size > 0 || session.appends === true);
    session.appends = values.has('O');
    if (tool.busybox) yield* say(name === '-' ? 'writing to stdout\n' : `saving to '${name}'\n`);
    else {
      const length = lengthLine(got, this.totalOf(got));
      yield* say(`${length}Saving to: '${name === '-' ? 'STDOUT' : name}'\n`);
    }
    return true;
  }

  private totalOf({ length }: Got): number | undefined {
    return length === undefined ? undefined : this.start + length;
  }

  *write(bytes: Uint8Array, at: number): Sys<void> {
    const fresh = bytes.subarray(this.state.size - this.start - at);
    if (fresh.length > 0) this.state.size += yield* sys.write(this.fd, fresh);
  }

  *end(got: Got, { bytes, us, cut }: Ending): Sys<void> {
    const { name, state } = this;
    const { tool, warn, logFd, isTerse } = this.session;
    const { size } = state;
    if (name !== '-') yield* sys.close(this.fd);
    if (cut && (tool.busybox || isTerse)) return;
    const saved = name === '-' ? 'written to stdout' : `'${name}' saved`;
    if (tool.busybox) {
      const bar = `${baseName(name).padEnd(20).slice(0, 20)} 100% |${'*'.repeat(32)}| ${String(size).padStart(5)}  0:00:00 ETA\n`;
      return void (yield* warn(`${logFd === 2 ? bar : ''}${saved}\n`));
    }
    const when = yield* timeNow();
    const counts = got.length === undefined ? `[${size}]` : `[${size}/${size}]`;
    if (isTerse) return void (yield* warn(`${when} URL:${got.url} ${counts} -> "${name}" [1]\n`));
    const total = cut ? (this.totalOf(got) ?? size) : size;
    const speed = rate(bytes, us);
    const seconds = us < 500 ? '0s' : `${Number((us / 1e6).toPrecision(1))}s`;
    const bar = (yield* sys.isatty(logFd))
      ? barOf(name, size, total, seconds)
      : dots(size, total, speed, seconds);
    const result = cut ? '' : `${saved} ${counts}\n\n`;
    yield* warn(`\n${bar}\n\n${when} (${speed.replace(/.$/, ' $&')}B/s) - ${result}`);
  }
}

export function* openOutput(tool: Context, name: string, append: boolean): Sys<number> {
  if (name === '-') return 1;
  const fd = yield* sys.attempt(
    sys.open(name, { write: true, create: true, append, truncate: !append }, 0o666),
  );
  if (!(fd instanceof SysError)) return fd;
  if (tool.busybox) yield* tool.warnFile(name, fd);
  else yield* tool.say(`${name}: ${errnoText(fd.errno)}\n`);
  throw new ToolExit(1);
}

/** If the file exists, GNU wget appends `.1`, `.2` and so on, but BusyBox fails. */
function* freeName(tool: Context, name: string): Sys<string> {
  if (!(yield* statOrNone(name))) return name;
  if (tool.busybox) return yield* tool.fail(`can't open '${name}': File exists`);
  let n = 1;
  while (yield* statOrNone(`${name}.${n}`)) n++;
  return `${name}.${n}`;
}

export const lengthLine = ({ length, type }: Got, total = length) =>
  `Length: ${total ?? 'unspecified'}${total === length ? '' : `, ${length} remaining`}${type === undefined ? '' : ` [${type}]`}\n`;

function barOf(name: string, size: number, total: number, seconds: string): string {
  const share = total === 0 ? 1 : size / total;
  const arrow = '>'.padStart(Math.floor(share * 20), '=').padEnd(20);
  const percent = String(Math.floor(share * 100)).padStart(3);
  return `\r${name.slice(0, 19).padEnd(19)} ${percent}%[${arrow}] ${sized(size).padStart(7)}  --.-KB/s    in ${seconds.padEnd(8)}`;
}

const UNITS = ['', 'K', 'M', 'G'];

/** Formats a transfer rate as three digits and a unit. */
function rate(bytes: number, us: number): string {
  let value = (bytes * 1e6) / Math.max(us, 1);
  let unit = 0;
  for (; value >= 1024 && unit < 3; unit++) value /= 1024;
  return `${value.toFixed(value < 10 ? 2 : value < 100 ? 1 : 0)}${UNITS[Math.max(1, unit)]!}`;
}

const sized = (bytes: number): string => (bytes < 1024 ? String(bytes) : rate(bytes, 1e6));

/** Progress for non-terminal output: one dot per KiB, fifty per line. */
function dots(size: number, total: number, speed: string, seconds: string): string {
  const rows: string[] = [];
  for (let at = 0; at === 0 || at < size; at += 51_200) {
    const count = Math.min(50, Math.floor((size - at) / 1024));
    const groups = '.'.repeat(count).padEnd(50).match(/.{10}/g)!;
    const done = total === 0 ? 100 : Math.floor((Math.min(at + 51_200, size) / total) * 100);
    const isLast = at + 51_200 >= size;
    rows.push(
      `${String(at / 1024).padStart(6)}K ${groups.join(' ')}${String(done).padStart(3)}% ${speed}${isLast ? `=${seconds}` : ' 0s'}`,
    );
  }
  return rows.join('\n');
}
