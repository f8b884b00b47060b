/** Placeholders that fail like apps (`chaos placeholder apps` and `chaos app`), and the image versions to test. */
import { withoutDigest } from './reference.ts';

/** The `chaos` command that gives every unknown or private image a placeholder, which `chaos app` configures. */
export const ALLOW_APPS = 'placeholder apps';

export const SIGTERM_BEHAVIORS = ['graceful', 'ignore', 'exit'] as const;

/** A server that an app needs for every request. */
export interface AppCall {
  /** An `http` server must not respond with a 5xx status. A `tcp` server only has to react to a connection. */
  readonly protocol: 'http' | 'tcp';
  readonly host: string;
  readonly port: number;
}

export interface AppBehavior {
  /** The time from the start of the process until it listens. */
  readonly startUs: number;
  /** `graceful` finishes the requests in progress and exits with code 0. `exit` drops them, with code 143. */
  readonly sigterm: (typeof SIGTERM_BEHAVIORS)[number];
  /** The ports to listen on, in addition to those that the container exposes, publishes or checks. */
  readonly ports: readonly number[];
  readonly calls: readonly AppCall[];
  /** Whether the app exits with code 0 after its start time, even though its service isn't a Swarm job. */
  readonly isJob: boolean;
  /** Whether a placeholder runs even though Drydock could run the image. */
  readonly isReplaced: boolean;
}

export const DEFAULT_BEHAVIOR: AppBehavior = Object.freeze({
  startUs: 0,
  sigterm: 'graceful',
  ports: Object.freeze([]),
  calls: Object.freeze([]),
  isJob: false,
  isReplaced: false,
});

export const callUrl = ({ protocol, host, port }: AppCall): string =>
  `${protocol}://${host}:${port}`;

/** Formats the `KEY=VALUE` words of a `chaos` command, without the undefined ones. */
export const settingWords = (
  settings: Record<string, string | number | boolean | undefined>,
): string[] =>
  Object.entries(settings).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}=${value}`,
  );

export const secondsWord = (us: number | undefined): string | undefined =>
  us === undefined ? undefined : `${Math.round(us) / 1e6}s`;

/** The `chaos` command that changes these settings of a service's placeholders, and keeps the others. */
export function appLine(service: string, behavior: Partial<AppBehavior>): string {
  const words = settingWords({
    start: secondsWord(behavior.startUs),
    sigterm: behavior.sigterm,
    ports: behavior.ports?.join(),
    calls: behavior.calls?.map(callUrl).join(),
    job: behavior.isJob,
    replace: behavior.isReplaced,
  });
  return ['app', service, ...words].join(' ');
}

/** A new release of an image: one that works, one that exits with code 1, or one that responds with status 500. */
export type AppVersion = 'good' | 'exits' | '500';

/** The name of an image's new release, which every registry has after `chaos placeholder apps`. */
export function imageVersion(image: string, version: AppVersion): string {
  const name = withoutDigest(image);
  return `${name}${/:[^/]+$/.test(name) ? '' : ':latest'}-drydock-${version}`;
}

/** Splits an image name or tag that `imageVersion` may have made. */
export function splitVersion(name: string): { base: string; version: AppVersion | undefined } {
  const [, base = name, version] = /^(.+)-drydock-(good|exits|500)$/.exec(name) ?? [];
  return { base, version: version as AppVersion | undefined };
}

export function parseCall(url: string): AppCall | undefined {
  const [, protocol, host = '', digits] =
    /^(http|tcp):\/\/([\w.-]{1,253}):([1-9]\d*)$/.exec(url) ?? [];
  const port = Number(digits);
  return port <= 65535 ? { protocol: protocol as AppCall['protocol'], host, port } : undefined;
}

/** The User-Agent of `chaos traffic add` and of the calls between placeholders. */
export const STACK_AGENT = 'chaos-stack-traffic';

export const APP_HEADERS = Object.freeze({
  /** The microseconds that a placeholder spends on the request. */
  work: 'drydock-work',
  /** Marks a request that stands for one over TLS. */
  tls: 'drydock-tls',
  /** The URLs that the earlier apps of a chain call. */
  called: 'drydock-called',
  /** The URL of the server that caused a 503 response. */
  failed: 'drydock-failed',
});
