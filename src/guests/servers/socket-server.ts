/**
 * What servers with a protocol of their own have in common: a loop over a listening socket and its
 * clients by poll(2), and a checkpoint each turn so that a clone of the machine starts here again. What a
 * client sends is text of one character a byte.
 */
import { bytesOfText, decodeUtf8, encodeUtf8, textOfBytes } from '../../lib/base/index.ts';
import { SysError, sys, type Signal, type Sys } from '../../linux/kernel/index.ts';

export { bytesOfText, textOfBytes };

export interface Client {
  readonly fd: number;
  /** Its address. */
  readonly peer: string;
  /** What came and is not yet understood. */
  readonly held: string;
  /** What the server knows of this client; undefined for a new one. */
  readonly session: unknown;
  /** What it asked for has to wait for another client. */
  readonly isWaiting?: boolean;
  /** Until then at most, in Unix microseconds. */
  readonly wakeAtUs?: number;
}

/** What a turn of a conversation comes to. */
export interface Turn<World> {
  readonly world: World;
  readonly reply: string;
  readonly held: string;
  readonly session?: unknown;
  /** The server hangs up. */
  readonly isOver?: boolean;
  /** `held` is to be understood when another client has had its turn. */
  readonly isWaiting?: boolean;
  /** Then it is to be understood at the latest, in Unix microseconds. */
  readonly wakeAtUs?: number;
  /** What other clients hear of it. */
  readonly others?: readonly { readonly fd: number; readonly reply: string }[];
}

/** What the end of a connection makes of the world. A module-level function. */
export type Leave<World> = (world: World, session: unknown) => World;

/** Work that is due at a time, in Unix microseconds. `Infinity` sets no timer. */
export interface Job<World> {
  readonly dueAtUs: (world: World) => number;
  readonly run: (world: World) => Sys<World>;
}

/** Reads as many requests as there are. `others` counts the other clients. Module-level functions only. */
export type Conversation<World> = (
  world: World,
  client: Client,
  others: number,
) => Sys<Turn<World>>;

/** Plain data, which is never changed in place. */
export interface SocketServer<World> {
  /** It speaks first: the conversation begins before a client has said anything. */
  readonly greets?: boolean;
  /** It ends when its last client has left. */
  readonly isDraining?: boolean;
  readonly listener: number;
  /** Additional listening sockets. */
  readonly listeners?: readonly number[];
  readonly clients: readonly Client[];
  readonly world: World;
}

/**
 * The address that a server binds for a host in its settings. A name that doesn't resolve
 * stays, and fails to bind.
 */
export function* bindAddress(host: string): Sys<string> {
  if (!/^(?!localhost$)[\w.-]*[a-z][\w.-]*$/i.test(host)) return host;
  const found = yield* sys.attempt(sys.resolve(host), 'ENOTFOUND', 'EAI_AGAIN');
  return found instanceof SysError ? host : (found.addresses[0] ?? host);
}

/** Opens one socket for a list of hosts. With several, of which one isn't loopback, it takes all interfaces. */
export function* listenOn(
  hosts: readonly string[],
  port: number,
  all = '*',
  backlog?: number,
): Sys<number> {
  const outer = hosts.filter((host) => !/^(127\.0\.0\.1|localhost|-?::1|)$/.test(host));
  for (const host of outer) {
    if (!/^[1-9a-z][\w.-]*$/i.test(host)) continue;
    // Fails for an address that isn't the container's.
    const fd = yield* sys.listen(yield* bindAddress(host), port, 'tcp', backlog);
    if (hosts.length === 1) return fd;
    yield* sys.close(fd);
  }
  return yield* sys.listen(outer.length > 0 ? all : '127.0.0.1', port, 'tcp', backlog);
}

/** Listens on a Unix socket, replacing the file that a killed server left behind. */
export function* listenAt(path: string): Sys<number> {
  yield* sys.attempt(sys.unlink(path), 'ENOENT');
  return yield* sys.listenUnix(path);
}

/** Whether the client came through a Unix socket, whose peer address is `@`, or over loopback. */
export const isLocal = ({ peer }: Client): boolean => peer === '@' || peer === '127.0.0.1';

