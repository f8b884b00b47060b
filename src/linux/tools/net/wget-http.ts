/** The requests of wget: connections, headers, retries and redirects, as GNU and BusyBox make them. */
import { HttpReader } from '../../../api/index.ts';
import { NO_BYTES } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys, isUnresolved, within } from '../../kernel/index.ts';
import { bytesOf, formatTime } from '../../shell/index.ts';
import { repeat, SCANNING } from '../stream.ts';
import { ToolExit, type Context, type Options } from '../tool.ts';
import { busyboxAddress } from './loopback.ts';
import { wholeAddress } from './redirects.ts';
import { sendRequest, type Part } from './upload.ts';

export interface Got {
  readonly url: string;
  readonly status: number;
  /** The status line and the headers. */
  readonly lines: readonly string[];
  readonly length: number | undefined;
  readonly type: string | undefined;
  readonly location: string | undefined;
}

/** How a response ended. */
export interface Ending {
  /** The length of the body that has arrived. */
  readonly bytes: number;
  /** Response time. */
  readonly us: number;
  /** Why the response is incomplete: an error, or the end of the connection. */
  readonly cut: SysError | 'closed' | undefined;
}

/** The output of a download, which takes the body as it arrives. */
export interface Saving {
  /** The number of bytes in the output, as plain data. A new attempt asks for the rest. */
  readonly state: { size: number };
  /** Returns whether the body is wanted. */
  begin(got: Got): Sys<boolean>;
  /** `at` is the place of the bytes in the response's body. */
  write(bytes: Uint8Array, at: number): Sys<void>;
  end(got: Got, ending: Ending): Sys<void>;
}

