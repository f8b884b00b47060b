/** Which virtual host answers, and which sections count for a path (`server/vhost.c`, `server/request.c`). */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import type { HttpRequest } from '../http-server.ts';
import { checkDirective } from './directives.ts';
import { BARE, withDirectives, type Local } from './local.ts';
import { matched } from './read-words.ts';
import type { Section, Server, Settings } from './settings.ts';
import { ConfigReader, wildcard, type Directive } from './syntax.ts';
import type { Visit } from './visit.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { ignoredOverrides } from './ignored.ts';

/** The first host of an address answers for names that none has. */
export function chooseServer({ hosts, main }: Settings, request: HttpRequest): Server {
  const { address, port } = request.local;
  const specific = (one: string) => !/^(\*|_default_):/.test(one);
  const fits = (one: string) => {
    const host = one.replace(/:[^:]*$/, '');
    const number = one.split(':').at(-1);
    const isHost = !specific(one) || host === address;
    return isHost && (number === '*' || Number(number) === port);
  };
  const here = hosts.filter(({ addresses }) => addresses.some(fits));
  const exact = here.filter(({ addresses }) => addresses.some((one) => fits(one) && specific(one)));
  const list = exact.length > 0 ? exact : here;
  const name = (request.headers['host'] ?? '').replace(/:\d*$/, '').toLowerCase();
  const named = list.find(
    (host) =>
      host.name?.toLowerCase() === name ||
      host.otherNames.some((one) => wildcard(one.toLowerCase(), true).test(name)),
  );
  return named ?? list[0] ?? main;
}

function isIn({ kind, pattern, isRegex }: Section, path: string): boolean {
  if (isRegex) return matched(pattern, path) !== null;
  if (/[*?[]/.test(pattern)) return wildcard(pattern, kind === 'Location').test(path);
  if (kind !== 'Location') return path === pattern;
  const base = pattern.replace(/\/$/, '');
  return path === pattern || path === base || path.startsWith(`${base}/`);
}

/** "/", "/usr", "/usr/local" */
function foldersTo(path: string): string[] {
  const parts = path.split('/').filter((part) => part !== '');
  return ['/', ...parts.map((_part, i) => `/${parts.slice(0, i + 1).join('/')}`)];
}

const methodBlocks = (directives: readonly Directive[], method: string): readonly Directive[] =>
  directives.flatMap((one) => {
    const [, except] = /^<limit(except)?$/i.exec(one.name) ?? [undefined, null];
    if (except === null) return [one];
    const isNamed = one.args.includes(method) || (method === 'HEAD' && one.args.includes('GET'));
    return isNamed === (except === undefined) ? one.block! : [];
  });

/** Settings for a file: folders from the top down with their `.htaccess`, then files, then places. */
export function* localOf(visit: Visit, isProxied: boolean): Sys<Local> {
  const { server, file, uri, request } = visit;
  const own = (directives: readonly Directive[]) => methodBlocks(directives, request.method);
  let local = withDirectives(BARE, server.directives);
  const inner: Section[] = [];
  if (!isProxied) {
    const sections = server.sections.filter(({ kind }) => kind === 'Directory');
    for (const folder of foldersTo(file)) {
      for (const section of sections)
        if (!section.isRegex && isIn(section, folder)) {
          local = withDirectives(local, own(section.directives), folder);
          inner.push(...section.inner);
        }
      if (local.overrides.length > 0) {
        const found = yield* overridesIn(folder, local, visit);
        if (found) {
          local = withDirectives(local, own(found.directives), folder);
          inner.push(...found.inner);
        }
      }
    }
    for (const section of sections)
      if (
        section.isRegex &&
        foldersTo(file).some((folder) => isIn(section, folder) || isIn(section, `${folder}/`))
      ) {
        local = withDirectives(local, own(section.directives), section.pattern);
        inner.push(...section.inner);
      }
    const name = file.slice(file.lastIndexOf('/') + 1);
    for (const section of [...server.sections.filter(({ kind }) => kind === 'Files'), ...inner])
      if (isIn(section, name)) local = withDirectives(local, own(section.directives));
  }
  for (const section of server.sections)
    if (section.kind === 'Location' && isIn(section, uri))
      local = withDirectives(local, own(section.directives), section.pattern);
  return local;
}

/** A `.htaccess`; a mistake in it is the request's end. */
function* overridesIn(
  folder: string,
  { overrides }: Local,
  { running: { settings, version } }: Visit,
): Sys<{ directives: readonly Directive[]; inner: readonly Section[] } | undefined> {
  for (const name of settings.overrideFiles) {
    const file = `${folder === '/' ? '' : folder}/${name}`;
    const stat = yield* sys.attempt(sys.stat(file));
    if (stat instanceof SysError || stat.type !== 'file') continue;
    const reader = new ConfigReader(settings.prefix, [], {}, version);
    reader.modules.push(...settings.modules);
    const { directives } = yield* reader.read(file);
    const own: Directive[] = [];
    const inner: Section[] = [];
    for (const one of directives) {
      checkDirective(one, settings.modules, '.htaccess', overrides);
      const [, match] = /^<files(match)?$/i.exec(one.name) ?? [undefined, null];
      if (match === null) own.push(one);
      else {
        const isRegex = match !== undefined || one.args[0] === '~';
        const pattern = one.args[one.args[0] === '~' ? 1 : 0] ?? '';
        inner.push({ kind: 'Files', pattern, isRegex, directives: one.block!, inner: [] });
      }
    }
    yield* reportIgnored(file, ignoredOverrides(directives));
    return { directives: own, inner };
  }
  return undefined;
}
