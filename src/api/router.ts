/**
 * Request routing, as dockerd's `api/server/server.go` sets up gorilla/mux: each route exists with and
 * without a version prefix, there is no 405, and version errors occur only on existing routes. Routers are
 * module-level values, so clones of a node share them.
 */
import { cleanPath } from '../lib/go-compat/index.ts';
import { API } from './versions/index.ts';
import type { ApiCall } from './http.ts';
import { compareVersions } from './api-version.ts';

export type RouteParams = Readonly<Record<string, string>>;
export type Handler<Owner> = (owner: Owner, call: ApiCall, params: RouteParams) => void;

export interface Route<Owner> {
  /** The route's method and path pattern, such as `GET /images/{name:.*}/json`. */
  readonly line: string;
  /** The name of the missing feature, if the route only reports that it isn't simulated. */
  readonly missing?: string;
  /**
   * Real engines reject this route unless they run in experimental mode. The simulated engine always rejects
   * it.
   */
  readonly isExperimental?: boolean;
  /** The API version that introduced the route. Older engines don't know the path. */
  readonly since?: string;
  /** The first API version whose engines no longer have the route. */
  readonly until?: string;
  readonly method: string;
  readonly pattern: RegExp;
  readonly names: readonly string[];
  readonly handler: Handler<Owner>;
}
/** A list of routes, tried in order. */
export type Router<Owner> = readonly Route<Owner>[];

/**
 * Creates a route from a line such as `GET /images/{name:.*}/json`. `{x}` matches one segment; `{x:.*}` may
 * contain slashes.
 */
export function route<Owner>(line: string, handler: Handler<Owner>): Route<Owner> {
  const [method, path] = line.split(' ') as [string, string];
  const names: string[] = [];
  const source = path.replace(/\{(\w+)(:\.\*)?\}|[.$^()+|[\]]/g, (all, name, deep) => {
    if (name === undefined) return `\\${all}`;
    names.push(String(name));
    return deep === undefined ? '([^/]+)' : '(.*)';
  });
  return Object.freeze({ line, method, pattern: new RegExp(`^${source}$`), names, handler });
}

/** A route that exists but responds that it isn't simulated. */
export function notSimulated<Owner>(line: string, missing: string, since?: string): Route<Owner> {
  const message = `not simulated: ${missing}`;
  const made = route<Owner>(line, (_owner, call) => call.fail({ status: 501, message }));
  return Object.freeze({ ...made, missing, ...(since === undefined ? {} : { since }) });
}

/** Whether the route exists in an engine whose API version is `version`. */
export function isKnown(
  { since, until }: Pick<Route<unknown>, 'since' | 'until'>,
  version: string,
) {
  return (
    (since === undefined || compareVersions(version, since) >= 0) &&
    (until === undefined || compareVersions(version, until) < 0)
  );
}

/** Passes the call to the handler for its path. Returns false if this router has none. */
export function dispatch<Owner>(router: Router<Owner>, owner: Owner, call: ApiCall): boolean {
  const path = decodePath(call.path);
  const { version } = call.inRelease(API);
  for (const entry of router) {
    if (entry.method !== call.method || !isKnown(entry, version)) continue;
    const match = entry.pattern.exec(path);
    if (!match) continue;
    if (refuseVersion(call) || refuseQuery(call, path)) return true;
    const params: Record<string, string> = {};
    entry.names.forEach((name, i) => (params[name] = match[i + 1]!));
    entry.handler(owner, call, params);
    return true;
  }
  return false;
}

/** Endpoints that never read their query parameters, and so tolerate a malformed query. */
const WITHOUT_QUERY =
  /^\/(_ping|version|info|auth|system\/df|swarm.*|volumes\/.+|\w+\/.+\/(json|changes|export|history))$/;

/**
 * Rejects a call whose query is malformed, as `httputils.ParseForm` does. Returns true if it rejected the
 * call.
 */
function refuseQuery(call: ApiCall, path: string): boolean {
  const { queryFlaw } = call;
  if (queryFlaw === undefined || WITHOUT_QUERY.test(path)) return false;
  call.fail({ status: 400, message: queryFlaw });
  return true;
}

/** Percent-decodes a path. Input that isn't valid text is returned as it was sent. */
export function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/**
 * Responds to the requests that never reach a route: OPTIONS requests, and non-canonical paths, which
 * gorilla/mux redirects. Returns true if it responded to the call.
 */
export function answerBeforeRoutes(call: ApiCall): boolean {
  const path = decodePath(call.path);
  const clean = canonicalPath(path);
  if (path === '*' && call.method === 'OPTIONS') {
    call.beginRaw(200, {});
    call.end();
    return true;
  }
  if (clean !== path) {
    call.beginRaw(301, { Location: call.target.slice(0, call.prefixLength) + clean });
    call.end();
    return true;
  }
  if (call.method !== 'OPTIONS') return false;
  if (!refuseVersion(call)) call.empty(200);
  return true;
}

/** mux's `cleanPath`: makes the path absolute and keeps a trailing slash. */
function canonicalPath(path: string): string {
  const clean = cleanPath(`/${path}`);
  return path.endsWith('/') && clean !== '/' ? `${clean}/` : clean;
}

/** Responds with 404, without the engine's headers, when no route matches. */
export function answerNotFound(call: ApiCall): void {
  call.beginRaw(404, { 'Content-Type': 'application/json' });
  if (call.method !== 'HEAD') call.write('{"message":"page not found"}\n');
  call.end();
}

/** Rejects a call whose API version the engine doesn't support. Returns true if it rejected the call. */
function refuseVersion(call: ApiCall): boolean {
  const { 'Docker-Experimental': _experimental, ...headers } = call.engineHeaders;
  const { version } = call.inRelease(API);
  const minimum = call.minimumVersion ?? call.inRelease(API).minimum;
  const tooOld = `client version ${call.version} is too old. Minimum supported API version is ${minimum}, please upgrade your client to a newer version`;
  const isOld = compareVersions(call.version, minimum) < 0;
  // Errors are JSON since API 1.24.
  if (isOld && compareVersions(call.version, '1.24') < 0) {
    call.beginRaw(400, {
      ...headers,
      'Content-Type': 'text/plain; charset=utf-8',
      'X-Content-Type-Options': 'nosniff',
    });
    call.write(`${tooOld}\n`);
    call.end();
    return true;
  }
  if (isOld || compareVersions(call.version, version) > 0) {
    call.beginRaw(400, { ...headers, 'Content-Type': 'application/json' });
    const message = isOld
      ? tooOld
      : `client version ${call.version} is too new. Maximum supported API version is ${version}`;
    call.write(`${JSON.stringify({ message })}\n`);
    call.end();
    return true;
  }
  return false;
}

/** Responds to `GET /_ping` and `HEAD /_ping`. */
export function answerPing(call: ApiCall, more: Readonly<Record<string, string>>): void {
  call.begin(200, {
    ...more,
    'Cache-Control': 'no-cache, no-store, must-revalidate',
    Pragma: 'no-cache',
    'Content-Type': 'text/plain; charset=utf-8',
  });
  if (call.method !== 'HEAD') call.write('OK');
  call.end();
}
