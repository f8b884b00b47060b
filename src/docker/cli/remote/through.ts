/**
 * Transport for running a command against an engine other than the one on the local socket. API calls go over
 * separate connections (moby client/request.go, docker/cli cli/context/docker/load.go). This is transparent
 * to the command; only its errors mention the host.
 */
import { inRelease } from '../release.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import { rejection, compareVersions, type ApiRequest } from '../../../api/index.ts';
import { API, EXPLAINS_CONNECTION, PARSES_API_VERSION } from '../../../api/versions/index.ts';
import { NO_BYTES } from '../../../lib/base/index.ts';
import {
  SysError,
  sys,
  type ApiOpened,
  type Errno,
  type Sys,
  type Syscall,
  isUnresolved,
} from '../../../linux/kernel/index.ts';
import type { Environment } from '../config-file.ts';
import { CliError, ConnectionError } from '../errors.ts';
import type { Connection } from './endpoint.ts';
import { LOCAL_HOST } from './host.ts';
import { SshConnection } from './ssh.ts';
import { openTls, tlsSettings, type TlsSettings } from './tls.ts';
import { unreachable } from './unreachable.ts';
import { pingDaemon } from '../client.ts';

/** Dial timeouts: `defaultTimeout` of docker/go-connections, and the client's own timeout when TLS is used. */
const DIAL_US = 32_000_000;
const TLS_DIAL_US = 30_000_000;
/** Timeout of the first ping (`initTimeout`). A second ping follows, with the normal request timeout. */
const PING_US = 2_000_000;
/** The host name used in URLs for ssh connections. */
const SSH_NAME = 'docker.example.com';

type ApiSyscall = Extract<Syscall, { call: 'api' }>;

/** A connection failure, with the message from Go's `net` package. */
export class DialError extends Error {
  /** True if the failure is reported as "Cannot connect to the Docker daemon". */
  readonly isNobody: boolean;
  readonly errno: Errno | undefined;

  constructor(message: string, isNobody: boolean, errno?: Errno) {
    super(message);
    this.isNobody = isNobody;
    this.errno = errno;
  }
}

export function isLocal({ host, tls, skipTlsVerify }: Connection): boolean {
  return !tls && !skipTlsVerify && [LOCAL_HOST, 'unix:///run/docker.sock'].includes(host);
}

/**
 * Runs the command with its API calls routed to `connection`. If `version` (DOCKER_API_VERSION) is set, the
 * calls use it and version negotiation is skipped.
 */
export function* through<T>(
  connection: Connection,
  version: string | undefined,
  env: Environment,
  command: Sys<T>,
): Sys<T> {
  const local = isLocal(connection);
  if (local && version === undefined) return yield* command;
  const client = local ? new VersionedClient(version!) : new RemoteClient(connection, version, env);
  let step = command.next();
  while (!step.done) {
    let result: unknown;
    try {
      const { value } = step;
      if (value.call === 'api') result = yield* client.request(value);
      else if (value.call === 'apis') result = yield* client.requestAll(value.requests);
      else result = yield value;
    } catch (error) {
      step = command.throw(error);
      continue;
    }
    step = command.next(result);
  }
  return step.value;
}

/** The API version that DOCKER_API_VERSION sets, if any. */
function forcedVersion(env: Environment): string | undefined {
  const given = env['DOCKER_API_VERSION'] || undefined;
  if (given === undefined || !inRelease(PARSES_API_VERSION)) return given;
  const version = given.trim().replace(/^v/, '');
  if (/^(\d+\.\d+)?$/.test(version)) return version || undefined;
  const part = /^\d+\./.test(version) ? 'minor' : 'major';
  const problem = version.includes('.') ? `invalid ${part} version: ` : '';
  throw new CliError(
    `Failed to initialize: invalid API version (${given}): ${problem}must be formatted <major>.<minor>`,
  );
}

/** The API version to use because DOCKER_API_VERSION is set; undefined if it isn't. */
export function* chosenVersion(connection: Connection, env: Environment): Sys<string | undefined> {
  const forced = forcedVersion(env);
  if (forced === undefined || !inRelease(PARSES_API_VERSION)) return forced;
  const headers = yield* through(connection, undefined, env, pingDaemon());
  const newest = headers['Api-Version'] ?? forced;
  return compareVersions(forced, newest) > 0 ? newest : forced;
}

