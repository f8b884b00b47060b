/** `GET /containers/X/logs`: past entries, then live ones while the container runs (moby `daemon/logs.go`). */
import { LOG_HEADERS, BAD_TIMESTAMP } from '../../../api/versions/index.ts';
import {
  SECOND_US,
  concatBytes,
  encodeUtf8,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';
import {
  isApiError,
  queryBool,
  streamFrame,
  streamType,
  type ApiCall,
  type ApiReceiver,
} from '../../../api/index.ts';
import { containerFolder, type EngineCore } from '../core.ts';
import { formatFixedTime, parseUnixTime } from '../../../lib/go-compat/index.ts';
import type { Container } from './container.ts';
import {
  selectEntries,
  wantsEntry,
  type LogEntry,
  type LogListener,
  type LogSelection,
} from './log.ts';
import { logAttributes } from './log-file.ts';

interface Format {
  readonly timestamps: boolean;
  /** The prefix that `--details` adds to each line, with a trailing space. */
  readonly details: string;
  readonly raw: boolean;
}

class LogStream implements LogListener, ApiReceiver, Wakeable {
  private readonly core: EngineCore;
  private readonly container: Container;
  private readonly call: ApiCall;
  private readonly want: LogSelection;
  private readonly format: Format;
  timer: TimerHandle | undefined;
  constructor(
    core: EngineCore,
    container: Container,
    call: ApiCall,
    want: LogSelection,
    format: Format,
  ) {
    this.core = core;
    this.container = container;
    this.call = call;
    this.want = want;
    this.format = format;
  }
  logged(entry: LogEntry): void {
    if (wantsEntry(entry, this.want)) this.call.write(formatEntry(entry, this.format));
  }
  logClosed(): void {
    this.finish();
  }
  wake(): void {
    this.finish();
  }
  private finish(): void {
    this.hangUp();
    this.call.end();
  }
  receive(): void {}
  closeInput(): void {}
  hangUp(): void {
    this.container.log.unfollow(this);
    this.core.runtime.cancelTimer(this.timer);
  }
}

function formatEntry(entry: LogEntry, format: Format): Uint8Array {
  const { details } = format;
  const time = format.timestamps ? `${formatFixedTime(entry.at)} ` : '';
  const line =
    details + time === '' ? entry.line : concatBytes([encodeUtf8(time + details), entry.line]);
  return format.raw ? line : streamFrame(entry.stream === 'stdout' ? 1 : 2, line);
}

/** Formats the container's log attributes for `--details`, such as "a=b,tag=x". */
function detailsOf(container: Container): string {
  const attributes = Object.entries(logAttributes(container));
  return attributes.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join(',');
}

function instant(call: ApiCall, name: string): number | undefined | { readonly message: string } {
  const text = call.query.get(name) ?? '';
  if (text === '') return undefined;
  const at = parseUnixTime(text);
  return at === 0 ? undefined : at;
}

export function openLogs(core: EngineCore, call: ApiCall, name: string): void {
  const stdout = queryBool(call, 'stdout');
  const stderr = queryBool(call, 'stderr');
  if (!stdout && !stderr) {
    const message = 'Bad parameters: you must choose at least one stream';
    return call.fail({ status: 400, message });
  }
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  const since = instant(call, 'since');
  if (typeof since === 'object')
    return call.fail(
      call.inRelease(BAD_TIMESTAMP)('"since"', call.query.get('since')!, since.message),
    );
  const until = instant(call, 'until');
  if (typeof until === 'object')
    return call.fail(
      call.inRelease(BAD_TIMESTAMP)('"until"', call.query.get('until')!, until.message),
    );
  if (!container.log.readable) {
    const message = 'configured logging driver does not support reading';
    return call.fail({ status: 501, message });
  }
  const tailText = call.query.get('tail') ?? '';
  const tail = /^\d+$/.test(tailText) ? Number(tailText) : -1;
  const want: LogSelection = { stdout, stderr, tail, since, until };
  const format: Format = {
    timestamps: queryBool(call, 'timestamps'),
    details: queryBool(call, 'details') ? `${detailsOf(container)} ` : '',
    raw: container.config.Tty,
  };
  const isFramed = !container.config.Tty && call.speaks('1.42');
  call.begin(200, call.inRelease(LOG_HEADERS)(streamType(isFramed)));
  if (container.isRunning && container.log.isFileDeleted) {
    const path = `${containerFolder(core.disk.root, container.id)}/${container.id}-json.log`;
    const error = encodeUtf8(`Error grabbing logs: open ${path}: no such file or directory\n`);
    call.write(format.raw ? error : streamFrame(3, error));
    return call.end();
  }
  for (const entry of selectEntries(container.log, want)) call.write(formatEntry(entry, format));
  const live = container.isRunning || container.restarting;
  if (!queryBool(call, 'follow') || !live) return call.end();
  const stream = new LogStream(core, container, call, want, format);
  call.receiver = stream;
  container.log.follow(stream);
  if (until !== undefined) {
    const delay = Math.max(0, until - core.unixUs);
    stream.timer = core.runtime.setTimer(Math.min(delay, 1e6 * SECOND_US), stream, 'until');
  }
}
