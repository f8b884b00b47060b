/**
 * The placeholder after `chaos placeholder apps`, which fails like an app. It takes time to start, calls other
 * services for each request, and handles SIGTERM as `chaos app` says. Unlike the ordinary
 * placeholder, it stores nothing.
 */
import { APP_HEADERS, STACK_AGENT, callUrl, splitVersion } from '../../api/index.ts';
import type { AppCall, PlaceholderContainer, ReplacedApp } from '../../api/index.ts';
import { DEFAULT_BEHAVIOR, parseHead } from '../../api/index.ts';
import { NO_BYTES, SECOND_US, decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { SysError, errnoText, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { catchSignals, keepsAlive, parseRequest, serveOn } from '../servers/http-server.ts';
import type {
  HttpRequest,
  HttpResponse,
  Memory,
  Peer,
  ServerState,
} from '../servers/http-server.ts';
import { fastcgiResponse, readFastcgiRequest } from '../servers/nginx/fastcgi.ts';
import type { Address } from './addresses.ts';
import { PROBE, isFastcgi, isHttp, log } from './protocols.ts';

interface State extends ServerState {
  readonly app: ReplacedApp;
}

/** How long a job, or a version that exits, runs at least. Swarm sees its task running. */
const RUN_US = SECOND_US;
const CALL_TIMEOUT_US = SECOND_US;
/** Each call in a chain gives up this much sooner than its caller, so the last one reports the failure. */
const MARGIN_US = SECOND_US / 10;
const MAX_DEPTH = 7;
const KILLED_BY_SIGTERM = 143;
/** Marks a request that didn't arrive as HTTP. */
const PROTOCOL = 'drydock-protocol';

/** Reports the app's state to the engine, and returns its current settings. */
function* report(app: ReplacedApp, state: NonNullable<ReplacedApp['state']>) {
  const container = (yield* sys.placeholder({ ...app, state })) as PlaceholderContainer | undefined;
  const isBroken =
    splitVersion(container?.image ?? '').version === '500' || container?.fault?.fails;
  return {
    ...(container?.behavior ?? DEFAULT_BEHAVIOR),
    isBroken,
    delayUs: container?.fault?.delayUs ?? 0,
  };
}

/** Waits for a duration. Returns an exit code if a stop signal ends the app first. */
function* wait(
  app: ReplacedApp,
  state: 'starting' | 'ready',
  us?: number,
): Sys<number | undefined> {
  const untilUs = (yield* sys.clock()).monotonicUs + (us ?? 0);
  for (;;) {
    const leftUs = us && Math.max(0, untilUs - (yield* sys.clock()).monotonicUs);
    if (!((yield* sys.attempt(sys.poll([], leftUs))) instanceof SysError)) return undefined;
    yield* sys.sigpending();
    const { sigterm } = yield* report(app, state);
    if (sigterm !== 'ignore') return sigterm === 'exit' ? KILLED_BY_SIGTERM : 0;
  }
}

export function* runApp(
  app: ReplacedApp,
  container: PlaceholderContainer,
  addresses: readonly Address[],
): Sys<number> {
  yield* catchSignals(['TERM', 'INT', 'QUIT', 'WINCH']);
  const { startUs, ports, isJob, isBroken } = yield* report(app, 'starting');
  const crashes = splitVersion(container.image).version === 'exits';
  const ends = crashes || isJob || container.isJob;
  const all = [
    ...new Set([...ports, ...addresses.map(({ port }) => port), ...container.expected.map(Number)]),
  ];
  if (!ends) yield* sys.evidence({ kind: 'app-starting', ports: all, startUs });
  const stopped = yield* wait(app, 'starting', (crashes ? 0 : startUs) + (ends ? RUN_US : 0));
  if (stopped !== undefined) return stopped;
  if (ends) {
    const exitCode = crashes || isBroken ? 1 : 0;
    yield* log(
      crashes ? 'this version exits with code 1' : `ending the job with exit code ${exitCode}`,
    );
    return exitCode;
  }
  const fds: number[] = [];
  for (const port of all) {
    const fd = yield* sys.attempt(sys.listen('::', port));
    if (fd instanceof SysError) {
      yield* log(`cannot listen on port ${port}: ${errnoText(fd.errno)}`);
      if (app.kind !== 'script') return 1;
    } else {
      fds.push(fd);
      yield* log(`listening on port ${port}`);
    }
  }
  yield* report(app, 'ready');
  const [listener, ...listeners] = fds;
  if (listener === undefined) return (yield* wait(app, 'ready'))!;
  const state: State = {
    app: Object.freeze({ ...app }),
    listener,
    listeners,
    connections: [],
    accepted: 0,
  };
  yield* sys.checkpoint(state, serveApp);
  return yield* serveApp({ resume: state });
}

function* serveApp({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  const { app } = resume as State;
  const { state } = yield* serveOn(resume as State, app, respond, true, {
    parse,
    *onSignal(signal) {
      const { sigterm } = yield* report(app, 'ready');
      yield* log(
        sigterm === 'ignore' ? `ignoring SIG${signal}` : `received SIG${signal}, stopping`,
      );
      return sigterm;
    },
  });
  return state.drainsFor ? 0 : KILLED_BY_SIGTERM;
}

/** Parses HTTP, and translates FastCGI and unknown protocols to it. */
function parse(bytes: Uint8Array, peer: Peer): ReturnType<typeof parseRequest> {
  if (bytes.length === 0 || isHttp(bytes)) return parseRequest(bytes, peer);
  const params = isFastcgi(bytes) ? readFastcgiRequest(bytes)?.params : {};
  if (!params) return 0;
  const lines = [
    `GET ${params['REQUEST_URI'] ?? '/'} HTTP/1.0`,
    `${PROTOCOL}: ${isFastcgi(bytes) ? 'fastcgi' : 'unknown'}`,
    ...Object.entries(params).flatMap(([name, value]) =>
      name.startsWith('HTTP_DRYDOCK_')
        ? `${name.slice('HTTP_'.length).replaceAll('_', '-')}: ${value}`
        : [],
    ),
  ];
  return parseRequest(encodeUtf8(`${lines.join('\r\n')}\r\n\r\n`), peer);
}

function* respond(request: HttpRequest, app: ReplacedApp, memory: Memory): Sys<HttpResponse> {
  memory.endsWithClient = true;
  const { method, target, headers } = request;
  if (headers[PROTOCOL] === 'unknown') {
    const message = `closed a connection to port ${request.local.port}: not simulated: protocols other than HTTP`;
    yield* sys.recordNotSimulated(message);
    yield* log(message);
    return { head: '', body: NO_BYTES, close: true };
  }
  const { calls, isBroken, delayUs } = yield* report(app, 'ready');
  const failed = isBroken || PROBE.test(target) ? undefined : yield* callAll(calls, headers);
  const workUs = delayUs + (Number(/^\d{1,9}$/.exec(headers[APP_HEADERS.work] ?? '')?.[0]) || 0);
  if (workUs > 0 && !failed) yield* sys.poll([], workUs);
  const status = isBroken
    ? '500 Internal Server Error'
    : failed
      ? '503 Service Unavailable'
      : '200 OK';
  if (isBroken || failed)
    yield* log(`${method} ${target} ${status}${failed ? `: ${failed} failed` : ''}`);
  if (failed && request.peer.address === request.local.address) yield* report(app, 'unavailable');
  const body = `${JSON.stringify({ status: isBroken || failed ? 'DOWN' : 'UP', placeholder: app.name, failed })}\n`;
  const close = !keepsAlive(request);
  const head = [
    status,
    `Drydock-Placeholder: ${app.name.replace(/[^ -~]/g, '?')}`,
    ...(failed ? [`${APP_HEADERS.failed}: ${failed}`] : []),
    'Content-Type: application/json',
    `Content-Length: ${encodeUtf8(body).length}`,
    ...(close ? ['Connection: close'] : []),
  ].join('\r\n');
  if (headers[PROTOCOL] === 'fastcgi')
    return { head: '', body: fastcgiResponse(encodeUtf8(`Status: ${head}\r\n\r\n${body}`)), close };
  return { head: `HTTP/1.1 ${head}`, body: method === 'HEAD' ? NO_BYTES : encodeUtf8(body), close };
}

/**
 * Calls the app's dependencies, and returns the URL of the server that failed, if any. A server that an earlier
 * app in the chain calls is skipped, which ends cycles.
 */
function* callAll(
  calls: readonly AppCall[],
  headers: HttpRequest['headers'],
): Sys<string | undefined> {
  const chain = headers[APP_HEADERS.called]?.split(';') ?? [];
  if (chain.length >= MAX_DEPTH) return undefined;
  const called = chain.flatMap((urls) => urls.split(','));
  const own = calls.filter((call) => !called.includes(callUrl(call)));
  const header = `${APP_HEADERS.called}: ${[...chain, own.map(callUrl).join()].join(';')}`;
  for (const call of own) {
    const timeoutUs = CALL_TIMEOUT_US - chain.length * MARGIN_US;
    const failed = yield* sys.attemptExcept(callOne(call, header, timeoutUs), 'EINTR');
    if (failed) return failed instanceof SysError ? callUrl(call) : failed;
  }
  return undefined;
}

function* callOne(call: AppCall, header: string, timeoutUs: number): Sys<string | undefined> {
  const { protocol, host, port } = call;
  const [address] = (yield* sys.resolve(host)).addresses;
  if (address === undefined) return callUrl(call);
  const fd = yield* sys.connect(address, port, timeoutUs);
  try {
    // The kernel accepts connections for a hung server too. Only a live one reacts to the end of the input.
    if (protocol === 'tcp') yield* sys.shutdown(fd);
    else
      yield* sys.write(
        fd,
        `GET / HTTP/1.0\r\nHost: ${host}:${port}\r\nUser-Agent: ${STACK_AGENT}\r\n${header}\r\n\r\n`,
      );
    if ((yield* sys.poll([{ fd, read: true }], timeoutUs)).length === 0) return callUrl(call);
    const bytes = yield* sys.read(fd);
    if (protocol === 'tcp') return undefined;
    const text = decodeUtf8(bytes);
    if (/^HTTP\/\S+ [1-4]/.test(text)) return undefined;
    return parseHead(text).headers[APP_HEADERS.failed] ?? callUrl(call);
  } finally {
    yield* sys.close(fd);
  }
}