function atVersion(request: ApiRequest, version: string): ApiRequest {
  return { ...request, path: request.path.replace(/^\/v[\d.]+/, `/v${version}`) };
}

/** A client for the local daemon that uses a non-default API version. */
class VersionedClient {
  private readonly version: string;

  constructor(version: string) {
    this.version = version;
  }

  *request({ request, stream, soon }: ApiSyscall): Sys<ApiOpened> {
    const made = atVersion(request, this.version);
    return soon ? yield* sys.apiSoon(made, stream) : yield* sys.api(made, stream);
  }

  *requestAll(requests: readonly ApiRequest[]): Sys<readonly ApiOpened[]> {
    return yield* sys.apis(requests.map((request) => atVersion(request, this.version)));
  }
}

class RemoteClient {
  private readonly connection: Connection;
  /**
   * The API version for requests; undefined until it is negotiated. Older clients use 1.24 if the daemon
   * doesn't respond to the ping.
   */
  private version: string | undefined;
  private readonly env: Environment;
  private readonly secure: boolean;
  private readonly tls: TlsSettings;
  /** The daemon's address as it appears in request URLs. */
  private readonly address: string;

  constructor(connection: Connection, version: string | undefined, env: Environment) {
    this.connection = connection;
    this.version = version;
    this.env = env;
    const { host, tls, skipTlsVerify } = connection;
    this.secure = tls !== undefined || skipTlsVerify;
    this.tls = tlsSettings(tls ?? {}, skipTlsVerify);
    const [, protocol = '', rest = ''] = /^(\w+):\/\/(.*)$/.exec(host) ?? [];
    this.address =
      protocol === 'unix' ? encodeURIComponent(rest) : protocol === 'ssh' ? SSH_NAME : rest;
  }

  *request(call: ApiSyscall): Sys<ApiOpened> {
    if (call.request.path === '/_ping') return yield* this.greet(call.request);
    const limit = this.secure ? TLS_DIAL_US : DIAL_US;
    const fallback = inRelease(EXPLAINS_CONNECTION) ? inRelease(API).version : '1.24';
    this.version ??= (yield* this.ping(PING_US)) ?? (yield* this.ping(limit)) ?? fallback;
    const request = atVersion(call.request, this.version);
    const { path } = request;
    const { host } = this.connection;
    try {
      return yield* this.exchange(request, call.stream, limit);
    } catch (error) {
      if (!(error instanceof DialError)) throw error;
      if (error.isNobody) yield* sys.evidence(rejection('remote-daemon-down', host));
      if (error.isNobody) throw new ConnectionError(unreachable(host, error.errno));
      if (error.errno && isUnresolved(error.errno) && inRelease(EXPLAINS_CONNECTION)) {
        const why = error.message.slice('dial tcp: '.length);
        throw new ConnectionError(`failed to connect to the docker API at ${host}: ${why}`);
      }
      const verb = request.method[0] + request.method.slice(1).toLowerCase();
      const url = `${this.secure ? 'https' : 'http'}://${this.address}${path}`;
      const what = `${verb} ${goQuote(url)}: ${error.message}`;
      if (this.secure && /bad certificate/.test(error.message))
        throw new ConnectionError(
          'the server probably has client authentication (--tlsverify) enabled; ' +
            `check your TLS client certification settings: ${what}`,
        );
      throw new ConnectionError(`error during connect: ${what}`);
    }
  }

  /** Sends the requests sequentially. This differs from the real client, which sends them concurrently. */
  *requestAll(requests: readonly ApiRequest[]): Sys<ApiOpened[]> {
    const answers: ApiOpened[] = [];
    for (const request of requests)
      answers.push(yield* this.request({ call: 'api', request, stream: false }));
    return answers;
  }