interface Place {
  readonly url: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

interface Request {
  readonly method: 'GET' | 'HEAD' | 'POST';
  readonly body: Part | undefined;
  readonly saving: Saving;
}

/** What the URLs of one command share. */
export interface Session {
  readonly tool: Context;
  readonly options: Options;
  /** Standard error, or the file of `-o`. */
  readonly logFd: number;
  /** GNU's `-nv`: one line for each URL. */
  readonly isTerse: boolean;
  /** Logs progress, unless `-q` or `-nv` is given. */
  readonly say: (text: string) => Sys<unknown>;
  /** Logs a message, unless `-q` is given. */
  readonly warn: (text: string) => Sys<unknown>;
  /** The longest wait for a connection or for data. */
  readonly timeoutUs: number;
  readonly tries: number;
  readonly redirectsMax: number;
  /** GNU wget keeps its last connection. */
  kept?: { readonly fd: number; readonly name: string } | undefined;
  /** Whether the `-O` file has been written to. */
  appends?: boolean;
}

const RETRY_WAIT_S_MAX = 10;

/** Prints an error for anything that is not a web URL. */
export function* placeOf(tool: Context, target: string): Sys<Place> {
  const scheme = /^([a-z]+):\/\//i.exec(target)?.[1];
  if (scheme && !/^(?:https?|ftps?)$/i.test(scheme) && !tool.busybox) {
    yield* tool.say(`${target}: Unsupported scheme '${scheme}'.\n`);
    throw new ToolExit(1);
  }
  const [, host, port, path = '/'] =
    /^(?:http:\/\/)?(\[[\da-f:]+\]|[^:/]+)(?::(\d+))?(\/[^#]*)?(?:#.*)?$/.exec(target) ?? [];
  if (host === undefined) return yield* tool.notSimulated(target);
  const url = `http://${host}${port ? `:${Number(port)}` : ''}${path}`;
  return { url, host, port: Number(port ?? 80), path };
}

function* connect(session: Session, { host, port }: Place): Sys<number> {
  const { tool, say, kept, timeoutUs } = session;
  session.kept = undefined;
  if (kept) {
    const isSame = kept.name === `${host}:${port}`;
    if (isSame && (yield* sys.poll([{ fd: kept.fd, read: true }], 0)).length === 0) {
      yield* say(`Reusing existing connection to ${kept.name}.\n`);
      return kept.fd;
    }
    yield* sys.close(kept.fd);
  }
  const isNumeric = /^\d+\.\d+\.\d+\.\d+$/.test(host);
  if (!isNumeric && !tool.busybox) yield* say(`Resolving ${host} (${host})... `);
  const found = isNumeric
    ? [host]
    : tool.busybox
      ? [yield* busyboxAddress(tool, bare(host))]
      : (yield* sys.resolve(bare(host))).addresses;
  const shown = found[0]?.includes(':') ? `[${found[0]}]` : found[0]!;
  if (tool.busybox)
    yield* say(`Connecting to ${host}${port === 80 ? '' : `:${port}`} (${shown}:${port})\n`);
  else {
    if (!isNumeric) yield* say(`${found.join(', ')}\n`);
    yield* say(`Connecting to ${host}${isNumeric ? '' : ` (${host})|${found[0]!}|`}:${port}... `);
  }
  const fd = yield* sys.connect(found[0]!, port, timeoutUs === Infinity ? undefined : timeoutUs);
  if (!tool.busybox) yield* say('connected.\n');
  return fd;
}

const nameOf = (header: string) => header.replace(/:.*/s, '').toLowerCase();

/** A `--header` replaces wget's own of that name: in its place for GNU, and at the end for BusyBox. */
function headersOf({ tool, options }: Session, { host, port }: Place, request: Request): string[] {
  const given = options.all.flatMap(([key, value]) => (key === 'header' && value ? [value] : []));
  const agent = options.values.get('U') ?? (tool.busybox ? 'Wget' : 'Wget/1.21.3');
  const { size } = request.saving.state;
  const own = [
    `Host: ${port === 80 ? host : `${host}:${port}`}`,
    ...(size > 0 ? [`Range: bytes=${size}-`] : []),
    ...(agent === '' && !tool.busybox ? [] : [`User-Agent: ${agent}`]),
    ...(tool.busybox
      ? ['Connection: close']
      : ['Accept: */*', 'Accept-Encoding: identity', 'Connection: Keep-Alive']),
  ];
  const form = request.body
    ? ['Content-Type: application/x-www-form-urlencoded', `Content-Length: ${request.body.length}`]
    : [];
  if (!tool.busybox)
    return [...new Map([...own, ...form, ...given].map((each) => [nameOf(each), each])).values()];
  const stays = (header: string) => !given.some((each) => nameOf(each) === nameOf(header));
  return [...own.filter(stays), ...given, ...form.filter(stays)];
}

/** A response whose body is still to be read. */
interface Response {
  readonly fd: number;
  readonly reader: HttpReader;
  readonly beginUs: number;
  /** The part of the body that came with the headers. */
  first: Uint8Array;
  cut: Ending['cut'];
}

/** Reads the next bytes of a response, and returns those of its body. */
function* receive({ timeoutUs }: Session, response: Response): Sys<Uint8Array> {
  const { fd, reader } = response;
  const bytes = yield* sys.attemptExcept(within(timeoutUs, sys.read(fd)), 'EINTR');
  if (bytes instanceof SysError) response.cut = bytes;
  else if (bytes.length > 0) return reader.feed(bytes);
  else {
    reader.end();
    if (!reader.done) response.cut = 'closed';
  }
  return NO_BYTES;
}

/** Sends a request, and waits for the response's headers. Throws if there is no connection. */
function* ask(session: Session, place: Place, request: Request): Sys<Response> {
  const { method, body } = request;
  const fd = yield* connect(session, place);
  const beginUs = (yield* sys.clock()).monotonicUs;
  const reader = new HttpReader(method === 'HEAD' ? 'no body' : 'answer');
  const lines = [`${method} ${place.path} HTTP/1.1`, ...headersOf(session, place, request)];
  const head = bytesOf(`${lines.join('\r\n')}\r\n\r\n`);
  const write = (bytes: Uint8Array) => within(session.timeoutUs, sys.write(fd, bytes));
  const sending = sendRequest(session.tool, head, body ? [body] : [], write);
  const cut = (yield* sys.attemptExcept(sending, 'EINTR')) ?? undefined;
  const response: Response = { fd, reader, beginUs, first: NO_BYTES, cut };
  while (!reader.head && !response.cut) response.first = yield* receive(session, response);
  return response;
}

function gotOf({ reader }: Response, { url }: Place): Got {
  const { status = 0, text = '', length, type, location } = reader.head ?? {};
  const lines = text.split(/\r?\n/).filter((line) => line !== '');
  return { url, status, lines, length, type, location };
}

/** Reads the body, and keeps or closes the connection. */
function* finish(session: Session, place: Place, response: Response, saving: Saving): Sys<Ending> {
  const { tool, options } = session;
  const { fd, reader } = response;
  const got = gotOf(response, place);
  const isSaved =
    got.status > 0 && got.status < 400 && !isFollowed(tool, got) && (yield* saving.begin(got));
  const body = { bytes: 0 };
  const take = function* (bytes: Uint8Array): Sys<boolean> {
    if (isSaved && bytes.length > 0) yield* saving.write(bytes, body.bytes);
    body.bytes += bytes.length;
    return !reader.done && !response.cut;
  };
  // An unwanted body is read only to keep the connection.
  const isRead =
    isSaved || (!tool.busybox && got.length !== undefined && !options.flags.has('spider'));
  if ((yield* take(response.first)) && isRead) {
    const how = {
      states: [body, reader, saving.state],
      cost: SCANNING,
      progress: () => body.bytes,
    };
    yield* repeat(tool, how, function* () {
      return yield* take(yield* receive(session, response));
    });
  }
  if (reader.leavesOpen && !tool.busybox)
    session.kept = { fd, name: `${place.host}:${place.port}` };
  else yield* sys.close(fd);
  const us = (yield* sys.clock()).monotonicUs - response.beginUs;
  const ending = { bytes: body.bytes, us, cut: response.cut };
  if (isSaved) yield* saving.end(got, ending);
  return ending;
}

const AWAITING = 'HTTP request sent, awaiting response... ';

/** Such as "404 Not Found". */
export const statusText = ({ lines: [first = ''] }: Got): string => first.slice(9);

const isRedirect = ({ status }: Got) => [300, 301, 302, 303, 307, 308].includes(status);

/** BusyBox saves a redirect that has no location. */
const isFollowed = ({ busybox }: Context, got: Got) =>
  isRedirect(got) && !(busybox && got.location === undefined);

/** Logs the status, or with `-S` all headers. BusyBox stops reading them at an error or a `Location`. */
function* logHead({ tool, options, say, logFd }: Session, got: Got): Sys<void> {
  const showsAll = options.flags.has('S');
  if (!tool.busybox) yield* say(`${AWAITING}${showsAll ? '' : statusText(got)}\n`);
  if (!showsAll) return;
  const last = isRedirect(got) ? got.lines.findIndex((line) => nameOf(line) === 'location') : -1;
  const read = got.status >= 400 ? 1 : last + 1 || undefined;
  const lines = tool.busybox ? [...got.lines, ''].slice(0, read) : got.lines;
  yield* sys.write(logFd, lines.map((line) => `  ${line}\n`).join(''));
}

/** The message about an incomplete response. */
function cutText(
  { busybox }: Context,
  { status, lines, length }: Got,
  { cut, bytes }: Ending,
  size: number,
): string {
  const why = cut instanceof SysError ? errnoText(cut.errno) : undefined;
  if (busybox) {
    if (cut instanceof SysError && cut.errno === 'ETIMEDOUT') return 'download timed out';
    if (lines.length === 0) return `error getting response${why ? `: ${why}` : ''}`;
    return why ? `read error: ${why}` : 'connection closed prematurely';
  }
  if (lines.length === 0)
    return `${AWAITING}${why ? `Read error (${why}) in headers` : 'No data received'}.\n`;
  return why
    ? `Read error at byte ${size}${length === undefined ? '' : `/${status === 206 ? size - bytes + length : length}`} (${why}). `
    : `Connection closed at byte ${size}. `;
}

export function* timeNow(): Sys<string> {
  return formatTime('%Y-%m-%d %H:%M:%S', (yield* sys.clock()).unixUs);
}

/** GNU wget tries again after a timeout or a lost connection, and with GET if the server can't answer HEAD. */
function* fetchWithRetries(session: Session, place: Place, request: Request): Sys<Got | number> {
  const { tool, say, tries } = session;
  for (let turn = 1; ; turn++) {
    const count = turn > 1 ? `(try:${String(turn).padStart(2)})  ` : '';
    if (!tool.busybox) yield* say(`--${yield* timeNow()}--  ${count}${place.url}\n`);
    const response = yield* sys.attempt(ask(session, place, request));
    if (response instanceof SysError) {
      const code = yield* failed(session, response, place.host);
      if (tool.busybox || response.errno !== 'ETIMEDOUT') return code;
    } else {
      const got = gotOf(response, place);
      if (got.lines.length > 0) yield* logHead(session, got);
      const ending = yield* finish(session, place, response, request.saving);
      if (request.method === 'HEAD' && [500, 501].includes(got.status) && turn < tries) {
        request = { ...request, method: 'GET' };
        yield* sys.sleep(1e6);
        continue;
      }
      if (!ending.cut || got.status >= 300) return got;
      const text = cutText(tool, got, ending, request.saving.state.size);
      if (tool.busybox) {
        yield* tool.say(`wget: ${text}\n`);
        return 1;
      }
      yield* say(text);
    }
    yield* say(turn < tries ? 'Retrying.\n\n' : 'Giving up.\n\n');
    if (turn >= tries) return 4;
    yield* sys.sleep(Math.min(turn, RETRY_WAIT_S_MAX) * 1e6);
  }
}

/** Returns the response behind any redirects, or an exit code. */
export function* fetchUrl(session: Session, place: Place, request: Request): Sys<Got | number> {
  const { tool, say, warn, redirectsMax } = session;
  for (let redirects = 0; ; redirects++) {
    const got = yield* fetchWithRetries(session, place, request);
    if (typeof got === 'number' || !isFollowed(tool, got)) return got;
    const { location, status } = got;
    if (tool.busybox) {
      if (location === undefined) return got;
      if (redirects >= redirectsMax) return yield* tool.fail('too many redirections');
    } else {
      yield* say(
        `Location: ${location === undefined ? 'unspecified' : `${location} [following]`}\n`,
      );
      if (location === undefined || redirects >= redirectsMax) {
        const missing = `ERROR: Redirection (${status}) without location.\n`;
        yield* warn(location === undefined ? missing : `${redirectsMax} redirections exceeded.\n`);
        return 8;
      }
      if (request.body && status < 307) request = { ...request, method: 'GET', body: undefined };
    }
    // BusyBox takes a relative path for a host name.
    const isWhole = tool.busybox && !location.startsWith('/');
    const next = isWhole ? location : wholeAddress({ ...place, secure: false }, location);
    place = yield* placeOf(tool, next);
  }
}

const bare = (host: string) => host.replace(/^\[|\]$/g, '');

/** BusyBox names the address of a failed connection only for IPv4. */
function* addressNote(tool: Context, host: string): Sys<string> {
  const address = yield* busyboxAddress(tool, bare(host));
  return address.includes(':') ? '' : ` (${address})`;
}

function* failed({ tool, warn }: Session, error: SysError, host: string): Sys<number> {
  const reason = errnoText(error.errno);
  if (isUnresolved(error.errno)) {
    if (!tool.busybox) yield* warn(`failed: ${reason}.\n`);
    yield* tool.say(
      tool.busybox
        ? `wget: bad address '${host}'\n`
        : `wget: unable to resolve host address '${host}'\n`,
    );
    return tool.busybox ? 1 : 4;
  }
  if (tool.busybox)
    yield* sys.write(
      2,
      error.errno === 'ETIMEDOUT'
        ? 'wget: download timed out\n'
        : `wget: can't connect to remote host${yield* addressNote(tool, host)}: ${reason}\n`,
    );
  else yield* warn(`failed: ${reason}.\n`);
  return tool.busybox ? 1 : 4;
}
