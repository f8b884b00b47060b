/** The web server behind `vite`, `vite preview`, `react-scripts start` and `serve`. */
import { concatBytes, encodeUtf8, NO_BYTES } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { placeholderPage } from '../../builders/pages.ts';
import { lookOf } from '../../builders/rerun.ts';
import { err, out } from '../../builders/stand-in.ts';
import * as http from '../../servers/http-server.ts';
import type { HttpRequest, HttpResponse } from '../../servers/http-server.ts';
import { ask, UpstreamFault, type Exchange } from '../../servers/upstream.ts';
import { NotSimulated } from '../fault.ts';
import { Bundle } from './bundle.ts';
import { evaluate, settings, type Project } from './project.ts';
import { BuildError } from './transform.ts';

interface Site {
  readonly folder: string;
  /** Whether a path without a file gets index.html. */
  readonly isSinglePage: boolean;
  readonly project?: Project;
  /** Whether to serve a bundle of the current sources. */
  readonly isDev?: boolean;
}

export function* listen(site: Site, host: string, port: number, banner: string): Sys<number> {
  const listener = yield* sys.attempt(function* () {
    return yield* sys.listen(host === '::' ? '0.0.0.0' : yield* addressOf(host), port);
  });
  if (listener instanceof SysError)
    throw new BuildError(`Error: listen ${listener.errno} ${host}:${port}`);
  yield* out(banner);
  yield* http.catchSignals(['TERM', 'INT']);
  const resume = { listener, connections: [], accepted: 0, site };
  yield* sys.checkpoint(resume, run);
  return yield* run({ resume });
}

function* addressOf(host: string): Sys<string> {
  return /^[\d.]+$/.test(host)
    ? host
    : ((yield* sys.resolve(host)).addresses.find((each) => !each.includes(':')) ?? host);
}

function* run({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  const state = resume as http.ServerState & { site: Site };
  yield* http.serve(state, state.site, answer, true);
  return 0;
}

/** Bundles the project. A project that needs something that isn't simulated gets a placeholder page. */
export function* compile(project: Project): Sys<ReadonlyMap<string, Uint8Array>> {
  const bundle = new Bundle(project);
  try {
    yield* bundle.build();
    return bundle.files;
  } catch (error) {
    if (!(error instanceof NotSimulated)) throw error;
    return new Map([
      ['index.html', encodeUtf8(yield* placeholderPage(project.tool, error.message))],
    ]);
  }
}

function* currentBundle(project: Project, memory: http.Memory) {
  const seen = yield* lookOf({
    folders: [project.root],
    endings: 'js jsx mjs ts tsx json css html svg png jpg'.split(' '),
    ignored: [],
  });
  const last = memory.value as { seen: string; files: ReadonlyMap<string, Uint8Array> } | undefined;
  const files = last?.seen === seen ? last.files : yield* compile(project);
  memory.value = { seen, files };
  return files;
}

function reply(
  { method }: HttpRequest,
  status: string,
  headers: readonly string[],
  body: Uint8Array,
) {
  const head = [
    `HTTP/1.1 ${status}`,
    ...headers,
    `Content-Length: ${body.length}`,
    'Connection: close',
  ];
  return { head: head.join('\r\n'), body: method === 'HEAD' ? NO_BYTES : body, close: true };
}

function* answer(request: HttpRequest, site: Site, memory: http.Memory): Sys<HttpResponse> {
  const { folder, project, isSinglePage, isDev } = site;
  const { target, method, headers } = request;
  try {
    for (const [rule, to] of Object.entries(settings(project?.server['proxy']))) {
      if (!(rule.startsWith('^') ? new RegExp(rule).test(target) : target.startsWith(rule)))
        continue;
      const { target: url = to, rewrite, changeOrigin = url === to } = settings(to);
      const path = rewrite
        ? String(yield* evaluate({ ...project!.job, rule, path: target }, project!.job.env))
        : target;
      return yield* forward({ ...request, target: path }, String(url), changeOrigin === true);
    }
    const files = isDev ? yield* currentBundle(project!, memory) : undefined;
    const full = http.targetPath(target) ?? '/';
    const path = full.slice(project && full.startsWith(project.base) ? project.base.length : 1);
    const proxy =
      method === 'GET' && headers['accept']?.includes('text/html')
        ? undefined
        : project?.fallbackProxy;
    const fallback = isSinglePage && !proxy && /^(GET|HEAD)$/.test(method) ? ['index.html'] : [];
    for (const name of [path || 'index.html', `${path}/index.html`, `${path}.html`, ...fallback]) {
      const found = folder ? yield* http.findFile(`${folder}/${name}`) : undefined;
      const data = files?.get(name) ?? (found?.kind === 'file' && found.data);
      if (data)
        return reply(
          request,
          '200 OK',
          [`Content-Type: ${http.mediaType(name, 'application/octet-stream')}`],
          data,
        );
    }
    return proxy
      ? yield* forward(request, proxy, true)
      : reply(request, '404 Not Found', [], encodeUtf8('404 Not Found\n'));
  } catch (error) {
    if (![BuildError, NotSimulated, SyntaxError].some((kind) => error instanceof kind)) throw error;
    const { message } = error as Error;
    yield* err(message);
    return reply(request, '500 Internal Server Error', [], encodeUtf8(`${message}\n`));
  }
}

const EXCHANGE = { protocol: 'http', connectTimeoutUs: 60e6, readTimeoutUs: 120e6 } as Exchange;
const isEndToEnd = (line: string) =>
  !/^(host|connection|keep-alive|content-length|transfer-encoding):/i.test(line);

function* forward(request: HttpRequest, url: string, changesOrigin: boolean): Sys<HttpResponse> {
  const [, origin, host, port = '80', prefix] =
    /^http:\/\/(([^:/]+)(?::(\d+))?)(.*?)\/?$/.exec(url) ?? [];
  if (host === undefined) throw new NotSimulated(`not simulated: a proxy to ${url}`);
  const { method, target, lines, headers, body } = request;
  const first = `${method} ${prefix}${target.replace(/^\/?/, '/')} HTTP/1.1\r\nHost: ${changesOrigin ? origin : headers['host']}`;
  const head = [first, ...lines.filter(isEndToEnd), `Content-Length: ${body.length}\r\n\r\n`];
  const bytes = concatBytes([encodeUtf8(head.join('\r\n')), body]);
  const failure = (errno = 'ECONNRESET') =>
    new BuildError(`http proxy error: ${target}\nError: ${errno} ${origin}`);
  const address = yield* sys.attempt(addressOf(host));
  if (address instanceof SysError) throw failure(address.errno);
  try {
    const peer = { address, port: Number(port) };
    const got = yield* ask(peer, EXCHANGE, bytes, method === 'HEAD', undefined);
    return reply(request, got.first.replace(/^\S+ /, ''), got.lines.filter(isEndToEnd), got.body);
  } catch (error) {
    throw error instanceof UpstreamFault ? failure(error.errno) : error;
  }
}
