/**
 * testcontainers/ryuk: tests tell it by which labels their containers are known; when the last of them has hung up
 * for ten seconds, all that carries those labels is removed. Speaks as 0.8 does, whichever release was asked for.
 */
import { decodeGoJson, decodeUtf8, encodeUtf8, recordOf } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { askDocker } from './docker-socket.ts';
import { catchSignals } from './http-server.ts';

const PORT = 8080;
/** For the first client, and for another one after the last. */
const FIRST_US = 60_000_000;
const NEXT_US = 10_000_000;

interface Client {
  readonly fd: number;
  readonly held: string;
}
interface State {
  readonly listener: number;
  readonly clients: readonly Client[];
  /** As they came: `label=KEY=VALUE&label=...` */
  readonly filters: readonly string[];
  readonly patienceUs: number;
}

export function* ryuk({ resume }: ProcessStart): Sys<number> {
  let state = resume as State | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT']);
    const listener = yield* sys.listen('::', PORT);
    yield* say(`Starting on port ${PORT}...`);
    yield* say('Started!');
    state = { listener, clients: [], filters: [], patienceUs: FIRST_US };
  }
  for (let first = resume !== undefined; ; first = false) {
    if (!first) yield* sys.checkpoint(state);
    const next: State | undefined = yield* turn(state);
    if (!next) break;
    state = next;
  }
  for (const filter of state.filters) yield* reap(filter);
  return 0;
}

/** Undefined when the waiting is over. */
function* turn(state: State): Sys<State | undefined> {
  const { listener, clients, patienceUs } = state;
  const entries = [listener, ...clients.map(({ fd }) => fd)].map((fd) => ({ fd, read: true }));
  const after = yield* sys.attempt(function* () {
    const ready = yield* sys.poll(entries, clients.length === 0 ? patienceUs : undefined);
    let next = state;
    for (const { fd } of ready) next = yield* attend(next, fd);
    return ready.length === 0 ? undefined : next;
  }, 'EINTR');
  if (!(after instanceof SysError)) return after;
  return (yield* sys.sigpending()).length > 0 ? undefined : state;
}

function* say(text: string): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const iso = new Date(Math.floor(unixUs / 1000)).toISOString();
  yield* sys.write(2, `${iso.slice(0, 10).replace(/-/g, '/')} ${iso.slice(11, 19)} ${text}\n`);
}

function* attend(state: State, fd: number): Sys<State> {
  if (fd === state.listener) {
    const accepted = yield* sys.accept(fd);
    return { ...state, clients: [...state.clients, { fd: accepted.fd, held: '' }] };
  }
  const client = state.clients.find((one) => one.fd === fd);
  const clients = state.clients.filter((one) => one !== client);
  const bytes = yield* sys.attempt(sys.read(fd));
  if (!client || bytes instanceof SysError || bytes.length === 0) {
    yield* sys.close(fd);
    return { ...state, clients, patienceUs: NEXT_US };
  }
  const lines = (client.held + decodeUtf8(bytes)).split('\n');
  const held = lines.pop()!;
  const filters = lines.map((line) => line.trim()).filter((line) => line !== '');
  for (const filter of filters) {
    yield* say(`Adding ${filter}`);
    yield* sys.attempt(sys.write(fd, encodeUtf8('ACK\n')));
  }
  const known = new Set([...state.filters, ...filters]);
  return { ...state, clients: [...clients, { fd, held }], filters: [...known] };
}

/** Containers first: what they use cannot go before them. */
function* reap(filter: string): Sys<void> {
  const labels = filter.split('&').flatMap((part) => {
    const [, label] = /^label=(.*)$/.exec(part) ?? [];
    return label === undefined ? [] : [decodeURIComponent(label)];
  });
  if (labels.length === 0) return;
  const query = `filters=${encodeURIComponent(JSON.stringify({ label: labels }))}`;
  const counts: string[] = [];
  for (const [kind, path, more] of [
    ['container', `/containers/json?all=1&${query}`, '?force=1&v=1'],
    ['network', `/networks?${query}`, ''],
    ['volume', `/volumes?${query}`, '?force=1'],
    ['image', `/images/json?${query}`, '?force=1'],
  ] as const) {
    const names = namesIn(yield* askDocker(path));
    for (const name of names)
      yield* askDocker(`/${kind}s/${encodeURIComponent(name)}${more}`, 'DELETE');
    counts.push(`${names.length} ${kind}(s)`);
  }
  yield* say(`Removed ${counts.join(', ')}`);
}

function namesIn(answer: { readonly text: string } | string): string[] {
  if (typeof answer === 'string') return [];
  const value = decodeGoJson(answer.text);
  const list = Array.isArray(value) ? value : recordOf(value)['Volumes'];
  return ((list ?? []) as { Id?: string; Name?: string }[]).flatMap(
    ({ Id, Name }) => Id ?? Name ?? [],
  );
}
