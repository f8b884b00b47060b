/** httping: measures a server's time to first response, once per second. Models HTTPing 2.5, without TLS. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

interface Target {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly timeoutUs: number;
}

interface Tally {
  readonly sent: number;
  readonly good: number;
  readonly leastMs: number;
  readonly sumMs: number;
  readonly mostMs: number;
}

function* nowMs(): Sys<number> {
  return (yield* sys.clock()).monotonicUs / 1000;
}

/** Sends a request and returns the response head, or undefined if that doesn't arrive in time. */
function* ask(
  address: string,
  { host, port, path, timeoutUs }: Target,
  method: string,
): Sys<string | undefined> {
  const fd = yield* sys.connect(address, port, timeoutUs);
  try {
    yield* sys.write(
      fd,
      `${method} ${path} HTTP/1.0\r\nHost: ${host}\r\nUser-Agent: HTTPing v2.5\r\n\r\n`,
    );
    let text = '';
    while (!text.includes('\r\n\r\n')) {
      if ((yield* sys.poll([{ fd, read: true }], timeoutUs)).length === 0) return undefined;
      const part = yield* sys.read(fd);
      if (part.length === 0) return text;
      text += decodeUtf8(part);
    }
    return text.slice(0, text.indexOf('\r\n\r\n') + 4);
  } finally {
    yield* sys.close(fd);
  }
}

/** Sends one request. Returns the line to print, plus the response time if the status was 200. */
function* ping(target: Target, seq: number, flags: ReadonlySet<string>): Sys<[string, number?]> {
  const beganMs = yield* nowMs();
  const found = yield* sys.attemptExcept(sys.resolve(target.host), 'EINTR');
  if (found instanceof SysError)
    return [`Resolving ${target.host} failed: Name or service not known`];
  const address = found.addresses[0]!;
  const head = yield* sys.attemptExcept(
    ask(address, target, flags.has('G') ? 'GET' : 'HEAD'),
    'EINTR',
  );
  if (head instanceof SysError) return [`could not connect (${errnoText(head.errno)})\n`];
  if (head === undefined) return ['timeout while receiving reply-headers from host'];
  const status = /^HTTP\/\S+ (.*)/.exec(head)?.[1];
  if (status === undefined) return ['short read during receiving reply-headers from host'];
  const ms = (yield* nowMs()) - beganMs;
  const line =
    `connected to ${address}:${target.port} (${head.length} bytes), seq=${seq} ` +
    `time=${ms.toFixed(2).padStart(6)} ms ${flags.has('s') ? status : ''}`;
  return status.startsWith('200') ? [line, ms] : [line];
}

const counted = (tally: Tally, ms: number | undefined): Tally =>
  ms === undefined
    ? { ...tally, sent: tally.sent + 1 }
    : {
        sent: tally.sent + 1,
        good: tally.good + 1,
        leastMs: Math.min(tally.leastMs, ms),
        sumMs: tally.sumMs + ms,
        mostMs: Math.max(tally.mostMs, ms),
      };

function summary({ sent, good, leastMs, sumMs, mostMs }: Tally, url: string, ms: number): string {
  const failed = sent === 0 ? 0 : (100 * (sent - good)) / sent;
  const times = [leastMs, sumMs / good, mostMs].map((own) => own.toFixed(1)).join('/');
  return (
    `--- ${url} ping statistics ---\n` +
    `${sent} connects, ${good} ok, ${failed.toFixed(2)}% failed, time ${Math.round(ms)}ms\n` +
    (good > 0 ? `round-trip min/avg/max = ${times} ms\n` : '')
  );
}

function* runHttping(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'c:g:h:p:i:t:Gsl' });
  const given = values.get('g') ?? values.get('h') ?? operands[0];
  if (given === undefined) {
    yield* tool.say('No URL/host to ping given\n\n');
    return 1;
  }
  if (flags.has('l') || given.startsWith('https:')) return yield* tool.notSimulated('https');
  const [, host = '', port, path = '/'] = /^(?:http:\/\/)?([^/:]*)(?::(\d+))?(\/.*)?/.exec(given)!;
  const timeoutUs = Math.round((Number(values.get('t')) || 30) * 1e6);
  const target = { host, port: Number(values.get('p') ?? port ?? 80), path, timeoutUs };
  const count = Number(values.get('c') ?? Infinity);
  const pauseUs = Math.max(1000, Math.round(Number(values.get('i') ?? 1) * 1e6) || 0);
  yield* sys.sigaction('INT', 'catch');
  yield* sys.write(1, `PING ${host}:${target.port} (${path}):\n`);
  const beganMs = yield* nowMs();
  let tally: Tally = { sent: 0, good: 0, leastMs: Infinity, sumMs: 0, mostMs: 0 };
  while (tally.sent < count) {
    tally = yield* sys.turn('httping', tally);
    const told = yield* sys.attempt(ping(target, tally.sent, flags), 'EINTR');
    if (!(told instanceof SysError)) {
      tally = counted(tally, told[1]);
      yield* sys.write(1, `${told[0]}\n`);
      if (!((yield* sys.attempt(sys.sleep(pauseUs), 'EINTR')) instanceof SysError)) continue;
    }
    yield* tool.say('Got signal 2\n');
    break;
  }
  const url = `http://${host}${target.port === 80 ? '' : `:${target.port}`}${path}`;
  yield* tool.print(summary(tally, url, (yield* nowMs()) - beganMs));
  return tally.good > 0 ? 0 : 127;
}

export const httping: Tool = { name: 'httping', run: runHttping };
