/** memcached: its text protocol, whole but for cas and the meta commands. It forgets all when it ends. */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { catchSignals } from './http-server.ts';
import { converse, type Client, type SocketServer, type Turn } from './socket-server.ts';
import { reportIgnored } from './ignored-settings.ts';

interface Item {
  readonly flags: string;
  readonly data: string;
  /** Unix time in seconds. */
  readonly until?: number;
}
interface World {
  /** Least recently used first. */
  readonly items: ReadonlyMap<string, Item>;
  readonly maxBytes: number;
  readonly version: string;
  readonly startedAt: number;
  readonly counts: Counts;
}
interface Counts {
  readonly connections: number;
  readonly gets: number;
  readonly sets: number;
  readonly hits: number;
  readonly evictions: number;
}

const ITEM_BYTES_MAX = 1024 * 1024;
const ITEM_HEADER_BYTES = 59;
const KEY_MAX = 250;
/** Longer times are moments, not spans. */
const SPAN_MAX = 60 * 60 * 24 * 30;

export function* memcached(start: ProcessStart): Sys<number> {
  const version = start.env['MEMCACHED_VERSION'] ?? '1.6.22';
  if (start.argv.some((arg) => arg === '-V' || arg === '--version')) {
    yield* sys.write(1, `memcached ${version}\n`);
    return 0;
  }
  let server = start.resume as SocketServer<World> | undefined;
  if (!server) {
    if ((yield* sys.getuid()).uid === 0 && !start.argv.includes('-u')) {
      yield* sys.write(2, "can't run as root without the -u switch\n");
      return 64;
    }
    yield* catchSignals(['TERM', 'INT']);
    yield* reportIgnored(
      'memcached',
      start.argv.filter((arg) => /^-(?![pu]$|m\d*$|-memory-limit(=|$))/.test(arg)),
    );
    const at = start.argv.indexOf('-p');
    const port = at < 0 ? 11211 : Number(start.argv[at + 1]);
    const listener = yield* sys.attempt(sys.listen('*', port));
    if (listener instanceof SysError) {
      yield* sys.write(2, 'bind(): Address in use\nfailed to listen on TCP port\n');
      return 71;
    }
    const startedAt = yield* seconds();
    const counts = { connections: 0, gets: 0, sets: 0, hits: 0, evictions: 0 };
    const [, megabytes = 64] = / (?:-m ?|--memory-limit[= ])(\d+)/.exec(start.argv.join(' ')) ?? [];
    const maxBytes = (Number(megabytes) || Infinity) * 2 ** 20;
    const world = { items: new Map<string, Item>(), maxBytes, version, startedAt, counts };
    server = { listener, clients: [], world };
  }
  const { signal } = yield* converse(server, answer, start.resume !== undefined);
  const name = signal === 'INT' ? 'Interrupt' : 'Terminated';
  yield* sys.write(2, `Signal handled: ${name}.\n`);
  return 0;
}

function* seconds(): Sys<number> {
  return Math.floor((yield* sys.clock()).unixUs / 1_000_000);
}

function* answer(world: World, client: Client): Sys<Turn<World>> {
  const turn = respond(world, client, yield* seconds());
  const bytes = bytesOf(turn.world.items);
  if (bytes !== bytesOf(world.items)) yield* sys.memory(bytes);
  return turn;
}

function respond(begun: World, client: Client, now: number): Turn<World> {
  let world = begun;
  if (client.session === undefined) {
    const { counts } = world;
    world = { ...world, counts: { ...counts, connections: counts.connections + 1 } };
  }
  let { held } = client;
  let reply = '';
  for (;;) {
    const end = held.indexOf('\n');
    if (end < 0) return { world, reply, held, session: true };
    const words = held.slice(0, end).trim().split(/ +/);
    const [name = ''] = words;
    if (name === 'quit') return { world, reply, held, isOver: true };
    let rest = held.slice(end + 1);
    let data = '';
    if (STORES.has(name)) {
      const size = Number(words[4]);
      if (Number.isInteger(size) && size >= 0) {
        const tail = /^\r?\n/.exec(rest.slice(size, size + 2));
        if (rest.length < size + 1 || (!tail && rest.length < size + 2))
          return { world, reply, held, session: true };
        data = rest.slice(0, size);
        rest = rest.slice(size + (tail?.[0].length ?? 0));
        if (!tail) {
          reply += 'CLIENT_ERROR bad data chunk\r\n';
          held = rest.slice(rest.indexOf('\n') + 1);
          continue;
        }
      }
    }
    held = rest;
    const outcome = execute(world, words, data, now);
    ({ world } = outcome);
    if (words.at(-1) !== 'noreply') reply += outcome.reply;
  }
}

interface Outcome {
  readonly world: World;
  readonly reply: string;
}

const STORES = new Set(['set', 'add', 'replace', 'append', 'prepend']);