  /** Requests the daemon's version with a separate ping; undefined if there is no response. */
  private *ping(limitUs: number): Sys<string | undefined> {
    const request = { method: 'HEAD', path: '/_ping', headers: {}, body: NO_BYTES };
    try {
      const opened = yield* this.exchange(request, false, limitUs);
      yield* sys.close(opened.fd);
      const theirs = opened.headers['Api-Version'];
      const { version } = inRelease(API);
      return theirs === undefined || compareVersions(theirs, version) > 0
        ? theirs && version
        : theirs;
    } catch (error) {
      if (error instanceof DialError) return undefined;
      throw error;
    }
  }

  /**
   * Sends the client's initial ping, with a short timeout. A connection failure is not shown to the user here,
   * because the command's first real request fails too and reports it.
   */
  private *greet(request: ApiRequest): Sys<ApiOpened> {
    try {
      return yield* this.exchange(request, false, PING_US);
    } catch (error) {
      if (error instanceof DialError) throw new SysError('ECONNREFUSED');
      throw error;
    }
  }

  private *exchange(request: ApiRequest, stream: boolean, limitUs: number): Sys<ApiOpened> {
    const { host } = this.connection;
    const ssh = host.startsWith('ssh:') ? yield* SshConnection.open(host, this.env) : undefined;
    const fd = ssh ? ssh.fd : yield* this.dial(limitUs);
    const headers = { host: this.address, ...request.headers };
    const result = yield* sys.attempt(sys.api({ ...request, headers }, stream, fd));
    if (!(result instanceof SysError)) return result;
    if (result.errno === 'EINTR') throw result;
    throw new DialError(ssh ? yield* ssh.failure() : 'EOF', false);
  }

  private *dial(limitUs: number): Sys<number> {
    const { host } = this.connection;
    const [, protocol = '', rest = ''] = /^(\w+):\/\/([^/]*)/.exec(host) ?? [];
    if (protocol === 'unix') return yield* dialUnix(host.slice('unix://'.length));
    if (protocol === 'ssh')
      throw new DialError('exec: "ssh": executable file not found in $PATH', false);
    if (protocol === 'npipe') throw new CliError('protocol not available');
    if (rest === '') throw new DialError('http: no Host in request URL', false);
    if (protocol !== 'tcp')
      throw new DialError(`dial ${protocol}: unknown network ${protocol}`, false);
    const [, name = rest, port = this.secure ? '443' : '80'] =
      /^\[?([^\]]*?)\]?(?::(\d+))?$/.exec(rest) ?? [];
    if (Number(port) > 65535) throw new DialError(`dial tcp: address ${port}: invalid port`, false);
    const fd = yield* dialTcp(name, Number(port), limitUs);
    if (!this.secure) return fd;
    const failure = yield* openTls(fd, name, this.tls);
    if (failure === undefined) return fd;
    yield* sys.close(fd);
    throw new DialError(failure, false);
  }
}

const ERRNO_TEXT: Readonly<Partial<Record<Errno, string>>> = {
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
};

/** Opens a TCP connection. On failure, throws a DialError with Go's error message. */
export function* dialTcp(name: string, port: number, limitUs: number): Sys<number> {
  let address = name;
  const fd = yield* sys.attemptExcept(function* () {
    address = (yield* sys.resolve(name)).addresses[0] ?? name;
    return yield* sys.connect(address, port, limitUs);
  }, 'EINTR');
  if (!(fd instanceof SysError)) return fd;
  const { errno } = fd;
  if (isUnresolved(errno)) {
    const server = /^nameserver\s+(\S+)/m.exec(yield* textOf('/etc/resolv.conf'))?.[1];
    const where = `on ${server ?? '127.0.0.1'}:53`;
    throw new DialError(`dial tcp: lookup ${name} ${where}: no such host`, false, errno);
  }
  const text = ERRNO_TEXT[errno];
  throw new DialError(`dial tcp ${address}:${port}: connect: ${text ?? errno}`, text === undefined);
}

function* textOf(path: string): Sys<string> {
  const found = yield* sys.attempt(sys.readText(path));
  if (found instanceof SysError) return '';
  return found;
}

function* dialUnix(path: string): Sys<number> {
  const found = yield* sys.attempt(sys.connectUnix(path));
  if (found instanceof SysError) throw new DialError(`dial unix ${path}`, true, found.errno);
  return found;
}
