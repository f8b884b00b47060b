/**
 * A request goes through httpd's phases (`server/request.c`): rewrites, proxies and aliases find out what is
 * meant, sections say who may have it, and then a file, a folder or another server answers.
 */
import { NO_BYTES, encodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  findFile,
  targetPath,
  type HttpRequest,
  type HttpResponse,
  type Memory,
} from '../http-server.ts';
import { refusal } from './access.ts';
import { changed, isMet } from './headers.ts';
import { folderPage } from './listing.ts';
import { BARE } from './local.ts';
import { logLine } from './log-format.ts';
import { logError } from './logs.ts';
import { errorPage, filePage, redirectPage, responseOf, typeOf, type Page } from './pages.ts';
import { behind, passOf, proxied } from './proxy.ts';
import { matched } from './read-words.ts';
import { rewrite } from './rewrite.ts';
import { chooseServer, localOf } from './routing.ts';
import type { Redirect, Server } from './settings.ts';
import { ConfigFault } from './syntax.ts';
import type { Running, Visit } from './visit.ts';

export function* answer(request: HttpRequest, running: Running, memory: Memory): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const server = chooseServer(running.settings, request);
  const path = targetPath(request.target)?.replace(/\/\/+/g, '/');
  const visit: Visit = {
    request,
    running,
    server,
    startUs: unixUs,
    endUs: unixUs,
    isSecure: running.settings.tls[request.local.port] !== undefined,
    uri: path ?? request.target,
    args: /\?(.*)$/s.exec(request.target)?.[1] ?? '',
    file: '',
    isSentOn: false,
    loggedUri: path ?? request.target,
    vary: [],
    local: BARE,
    turns: 0,
    user: '',
    env: {},
    status: 0,
    sent: 0,
    sentLines: [],
  };
  visit.env = envOf(visit);
  const isBad = path === undefined || (request.version === 'HTTP/1.1' && !request.headers['host']);
  const begun = isBad ? yield* badRequest(visit, path) : yield* produce(visit, memory);
  const page = yield* withErrorDocument(visit, memory, begun);
  const response = withHeaders(visit, page);
  visit.status = page.second ?? page.status;
  visit.sent = page.second === undefined ? response.body.length : 0;
  visit.sentLines = response.head.split('\r\n').slice(1);
  visit.endUs = (yield* sys.clock()).unixUs;
  for (const { file, format, env } of server.logs)
    if (isMet(env, visit.env))
      yield* sys.write(running.logs[file] ?? 1, `${logLine(format, visit)}\n`);
  return response;
}

function* badRequest(visit: Visit, path: string | undefined): Sys<Page> {
  visit.local = yield* localOf(visit, true);
  if (path === undefined)
    yield* logError(visit, 'core', `AH10244: invalid URI path (${visit.request.target})`);
  return errorPage(visit, 400);
}

/** `SetEnvIf` */
function envOf({ server, request, uri }: Visit): Readonly<Record<string, string>> {
  const env: Record<string, string> = {};
  const known: Readonly<Record<string, string>> = {
    remote_addr: request.peer.address,
    remote_host: request.peer.address,
    request_method: request.method,
    request_uri: uri,
    server_addr: request.local.address,
    request_protocol: request.version,
  };
  for (const { attribute, pattern, anyCase, sets } of server.envRules) {
    const name = attribute.toLowerCase();
    const text = known[name] ?? request.headers[name] ?? env[attribute] ?? '';
    if (!matched(pattern, text, anyCase ? 'i' : '')) continue;
    for (const set of sets) {
      const [, key = '', value = '1'] = /^([^=]*)(?:=(.*))?$/s.exec(set)!;
      if (key.startsWith('!')) delete env[key.slice(1)];
      else env[key] = value;
    }
  }
  return env;
}

function withHeaders(visit: Visit, page: Page): HttpResponse {
  const { headers } = visit.local;
  const always = changed(
    [],
    headers.filter((one) => one.always),
    visit,
  );
  const others = page.isError ? [] : headers.filter((one) => !one.always);
  if (page.passed) {
    const passed = changed(page.passed, others, visit);
    return responseOf(visit, { ...page, passed }, always, []);
  }
  const vary = page.isError || visit.vary.length === 0 ? [] : [`Vary: ${visit.vary.join(',')}`];
  const known = [...vary, ...page.lines];
  const lines = changed(known, others, visit);
  const own = lines.filter((line) => known.includes(line));
  const added = lines.filter((line) => !known.includes(line));
  return responseOf(visit, { ...page, lines: own }, always, added);
}

/** A request may be sent on inside of httpd so often. */
const TURNS_MAX = 10;

