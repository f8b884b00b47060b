/** Traefik's background work: polling for containers or tasks, and checking the health of servers. */
import { SECOND_US, decodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import type { Memory } from '../coroutine.ts';
import { logError } from './log.ts';
import { durationOf, type Options } from './options.ts';
import { findRoutes, type Routes } from './provider.ts';

export interface Kept {
  readonly routes: Routes;
  /** Each service's position in its round-robin. */
  readonly turns: ReadonlyMap<string, number>;
  /** The servers that failed their last health check. */
  readonly down: readonly string[];
}

export const keptIn = (memory: Memory) => memory.value as Kept;

export function keep(memory: Memory, change: Partial<Kept>): void {
  memory.value = Object.freeze({ ...keptIn(memory), ...change });
}

/**
 * Lists the workloads again, and logs the errors that are new. If the manager doesn't answer,
 * the last routes stay.
 */
export function* reload(options: Options, memory: Memory): Sys<Routes> {
  const routes = yield* findRoutes(options);
  const isSwarm = options.provider === 'swarm';
  const known = keptIn(memory).routes.errors.map((entry) => JSON.stringify(entry));
  if (!isSwarm || !routes.failure) keep(memory, { routes });
  for (const entry of routes.errors) {
    // The swarm provider repeats its own errors at every poll.
    const repeats = isSwarm && (!entry.fields || 'providerName' in entry.fields);
    if (repeats || !known.includes(JSON.stringify(entry))) yield* logError(options, entry);
  }
  return routes;
}

export function* refresh(options: Options, memory: Memory): Sys<void> {
  yield* sys.poll([], options.refreshUs);
  yield* reload(options, memory);
}

const checksOf = (routes: Routes) =>
  [...routes.servers].flatMap(([name, servers]) => {
    const option = (key: string) =>
      routes.services.get(name)?.get(`loadbalancer.healthcheck.${key}`);
    const path = option('path');
    const intervalUs = durationOf(option('interval')) ?? 30 * SECOND_US;
    const timeoutUs = durationOf(option('timeout')) ?? 5 * SECOND_US;
    return path ? servers.map((server) => ({ server, path, intervalUs, timeoutUs })) : [];
  });

/** Known difference: all services share the shortest interval, and a check uses the server's own port. */
export function* checkServers(options: Options, memory: Memory): Sys<void> {
  const intervals = checksOf(keptIn(memory).routes).map(({ intervalUs }) => intervalUs);
  yield* sys.poll([], intervals.length > 0 ? Math.min(...intervals) : options.refreshUs);
  const checks = checksOf(keptIn(memory).routes);
  keep(memory, {
    down: keptIn(memory).down.filter((each) => checks.some(({ server }) => server === each)),
  });
  for (const { server, path, timeoutUs } of checks) {
    const isUp = (yield* sys.attempt(isHealthy(server, path, timeoutUs))) === true;
    const others = keptIn(memory).down.filter((each) => each !== server);
    keep(memory, { down: isUp ? others : [...others, server] });
  }
}

export function* isHealthy(server: string, path: string, timeoutUs: number): Sys<boolean> {
  const [address = '', port] = server.split(':');
  const fd = yield* sys.connect(address, Number(port), timeoutUs);
  try {
    yield* sys.write(fd, `GET ${path} HTTP/1.1\r\nHost: ${server}\r\nConnection: close\r\n\r\n`);
    const ready = yield* sys.poll([{ fd, read: true }], timeoutUs);
    return ready.length > 0 && /^HTTP\/\S+ [23]/.test(decodeUtf8(yield* sys.read(fd)));
  } finally {
    yield* sys.close(fd);
  }
}
