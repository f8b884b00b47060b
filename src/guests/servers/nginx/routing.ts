/** Which server and which location answer a request, and which file (`try_files`). */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import type { HttpRequest } from '../http-server.ts';
import type { Location, Settings, VirtualServer } from './settings.ts';
import { fileOf, fillIn, matches, type Visit } from './visit.ts';
import { LinearRegExp } from '../../../lib/base/index.ts';

/** By port and Host header; the port's default server for all other names. */
export function chooseServer(
  { servers }: Settings,
  request: HttpRequest,
): VirtualServer | undefined {
  if (servers.length === 1 && servers[0]!.ports.includes(request.local.port)) return servers[0];
  const host = (request.headers['host'] ?? '').replace(/:\d+$/, '').toLowerCase();
  const here = servers.filter(({ ports }) => ports.includes(request.local.port));
  const fits = (name: string) =>
    name.startsWith('~')
      ? new LinearRegExp(name.slice(1), 'i').test(host)
      : name.startsWith('*.')
        ? host.endsWith(name.slice(1))
        : name.startsWith('.')
          ? host === name.slice(1) || host.endsWith(name)
          : name.endsWith('.*')
            ? host.startsWith(name.slice(0, -1))
            : name === host;
  return (
    here.find(({ names }) => names.includes(host)) ??
    here.find(({ names }) => names.some(fits)) ??
    here.find(({ isDefault }) => isDefault) ??
    here[0]
  );
}

/** Exact, longest prefix, regular expressions in their order: nginx's own rules. */
export function chooseLocation(visit: Visit): Location {
  const { server, uri } = visit;
  let among = server.locations;
  let best = server.rest;
  while (among.length > 0) {
    let longest: Location | undefined;
    for (const one of among) {
      const { kind, path } = one;
      if (kind === '=' && path === uri) return one;
      const isPrefix = (kind === '' || kind === '^~') && uri.startsWith(path) && path[0] !== '@';
      if (isPrefix && path.length > (longest?.path.length ?? -1)) longest = one;
    }
    const pattern =
      longest?.kind === '^~'
        ? undefined
        : among.find(
            ({ kind, path }) => kind.startsWith('~') && matches(path, kind === '~*', uri, visit),
          );
    const chosen = pattern ?? longest;
    if (!chosen) return best;
    best = chosen;
    among = chosen.inner;
  }
  return best;
}

/** `location /api/` of a proxy: who asks for /api is sent there. */
export function lacksSlash({ server, uri }: Visit): boolean {
  return server.locations.some(
    ({ kind, path, proxy }) => proxy && (kind === '' || kind === '^~') && path === `${uri}/`,
  );
}

/** What `try_files` found: a file, another path, a named location, or a status. */
export type Tried = 'file' | 'again' | Location | number;

export function* tryFiles(
  visit: Visit,
  files: readonly string[],
  log: (text: string) => Sys<void>,
): Sys<Tried> {
  const { location, server } = visit;
  for (const file of files.slice(0, -1)) {
    const name = fillIn(file, visit);
    const path = fileOf(location, name, visit);
    const stat = yield* sys.attempt(sys.stat(path.replace(/(.)\/$/, '$1')));
    if (stat instanceof SysError && stat.errno === 'EACCES')
      yield* log(`stat() "${path}" failed (13: Permission denied)`);
    if (stat instanceof SysError || (stat.type === 'dir') !== name.endsWith('/')) continue;
    visit.isAsSent &&= visit.uri === name;
    visit.uri = name;
    return 'file';
  }
  const last = files.at(-1)!;
  if (last.startsWith('=')) return Number(last.slice(1));
  if (last.startsWith('@')) return server.locations.find((one) => one.path === last) ?? 500;
  const target = fillIn(last, visit);
  const mark = target.indexOf('?');
  visit.uri = mark < 0 ? target : target.slice(0, mark);
  visit.args = mark < 0 ? '' : target.slice(mark + 1);
  visit.isAsSent = false;
  visit.isInternal = true;
  return 'again';
}