/** Serves until a signal that is caught arrives. */
export function* converse<World>(
  begin: SocketServer<World>,
  conversation: Conversation<World>,
  resumed: boolean,
  leave: Leave<World> = (world) => world,
  job?: Job<World>,
): Sys<{ readonly signal: Signal; readonly server: SocketServer<World> }> {
  let server = begin;
  for (let first = resumed; ; first = false) {
    if (!first) yield* sys.checkpoint(server);
    if (server.isDraining && server.clients.length === 0) return { signal: 'TERM', server };
    const interrupted = yield* sys.attempt(function* () {
      const fds = [
        server.listener,
        ...(server.listeners ?? []),
        ...server.clients.map((client) => client.fd),
      ];
      const dueAtUs = job?.dueAtUs(server.world) ?? Infinity;
      const patience = yield* patienceOf(server.clients, dueAtUs);
      if (job && patience === 0 && dueAtUs <= (yield* sys.clock()).unixUs) {
        server = { ...server, world: yield* job.run(server.world) };
        return;
      }
      const ready = yield* sys.poll(
        fds.map((fd) => ({ fd, read: true })),
        patience,
      );
      if (patience !== undefined && ready.length === 0)
        server = yield* wake(server, undefined, conversation, leave);
      for (const { fd } of ready) server = yield* attend(server, fd, conversation, leave);
    }, 'EINTR');
    if (interrupted instanceof SysError) {
      const [signal] = yield* sys.sigpending();
      if (signal !== undefined) return { signal, server };
    }
  }
}

/** How long to wait for clients: somebody may have to be told that there is nothing for him. */
function* patienceOf(clients: readonly Client[], dueAtUs: number): Sys<number | undefined> {
  const first = Math.min(dueAtUs, ...clients.flatMap(({ wakeAtUs }) => wakeAtUs ?? []));
  if (first === Infinity) return undefined;
  const { unixUs } = yield* sys.clock();
  return Math.max(0, first - unixUs);
}

function* attend<World>(
  server: SocketServer<World>,
  fd: number,
  conversation: Conversation<World>,
  leave: Leave<World>,
): Sys<SocketServer<World>> {
  if (fd === server.listener || server.listeners?.includes(fd)) {
    const accepted = yield* sys.accept(fd);
    const peer = accepted.peer.address;
    const client: Client = { fd: accepted.fd, peer, held: '', session: undefined };
    if (server.greets === true) return yield* converseOnce(server, client, conversation, leave);
    return { ...server, clients: [...server.clients, client] };
  }
  const client = server.clients.find((entry) => entry.fd === fd);
  if (!client) return server;
  const others = server.clients.filter((entry) => entry !== client);
  const came = yield* hear(fd);
  const next =
    came === ''
      ? { ...server, world: leave(server.world, client.session), clients: others }
      : yield* converseOnce(server, { ...client, held: client.held + came }, conversation, leave);
  return yield* wake(next, fd, conversation, leave);
}

function* converseOnce<World>(
  server: SocketServer<World>,
  client: Client,
  conversation: Conversation<World>,
  leave: Leave<World>,
): Sys<SocketServer<World>> {
  const { fd } = client;
  const others = server.clients.filter((entry) => entry.fd !== fd);
  const turn = yield* conversation(server.world, client, others.length);
  const isThere = yield* say(fd, turn.reply);
  for (const { fd: other, reply } of turn.others ?? []) yield* say(other, reply);
  const { held, session = client.session, isWaiting = false, wakeAtUs } = turn;
  if (turn.isOver === true || !isThere) {
    yield* sys.close(fd);
    return { ...server, world: leave(turn.world, session), clients: others };
  }
  const { peer } = client;
  const next = { fd, peer, held, session, isWaiting, ...(wakeAtUs !== undefined && { wakeAtUs }) };
  return {
    ...server,
    world: turn.world,
    clients: [...others, next],
  };
}

/** Those who wait ask again, the first one first. */
function* wake<World>(
  begun: SocketServer<World>,
  fd: number | undefined,
  conversation: Conversation<World>,
  leave: Leave<World>,
): Sys<SocketServer<World>> {
  let server = begun;
  for (const client of begun.clients)
    if (client.isWaiting === true && client.fd !== fd)
      server = yield* converseOnce(server, client, conversation, leave);
  return server;
}

/** Empty when the other side is gone, whose socket is closed then. */
function* hear(fd: number): Sys<string> {
  const bytes = yield* sys.attemptExcept(sys.read(fd), 'EINTR');
  if (!(bytes instanceof SysError) && bytes.length > 0) return textOfBytes(bytes);
  yield* sys.close(fd);
  return '';
}

/** False when nobody listens any more. */
export function* say(fd: number, text: string): Sys<boolean> {
  if (text === '') return true;
  return !(
    (yield* sys.attemptExcept(sys.write(fd, bytesOfText(text)), 'EINTR')) instanceof SysError
  );
}

/** UTF-8 as one character a byte, and back. */
export const packed = (text: string) => textOfBytes(encodeUtf8(text));
export const unpacked = (text: string) => decodeUtf8(bytesOfText(text));
