/**
 * File download from a URL over the node's own network, as the daemon does for `docker import URL` and `ADD
 * URL` (moby `builder/remotecontext/remote.go: GetWithStatusError`).
 */
import { decodeUtf8, type Wakeable } from '../../../lib/base/index.ts';
import type { ApiError } from '../../../api/index.ts';
import { REASONS, type RegistryHost } from './session.ts';
import { HttpExchange, type HttpAnswer, type HttpListener } from './http-exchange.ts';

/** The redirect limit of Go's HTTP client. */
const REDIRECTS_MAX = 10;

export interface DownloadEnd {
  /** Receives the result of the download. Never called before `begin` returns. */
  downloaded(answer: HttpAnswer | ApiError): void;
}

export class Download implements HttpListener, Wakeable {
  private readonly host: RegistryHost;
  private url: string;
  private readonly end: DownloadEnd;
  private exchange: HttpExchange | undefined;
  private redirects = 0;

  constructor(host: RegistryHost, url: string, end: DownloadEnd) {
    this.host = host;
    this.url = url;
    this.end = end;
  }

  begin(): void {
    const { kernel, stack } = this.host;
    const [, scheme = '', host = '', path = ''] =
      /^(https?):\/\/([^/?#]*)([^#]*)/.exec(this.url) ?? [];
    if (host === '') return void kernel.runtime.setTimer(1, this, 'hostless');
    const target = { host, secure: scheme === 'https' };
    const ask = { method: 'GET', path: path.startsWith('/') ? path : `/${path}` } as const;
    this.exchange = new HttpExchange(kernel, stack, target, ask, this, 'file');
  }

  wake(): void {
    this.fail('http: no Host in request URL');
  }

  abandon(): void {
    this.exchange?.close();
  }

  httpAnswered(_tag: string, answer: HttpAnswer): void {
    const { status, headers } = answer;
    const location = headers['location'];
    if (status >= 300 && status < 400 && location !== undefined) {
      if (++this.redirects > REDIRECTS_MAX) return this.fail('stopped after 10 redirects');
      const origin = /^https?:\/\/[^/?#]*/.exec(this.url)![0];
      this.url = /^https?:/.test(location) ? location : origin + location;
      return this.begin();
    }
    if (status < 400) return this.end.downloaded(answer);
    const words = `${status} ${REASONS[status] ?? ''}`.trimEnd();
    const message = `failed to GET ${this.url} with status ${words}: ${decodeUtf8(answer.body)}`;
    this.end.downloaded({ status: 500, message: message.trimEnd() });
  }

  httpFailed(_tag: string, reason: string): void {
    this.fail(reason);
  }

  private fail(reason: string): void {
    // When Go prints a URL, it omits the `//` after the scheme if neither a host nor a path follows.
    const url = this.url.replace(/^(https?:)\/\/(?=[?#]|$)/, '$1');
    this.end.downloaded({ status: 500, message: `Get "${url}": ${reason}` });
  }
}