function execute(world: World, words: readonly string[], data: string, now: number): Outcome {
  const [name = '', key = '', value = ''] = words;
  const keep = (reply: string): Outcome => ({ world, reply: `${reply}\r\n` });
  const found = live(world, key, now);
  if (key.length > KEY_MAX) return keep('CLIENT_ERROR');
  if (STORES.has(name)) return store(world, words, data, now);
  switch (name) {
    case 'get':
    case 'gets':
      return key === '' ? keep('ERROR') : get(world, words.slice(1), now);
    case 'delete':
      if (!found) return keep('NOT_FOUND');
      return { world: { ...world, items: without(world.items, key) }, reply: 'DELETED\r\n' };
    case 'incr':
    case 'decr': {
      if (!found) return keep('NOT_FOUND');
      if (!/^\d+$/.test(value)) return keep('CLIENT_ERROR invalid numeric delta argument');
      if (!/^\d+$/.test(found.data))
        return keep('CLIENT_ERROR cannot increment or decrement non-numeric value');
      const sum = Number(found.data) + (name === 'incr' ? 1 : -1) * Number(value);
      const after = String(Math.max(0, sum));
      return { world: put(world, key, { ...found, data: after }), reply: `${after}\r\n` };
    }
    case 'touch':
      if (!found) return keep('NOT_FOUND');
      return { world: put(world, key, { ...found, ...untilOf(value, now) }), reply: 'TOUCHED\r\n' };
    case 'flush_all':
      return { world: { ...world, items: new Map() }, reply: 'OK\r\n' };
    case 'version':
      return keep(`VERSION ${world.version}`);
    case 'verbosity':
      return keep('OK');
    case 'stats':
      return key === '' ? { world, reply: statistics(world, now) } : keep('ERROR');
    default:
      return keep('ERROR');
  }
}

function live(world: World, key: string, now: number): Item | undefined {
  const item = world.items.get(key);
  return item?.until !== undefined && item.until <= now ? undefined : item;
}

const sizeOf = ([key, { data }]: readonly [string, Item]) =>
  ITEM_HEADER_BYTES + key.length + data.length;
const bytesOf = (items: World['items']) => [...items].reduce((sum, each) => sum + sizeOf(each), 0);

/** Stores an item as the most recently used, and evicts others to stay within `-m`. */
function put(world: World, key: string, item: Item): World {
  const items = without(world.items, key).set(key, item);
  let bytes = bytesOf(items);
  let { evictions } = world.counts;
  for (const oldest of items) {
    if (bytes <= world.maxBytes) break;
    bytes -= sizeOf(oldest);
    items.delete(oldest[0]);
    evictions++;
  }
  return { ...world, items, counts: { ...world.counts, evictions } };
}

function without(items: ReadonlyMap<string, Item>, key: string): Map<string, Item> {
  const left = new Map(items);
  left.delete(key);
  return left;
}

/** 0 is for ever, a negative time is over at once. */
function untilOf(text: string, now: number): { until?: number } {
  const time = Number(text);
  if (time === 0) return {};
  return { until: time > SPAN_MAX ? time : now + time };
}

function store(world: World, words: readonly string[], data: string, now: number): Outcome {
  const [name = '', key = '', flags = '', time = '', size = ''] = words;
  const { counts } = world;
  const keep = (reply: string): Outcome => ({ world, reply: `${reply}\r\n` });
  if (words.length < 5) return keep('ERROR');
  if (![flags, size].every((text) => /^\d+$/.test(text)) || !/^-?\d+$/.test(time))
    return keep('CLIENT_ERROR bad command line format');
  if (data.length > ITEM_BYTES_MAX) return keep('SERVER_ERROR object too large for cache');
  const found = live(world, key, now);
  if ((name === 'add') === (found !== undefined) && name !== 'set') return keep('NOT_STORED');
  const fresh: Item = { flags, data, ...untilOf(time, now) };
  const item =
    found && name === 'append'
      ? { ...found, data: found.data + data }
      : found && name === 'prepend'
        ? { ...found, data: data + found.data }
        : fresh;
  const counted = { ...world, counts: { ...counts, sets: counts.sets + 1 } };
  return { world: put(counted, key, item), reply: 'STORED\r\n' };
}

function get(world: World, keys: readonly string[], now: number): Outcome {
  let reply = '';
  let hits = 0;
  const items = new Map(world.items);
  for (const key of keys) {
    const item = live(world, key, now);
    if (!item) continue;
    hits++;
    items.delete(key);
    items.set(key, item);
    reply += `VALUE ${key} ${item.flags} ${item.data.length}\r\n${item.data}\r\n`;
  }
  const { counts } = world;
  const after = { ...counts, gets: counts.gets + keys.length, hits: counts.hits + hits };
  return { world: { ...world, items, counts: after }, reply: `${reply}END\r\n` };
}

function statistics({ items, maxBytes, version, startedAt, counts }: World, now: number): string {
  const facts: readonly (readonly [string, string | number])[] = [
    ['pid', 1],
    ['uptime', now - startedAt],
    ['time', now],
    ['version', version],
    ['total_connections', counts.connections],
    ['cmd_get', counts.gets],
    ['cmd_set', counts.sets],
    ['get_hits', counts.hits],
    ['get_misses', counts.gets - counts.hits],
    ['limit_maxbytes', maxBytes === Infinity ? 0 : maxBytes],
    ['bytes', bytesOf(items)],
    ['curr_items', items.size],
    ['evictions', counts.evictions],
  ];
  return `${facts.map(([name, value]) => `STAT ${name} ${value}\r\n`).join('')}END\r\n`;
}
