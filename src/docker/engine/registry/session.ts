/**
 * One session between the daemon and a registry: finds a working endpoint (by pinging /v2/), then sends
 * requests one at a time (moby distribution/registry.go, docker/distribution registry/client).
 */
import { NOT_HTTPS } from './http-exchange.ts';
import { decodeUtf8, decodeGoJson, english, recordOf } from '../../../lib/base/index.ts';
import { INSECURE_NOTICE, recordEvidence, type ApiError } from '../../../api/index.ts';
import type { Kernel } from '../../../linux/kernel/index.ts';
import { registryEndpoints, type Endpoint } from './endpoints.ts';
import {
  HttpExchange,
  type Dialler,
  type HttpAnswer,
  type HttpAsk,
  type HttpListener,
} from './http-exchange.ts'; // deferred

/** The parts of the node that a registry session needs: its kernel, network stack and registry settings. */
export interface RegistryHost {
  readonly kernel: Kernel;
  readonly stack: Dialler;
  /** `insecure-registries` of the running daemon, if it has that setting. */
  readonly insecureRegistries: readonly string[] | undefined;
}

/** Base64 of `user:password`; '' for anonymous access. */
export type BasicAuth = string;

export abstract class RegistrySession implements HttpListener {
  protected readonly host: RegistryHost;
  readonly domain: string;
  private readonly basicAuth: BasicAuth;
  private readonly endpoints: readonly Endpoint[];
  private at = 0;
  private readonly asked = new Map<string, HttpAsk>();
  private readonly exchanges = new Set<HttpExchange>();

  constructor(host: RegistryHost, domain: string, basicAuth: BasicAuth) {
    this.host = host;
    this.domain = domain;
    this.basicAuth = basicAuth;
    this.endpoints = registryEndpoints(host.kernel, domain, host.insecureRegistries);
  }

  /** Starts the session by pinging the registry. The result is always delivered asynchronously. */
  begin(): void {
    this.ask('ping', { method: 'GET', path: '/v2/' });
  }

  /** Called once the registry responds to the ping, so requests can be sent. */
  protected abstract reached(): void;
  protected abstract answered(tag: string, answer: HttpAnswer): void;
  protected abstract failed(error: ApiError): void;

  protected ask(tag: string, ask: HttpAsk): void {
    this.asked.set(tag, ask);
    const { kernel, stack } = this.host;
    const headers =
      this.basicAuth === ''
        ? ask.headers
        : { ...ask.headers, Authorization: `Basic ${this.basicAuth}` };
    const full = headers ? { ...ask, headers } : ask;
    this.exchanges.add(new HttpExchange(kernel, stack, this.target, full, this, tag));
  }

  protected get target(): Endpoint {
    return this.endpoints[this.at]!;
  }

  /** Aborts any request in progress. */
  abandon(): void {
    for (const exchange of this.exchanges) exchange.close();
  }

  httpAnswered(tag: string, answer: HttpAnswer): void {
    if (tag === 'ping' && this.target.needsDefault)
      this.host.kernel.runtime.notice(
        INSECURE_NOTICE,
        english`Drydock's nodes accept ${this.domain} without a trusted TLS certificate. A real host refuses it, unless \`insecure-registries\` in /etc/docker/daemon.json lists it.`,
      );
    if (answer.status === 401) {
      const why = this.basicAuth === '' ? 'no-login' : 'wrong-login';
      recordEvidence(this.host.kernel.runtime, { kind: 'pull-failed', why, image: this.domain });
      const realm = answer.headers['www-authenticate'] ?? '';
      const message = /^basic/i.test(realm)
        ? this.unauthorized(this.basicAuth !== '')
        : `not simulated: a registry that asks for ${realm.split(' ')[0] ?? 'a token'}`;
      return this.failed({ status: 500, message });
    }
    if (tag !== 'ping') return this.answered(tag, answer);
    if (answer.status === 200) return this.reached();
    this.pingFailed(`${this.url('/v2/')}: ${unexpected(answer.status)}`, false);
  }

  httpFailed(tag: string, reason: string): void {
    const ask = this.asked.get(tag)!;
    const method = `${ask.method.slice(0, 1)}${ask.method.slice(1).toLowerCase()}`;
    const message = `${method} "${this.url(ask.path)}": ${reason}`;
    if (reason === NOT_HTTPS && this.at + 1 >= this.endpoints.length)
      recordEvidence(this.host.kernel.runtime, { kind: 'registry-plain', registry: this.domain });
    if (tag === 'ping') this.pingFailed(message, true);
    else this.failed({ status: 500, message });
  }

  protected unauthorized(hasCredentials: boolean): string {
    return hasCredentials ? 'unauthorized: authentication required' : 'no basic auth credentials';
  }

  protected pingFailed(message: string, goesOn: boolean): void {
    if (!goesOn || this.at + 1 >= this.endpoints.length)
      return this.failed({ status: 500, message });
    this.at++;
    // Skipping the verification helps only if the certificate was the problem.
    if (this.target.skipsVerify && !message.includes('x509: ')) this.at++;
    this.begin();
  }

  protected url(path: string): string {
    return `${this.target.secure ? 'https' : 'http'}://${this.domain}${path}`;
  }
}

/** Formats a registry error like docker/distribution's `errcode.Error`: "manifest unknown: manifest unknown". */
export function errorText(answer: HttpAnswer): string {
  const { errors } = recordOf(decodeGoJson(decodeUtf8(answer.body)));
  const first = recordOf(Array.isArray(errors) ? (errors as unknown[])[0] : undefined);
  const code = first['code'];
  if (typeof code !== 'string') return unexpected(answer.status);
  return `${code.toLowerCase().replaceAll('_', ' ')}: ${String(first['message'])}`;
}

/** HTTP reason phrases. */
export const REASONS: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
};

function unexpected(status: number): string {
  return `received unexpected HTTP status: ${status} ${REASONS[status] ?? ''}`.trimEnd();
}
