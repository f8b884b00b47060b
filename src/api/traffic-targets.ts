/** The targets of `chaos traffic add`, which sends requests to several parts of a stack at once. */
import { SECOND_US } from '../lib/base/index.ts';
import { secondsWord, settingWords } from './apps.ts';

export const MAX_BACKOFF_US = 60 * SECOND_US;

export interface TrafficTarget {
  readonly name: string;
  /** A published port or, with `service`, the port that its containers listen on. */
  readonly port: number;
  /** An internal service, which is called by name from a container on one of its networks. */
  readonly service?: string | undefined;
  /** Requests per second; 2 by default. */
  readonly rate?: number | undefined;
  /**
   * `http` by default. `https` reaches Traefik's TLS routers, but nothing is encrypted. With `tcp`, the client
   * connects and closes its end, and the server must send something or close too.
   */
  readonly protocol?: 'http' | 'https' | 'tcp' | undefined;
  readonly host?: string | undefined;
  readonly path?: string | undefined;
  /** The lowest and highest status that count as success; 200 to 399 by default. */
  readonly expect?: readonly [number, number] | undefined;
  /** How long the client waits, in addition to `slowUs`; 2 seconds by default. */
  readonly timeoutUs?: number | undefined;
  /** How often a failed request is sent again; 0 by default. */
  readonly retries?: number | undefined;
  /** The wait before the first retry, which doubles for each further one; 0 by default. */
  readonly backoffUs?: number | undefined;
  /** How long a placeholder works on each request. Other servers respond at once. */
  readonly slowUs?: number | undefined;
  readonly keepAlive?: boolean | undefined;
}

/** The `chaos` command that adds a target, or replaces the one with the same name. */
export function trafficLine(target: TrafficTarget): string {
  const { name, port, service, rate, protocol, host, path } = target;
  const words = settingWords({
    port,
    service,
    rate,
    protocol,
    host,
    path,
    expect: target.expect?.join('-'),
    timeout: secondsWord(target.timeoutUs),
    retries: target.retries,
    backoff: secondsWord(target.backoffUs),
    slow: secondsWord(target.slowUs),
    'keep-alive': target.keepAlive,
  });
  return ['traffic add', name, ...words].join(' ');
}
