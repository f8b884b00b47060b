/**
 * socat: joins two streams, mostly a port that it listens on and another server. Models socat 1.7 for TCP,
 * sockets of the filesystem as the second address, and the standard streams.
 */
import {
  errnoText,
  SysError,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { refuse } from '../../builders/stand-in.ts';
import { bindAddress } from '../socket-server.ts';

/** Descriptors to read from and to write to. */
type End = readonly [from: number, to: number];

const LISTEN = /^tcp4?-l(?:isten)?:(\d+)(,.*)?$/i;
const CONNECT = /^tcp4?(?:-connect)?:([^:,]+):(\d+)(?:,.*)?$/i;
const UNIX = /^unix(?:-connect|-client)?:([^,]+)(?:,.*)?$/i;
const STANDARD = /^(-|stdio|stdin|stdout)$/i;
/** How long the other way stays open when one has ended. */
const LINGER_US = 500_000;
/** Where a child of `fork` has its client. */
const CLIENT = 3;

function* fail(text: string): Sys<number> {
  const { unixUs } = yield* sys.clock();
  const time = new Date(unixUs / 1000).toISOString().slice(0, 19).replaceAll('-', '/');
  yield* sys.write(2, `${time.replace('T', ' ')} socat[${yield* sys.getpid()}] E ${text}\n`);
  return 1;
}

/** A text is a complaint. */
function* open(address: string): Sys<End | string> {
  if (STANDARD.test(address)) return [0, 1];
  const [, path] = UNIX.exec(address) ?? [];
  if (path !== undefined) {
    const fd = yield* sys.attemptExcept(sys.connectUnix(path), 'EINTR');
    if (!(fd instanceof SysError)) return [fd, fd];
    return `connect(5, AF=1 "${path}", ${path.length + 2}): ${errnoText(fd.errno)}`;
  }
  const [, host = '', port = ''] = CONNECT.exec(address)!;
  const found = yield* sys.attemptExcept(sys.resolve(host), 'EINTR');
  if (found instanceof SysError)
    return `getaddrinfo("${host}", "NULL", {1,0,1,6}, {}): ${errnoText(found.errno)}`;
  const fd = yield* sys.attemptExcept(sys.connect(found.addresses[0]!, Number(port)), 'EINTR');
  if (!(fd instanceof SysError)) return [fd, fd];
  return `connect(5, AF=2 ${found.addresses[0]}:${port}, 16): ${errnoText(fd.errno)}`;
}

function* join(first: End, address: string): Sys<number> {
  const second = yield* open(address);
  if (typeof second === 'string') return yield* fail(second);
  let ways: readonly End[] = [
    [first[0], second[1]],
    [second[0], first[1]],
  ];
  while (ways.length > 0) {
    ways = yield* sys.turn('socat', ways);
    const wanted = ways.map(([fd]) => ({ fd, read: true }));
    const ready = yield* sys.poll(wanted, ways.length === 1 ? LINGER_US : undefined);
    if (ready.length === 0) break;
    for (const [from, to] of ways.filter(([own]) => ready.some(({ fd }) => fd === own))) {
      const bytes = yield* sys.attemptExcept(sys.read(from), 'EINTR');
      if (bytes instanceof SysError) return yield* fail(`read(): ${errnoText(bytes.errno)}`);
      if (bytes.length > 0) {
        const failed = yield* sys.attemptExcept(sys.write(to, bytes), 'EINTR');
        if (failed instanceof SysError) return yield* fail(`write(): ${errnoText(failed.errno)}`);
        continue;
      }
      ways = ways.filter(([own]) => own !== from);
      if (to !== 1) yield* sys.attempt(sys.shutdown(to));
    }
  }
  return 0;
}

/** `fork`: a child for every client. */
function* serve(listener: number, { argv, env }: ProcessStart): Sys<number> {
  for (const signal of ['TERM', 'INT'] as const) yield* sys.sigaction(signal, 'catch');
  for (;;) {
    yield* sys.turn('socat-clients', 0);
    const client = yield* sys.attempt(sys.accept(listener), 'EINTR');
    if (client instanceof SysError) return (yield* sys.sigpending()).includes('INT') ? 130 : 143;
    const fds = [
      [0, 0],
      [1, 1],
      [2, 2],
      [CLIENT, client.fd],
    ] as const;
    yield* sys.spawn({ program: 'socat', image: 'child', argv, env, fds });
    yield* sys.close(client.fd);
    for (let ended = true; ended;) {
      const status = yield* sys.attempt(sys.waitpidNow(-1), 'ECHILD');
      ended = status !== undefined && !(status instanceof SysError);
    }
  }
}

export function* socat(start: ProcessStart): Sys<number> {
  const words = start.argv.slice(1).filter((arg) => !/^-d+$/.test(arg));
  const [first = '', second = ''] = words;
  const isPlain = (word: string) => [CONNECT, UNIX, STANDARD].some((form) => form.test(word));
  const strange = words.find((word, i) => !isPlain(word) && !(i === 0 && LISTEN.test(word)));
  if (strange !== undefined) return yield* refuse('socat', strange);
  if (words.length !== 2)
    return yield* fail(
      `exactly 2 addresses required (there are ${words.length}); use option "-h" for help`,
    );
  if (start.image !== undefined) return yield* join([CLIENT, CLIENT], second);
  const [, port, options = ''] = LISTEN.exec(first) ?? [];
  if (port === undefined) {
    const end = yield* open(first);
    return yield* typeof end === 'string' ? fail(end) : join(end, second);
  }
  const address = yield* bindAddress(/,bind=([\w.-]+)/.exec(options)?.[1] ?? '0.0.0.0');
  const backlog = Number(/,backlog=(\d+)/.exec(options)?.[1] ?? -1);
  const listener = yield* sys.attempt(sys.listen(address, Number(port), 'tcp', backlog));
  if (listener instanceof SysError)
    return yield* fail(`bind(5, {AF=2 ${address}:${port}}, 16): ${errnoText(listener.errno)}`);
  if (options.split(',').includes('fork')) return yield* serve(listener, start);
  const { fd } = yield* sys.accept(listener);
  yield* sys.close(listener);
  return yield* join([fd, fd], second);
}