/** From the search for what is meant on. */
function* produce(visit: Visit, memory: Memory): Sys<Page> {
  for (;;) {
    let next: Page | 'again';
    try {
      next = yield* turn(visit, memory);
    } catch (error) {
      // A `.htaccess` that is wrong.
      if (!(error instanceof ConfigFault)) throw error;
      const [, place = '', why = error.message] =
        /line \d+ of (\S+):\n(.*)$/s.exec(error.message) ?? [];
      if (error.notSimulated) yield* sys.recordNotSimulated(error.notSimulated);
      yield* logError(visit, 'core', `${place}: ${why}`, '', 'alert');
      return errorPage(visit, 500);
    }
    if (next !== 'again') return next;
    if (++visit.turns >= TURNS_MAX) {
      const why =
        'AH00124: Request exceeded the limit of 10 internal redirects due to probable configuration error. ' +
        "Use 'LimitInternalRecursion' to increase the limit if necessary. Use 'LogLevel debug' to get a backtrace.";
      yield* logError(visit, 'core', why);
      return errorPage(visit, 500);
    }
  }
}

function* turn(visit: Visit, memory: Memory): Sys<Page | 'again'> {
  const { server } = visit;
  visit.file = '';
  let aliases = true;
  if (server.rewriting.isOn) {
    const done = yield* rewrite(visit, server.rewriting);
    if (done.does === 'answer' || done.does === 'proxy') {
      if (done.does === 'answer') visit.args = /\?(.*)$/s.exec(done.place ?? '')?.[1] ?? visit.args;
      visit.local = yield* localOf(visit, true);
      return done.does === 'answer'
        ? moved(visit, done.status, done.place)
        : yield* proxied({ ...visit, args: '' }, done.url, memory);
    }
    if (done.does === 'path') {
      ({ uri: visit.uri, args: visit.args, aliases } = done);
    }
  }
  const pass = passOf(server.passes, visit.uri);
  const places = yield* localOf(visit, true);
  const url = placePass(places.pass, places.passedFrom, visit.uri) ?? pass;
  if (url !== undefined) {
    visit.local = places;
    return (yield* refusal(visit)) ?? (yield* proxied(visit, url, memory, true));
  }
  const redirect = aliases ? redirectOf(server.redirects, visit) : undefined;
  if (redirect) {
    visit.local = places;
    return redirect;
  }
  const file = (aliases ? aliasOf(server, visit.uri) : undefined) ?? server.root + visit.uri;
  visit.file = file;
  visit.local = places;
  visit.local = yield* localOf(visit, false);
  const refused = yield* refusal(visit);
  if (refused) return refused;
  return yield* inFolder(visit, memory);
}

const placePass = (to: string | undefined, from: string | undefined, uri: string) =>
  to === undefined || to === '!' ? undefined : to + encodeURI(uri.slice((from ?? '').length));

function moved(visit: Visit, status: number, place?: string): Page {
  return place === undefined ? errorPage(visit, status) : redirectPage(visit, status, place);
}

function redirectOf(redirects: readonly Redirect[], visit: Visit): Page | undefined {
  const { uri, args } = visit;
  for (const { status, from, isRegex, to } of redirects) {
    const found = isRegex ? matched(from, uri) : undefined;
    const rest = isRegex ? (found ? '' : undefined) : behind(uri, from);
    if (rest === undefined) continue;
    if (to === undefined) return errorPage(visit, status);
    const filled = found
      ? to.replace(/\$(\d)/g, (_all, digit: string) => found[Number(digit)] ?? '')
      : to + encodeURI(rest);
    const query = args === '' || filled.includes('?') ? '' : `?${args}`;
    return redirectPage(visit, status, filled + query);
  }
  return undefined;
}

function aliasOf({ aliases }: Server, uri: string): string | undefined {
  for (const { from, isRegex, to } of aliases) {
    if (isRegex) {
      const found = matched(from, uri);
      if (found) return to.replace(/\$(\d)/g, (_all, digit: string) => found[Number(digit)] ?? '');
    } else {
      const rest = behind(uri, from);
      if (rest !== undefined) return to + rest;
    }
  }
  return undefined;
}

/** What `.htaccess` and `<Directory>` may still change, and then the answer. */
function* inFolder(visit: Visit, memory: Memory): Sys<Page | 'again'> {
  const { local, file, request } = visit;
  const { rewriting, rewriteFolder } = local;
  if (rewriting.isOn && rewriting.rules.length > 0 && !visit.env['END']) {
    const folder = `${rewriteFolder.replace(/\/$/, '')}/`;
    const below = file.startsWith(folder) ? file.slice(folder.length) : '';
    const uri = visit.uri.slice(0, visit.uri.length - below.length);
    if (file.startsWith(folder)) {
      const done = yield* rewrite(visit, rewriting, { file: folder, uri });
      if (done.does === 'answer') return moved(visit, done.status, done.place);
      if (done.does === 'proxy') return yield* proxied({ ...visit, args: '' }, done.url, memory);
      if (done.does === 'path' && (done.uri !== visit.uri || done.args !== visit.args)) {
        ({ uri: visit.uri, args: visit.args } = done);
        visit.isSentOn = true;
        if (done.ends) visit.env = { ...visit.env, END: '1' };
        return 'again';
      }
    }
  }
  const redirect = redirectOf(local.redirects, visit);
  if (redirect) return redirect;
  if (request.body.length > local.bodyBytesMax) return errorPage(visit, 413);
  return yield* content(visit, memory);
}

