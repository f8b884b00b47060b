/** A request on its way through httpd (`request_rec`). */
import type { HttpRequest } from '../http-server.ts';
import type { Local } from './local.ts';
import type { Server, Settings } from './settings.ts';

/** What a running server was started with. */
export interface Running {
  readonly settings: Settings;
  /** "2.4.58" */
  readonly version: string;
  /** "Unix", or the distribution that packaged it. */
  readonly system: string;
  readonly hostname: string;
  readonly pid: number;
  /** Descriptors of logs by their paths. */
  readonly logs: Readonly<Record<string, number>>;
}

/** Changed by what it goes through. */
export interface Visit {
  readonly request: HttpRequest;
  readonly running: Running;
  readonly server: Server;
  readonly startUs: number;
  readonly isSecure: boolean;
  /** The path as httpd sees it now, what stands behind its question mark, and the file. */
  uri: string;
  args: string;
  file: string;
  local: Local;
  /** Sent on inside of httpd so often. */
  turns: number;
  user: string;
  /** Sent on by rules or for an error: the log goes on telling of what was asked for. */
  isSentOn: boolean;
  loggedUri: string;
  /** Headers that rules have looked at. */
  vary: readonly string[];
  env: Readonly<Record<string, string>>;
  /** For the log. */
  status: number;
  sent: number;
  endUs: number;
  sentLines: readonly string[];
}

/** As the client named it, or as the configuration does. */
export function hostOf({ request, server, running }: Visit): string {
  const named = (request.headers['host'] ?? '').replace(/:\d*$/, '');
  return named === '' ? (server.name ?? running.hostname) : named;
}

export function portOf({ request, isSecure }: Visit): number {
  const { host } = request.headers;
  if (host === undefined || host === '') return request.local.port;
  return Number(/:(\d+)$/.exec(host)?.[1] ?? (isSecure ? 443 : 80));
}

export function originOf(visit: Visit): string {
  const port = portOf(visit);
  const isPreset = port === (visit.isSecure ? 443 : 80);
  return `${visit.isSecure ? 'https' : 'http'}://${hostOf(visit)}${isPreset ? '' : `:${port}`}`;
}