const ALLOW = 'Allow: GET,POST,OPTIONS,HEAD,TRACE';

function* content(visit: Visit, memory: Memory): Sys<Page | 'again'> {
  const { local, file, request, uri } = visit;
  const found = yield* findFile(file);
  const ending = /\.([^./]+)$/.exec(file)?.[1]?.toLowerCase() ?? '';
  const handler = local.handler ?? local.handlers[ending];
  if (handler?.startsWith('proxy:') && found.kind !== 'dir')
    return yield* proxied(visit, handler.slice(6).replace(/\/$/, '') + file, memory);
  if (handler !== undefined && handler !== 'default-handler' && found.kind !== 'dir') {
    const message = `not simulated: httpd: the handler "${handler}"`;
    yield* sys.recordNotSimulated(message);
    yield* logError(visit, 'core', message);
    return errorPage(visit, 501);
  }
  if (!/^(GET|HEAD|POST|OPTIONS)$/.test(request.method)) {
    const isKnown = /^(PUT|DELETE|PATCH|CONNECT|PROPFIND|MKCOL|COPY|MOVE|LOCK|UNLOCK)$/;
    return errorPage(visit, isKnown.test(request.method) ? 405 : 501, { lines: [ALLOW] });
  }
  if (found.kind === 'dir') return yield* folder(visit);
  if (request.method === 'OPTIONS')
    return { status: 200, lines: [ALLOW], body: NO_BYTES, type: typeOf(visit, file) };
  if (found.kind === 'file' && !uri.endsWith('/')) return filePage(visit, file, found);
  yield* sys.evidence({
    kind: 'file-failed',
    path: file,
    errno: found.kind === 'denied' ? 'EACCES' : 'ENOENT',
  });
  if (found.kind === 'denied') {
    const why = `AH00132: file permissions deny server access: ${file}`;
    yield* logError(visit, 'core', why, '(13)Permission denied: ');
    return errorPage(visit, 403);
  }
  return fallback(visit) ?? errorPage(visit, 404);
}

/** `FallbackResource` answers for what is not there. */
function fallback(visit: Visit): 'again' | undefined {
  const place = visit.local.fallback;
  if (place === undefined || visit.uri === place) return undefined;
  visit.uri = place;
  visit.isSentOn = true;
  return 'again';
}

function* folder(visit: Visit): Sys<Page | 'again'> {
  const { uri, local, file, args } = visit;
  if (!uri.endsWith('/')) {
    if (!local.addsSlash) return errorPage(visit, 404);
    return redirectPage(visit, 301, `${encodeURI(uri)}/${args === '' ? '' : `?${args}`}`);
  }
  for (const name of local.index) {
    const path = name.startsWith('/') ? visit.server.root + name : `${file}/${name}`;
    const { kind } = yield* findFile(path);
    if (kind !== 'file' && kind !== 'denied') continue;
    visit.uri = name.startsWith('/') ? name : uri + name;
    if (!visit.isSentOn) visit.loggedUri = visit.uri;
    return 'again';
  }
  const next = fallback(visit);
  if (next) return next;
  const hasListing = visit.running.settings.modules.includes('autoindex');
  if (hasListing && local.options.includes('Indexes')) {
    const page = yield* sys.attempt(folderPage(visit), 'EACCES');
    return page instanceof SysError ? errorPage(visit, 403) : page;
  }
  yield* sys.evidence({
    kind: 'file-failed',
    path: `${file}/${local.index[0] ?? ''}`,
    errno: 'ENOENT',
  });
  const names = local.index.join(',');
  const why = `AH01276: Cannot serve directory ${file}: No matching DirectoryIndex (${names}) found, and server-generated directory index forbidden by Options directive`;
  if (hasListing) yield* logError(visit, 'autoindex', why);
  return errorPage(visit, hasListing ? 403 : 404);
}

/** `ErrorDocument`: a text, another address, or a path that answers with the status of the mistake. */
function* withErrorDocument(visit: Visit, memory: Memory, page: Page): Sys<Page> {
  const place = page.isError ? visit.local.errorPages[page.status] : undefined;
  if (place === undefined || place.toLowerCase() === 'default') return page;
  if (/^https?:\/\//i.test(place)) return redirectPage(visit, 302, place);
  const kept = page.lines.filter((line) => !line.startsWith('Location:'));
  if (!place.startsWith('/'))
    return { ...page, lines: kept, body: encodeUtf8(place.replace(/^"/, '')) };
  const [uri = '', args = ''] = place.split('?');
  const request = { ...visit.request, method: visit.request.method === 'HEAD' ? 'HEAD' : 'GET' };
  const inner: Visit = { ...visit, request, uri, args, turns: 0, isSentOn: true, user: '' };
  const own = yield* produce(inner, memory);
  visit.user = inner.user;
  if (own.status >= 300) return errorPage(visit, page.status, { lines: kept, second: own.status });
  return { ...own, status: page.status, lines: [...kept, ...own.lines] };
}
