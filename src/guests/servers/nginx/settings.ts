/**
 * What a configuration means, as plain data that is made once at the start (`read-settings.ts`): virtual
 * servers with their locations, upstreams, caches, maps.
 */
import { wordTable } from '../../../lib/base/index.ts';
import type { Certificate, ServerTls } from '../../../lib/pki/index.ts';
import type { Directive } from './syntax.ts';
import type { Startup } from './startup.ts';

export interface Peer {
  /** As it was written: "web:80". */
  readonly name: string;
  /** With `resolve`, this is the name to look up. */
  readonly address: string;
  readonly resolves?: boolean;
  readonly port: number;
  readonly weight: number;
  readonly maxFails: number;
  readonly failTimeoutUs: number;
  readonly down: boolean;
  readonly backup: boolean;
}
export interface Upstream {
  readonly name: string;
  readonly method: 'round robin' | 'ip_hash';
  readonly peers: readonly Peer[];
  /** How many unused connections are kept, and for how long. */
  readonly keepalive: number;
  readonly idleUs: number;
  /** The `valid` time of its own `resolver`. */
  readonly validUs?: number | undefined;
}
/** `proxy_cache` and what belongs to it. */
export interface CacheRules {
  readonly zone: string;
  readonly key: string;
  /** By status, "any" for the others. */
  readonly validUs: Readonly<Record<string, number>>;
  readonly bypass: readonly string[];
  readonly unsaved: readonly string[];
  readonly useStale: readonly string[];
  readonly inBackground: boolean;
  readonly ignored: readonly string[];
}
/** `proxy_ssl_verify` and what belongs to it. */
export interface ProxyTls {
  readonly verifies: boolean;
  readonly roots: readonly Certificate[];
  /** `proxy_ssl_name`, which may have variables. */
  readonly name: string;
}
export interface Proxy {
  readonly protocol: 'http' | 'fastcgi' | 'uwsgi';
  /** For upstreams that speak https. */
  readonly tls: ProxyTls;
  /** Undefined where the URL has variables: then each request looks for its own. */
  readonly upstream: Upstream | undefined;
  /** Stands in the Host header and in logs: what followed http://. */
  readonly host: string;
  /** Replaces the location's prefix, where the URL had a path. */
  readonly path: string | undefined;
  readonly url: string;
  /** How long the `resolver` keeps an answer. Undefined without one. */
  readonly validUs: number | undefined;
  readonly headers: readonly (readonly [string, string])[];
  /** `fastcgi_param` or `uwsgi_param`, `fastcgi_index` and `fastcgi_split_path_info`. */
  readonly params: readonly (readonly [string, string, string?])[];
  readonly index: string;
  readonly splitPath: string | undefined;
  readonly hidden: readonly string[];
  readonly interceptsErrors: boolean;
  /** `proxy_redirect`: how a Location of the upstream begins, and how that of the answer does. */
  readonly redirects: readonly (readonly [string, string])[];
  readonly connectTimeoutUs: number;
  readonly readTimeoutUs: number;
  readonly http11: boolean;
  readonly ignoresClientAbort: boolean;
  readonly cache: CacheRules | undefined;
}

export type Condition =
  | { readonly kind: 'set'; readonly value: string }
  | {
      readonly kind: 'equal' | 'matches' | 'matches anyhow';
      readonly value: string;
      readonly other: string;
      readonly isNot: boolean;
    }
  | {
      readonly kind: 'file';
      readonly test: string;
      readonly value: string;
      readonly isNot: boolean;
    };
/** What the rewrite module does, in the order of the file. */
export type Step =
  | { readonly does: 'set'; readonly name: string; readonly value: string }
  | { readonly does: 'break' }
  | { readonly does: 'return'; readonly status: number; readonly text: string | undefined }
  | {
      readonly does: 'rewrite';
      readonly pattern: string;
      readonly value: string;
      readonly flag: string;
    }
  | {
      readonly does: 'if';
      readonly condition: Condition;
      readonly steps: readonly Step[];
      /** Its own settings hold from there on; none in a server. */
      readonly location: Location | undefined;
    };
/** Its first address as a number, and how many there are. */
export interface Network {
  readonly first: number;
  readonly size: number;
}
/** `allow` and `deny`. */
export interface AccessRule extends Network {
  readonly isAllowed: boolean;
}
export interface Location {
  readonly kind: '=' | '^~' | '~' | '~*' | '';
  readonly path: string;
  readonly steps: readonly Step[];
  /** Locations that stand in this one. */
  readonly inner: readonly Location[];
  readonly root: string;
  /** Stands in the place of the location's own path: `alias`. */
  readonly alias: string | undefined;
  readonly index: readonly string[];
  /** Files to look for one after the other; the last is where to go without any. */
  readonly tryFiles: readonly string[] | undefined;
  readonly isInternal: boolean;
  /** `error_page`: by status the path that answers, and with what status; 0 for its own. */
  readonly errorPages: ReadonlyMap<number, { readonly path: string; readonly status?: number }>;
  /** `expires`: seconds, or one of its words. */
  readonly expires: string | undefined;
  /** Of answers whose file name does not tell. */
  readonly type: string;
  readonly charset: string | undefined;
  /** `autoindex`, with sizes to the byte or rounded. */
  readonly listing: 'exact' | 'rounded' | undefined;
  readonly bodyBytesMax: number;
  readonly access: readonly AccessRule[];
  readonly satisfiesAny: boolean;
  readonly login: { readonly realm: string; readonly file: string } | undefined;
  readonly limits: readonly RateLimit[];
  readonly limitStatus: number;
  readonly logsMissing: boolean;
  readonly proxy: Proxy | undefined;
  readonly isStatus: boolean;
  readonly addHeaders: readonly {
    readonly name: string;
    readonly value: string;
    readonly isAlways: boolean;
  }[];
  /** File and the format's text; undefined where it is off. */
  readonly accessLog: { readonly file: string; readonly format: string } | undefined;
}
/** `limit_req` with its zone. */
export interface RateLimit {
  readonly zone: string;
  readonly key: string;
  /** Thousandths of a request a second, as nginx counts. */
  readonly rate: number;
  readonly burst: number;
  /** So many go on at once; the others wait. */
  readonly delayFrom: number;
}
export interface VirtualServer {
  readonly ports: readonly number[];
  readonly isDefault: boolean;
  readonly names: readonly string[];
  readonly steps: readonly Step[];
  readonly locations: readonly Location[];
  /** For what no location is there. */
  readonly rest: Location;
}
/** `map` and `geo`. */
export interface VariableMap {
  readonly source: string;
  readonly isNetwork: boolean;
  readonly entries: readonly (readonly [string, string])[];
  readonly otherwise: string;
}
export interface Settings {
  readonly startup: Startup;
  readonly servers: readonly VirtualServer[];
  readonly ports: readonly number[];
  /** The ports that also accept IPv6. */
  readonly ports6: readonly number[];
  /** Of the ports whose `listen` has a `backlog=`. */
  readonly backlogs: Readonly<Record<number, number>>;
  /** Of the ports that speak TLS. */
  readonly tls: Readonly<Record<number, ServerTls>>;
  readonly upstreams: Readonly<Record<string, Upstream>>;
  readonly maps: Readonly<Record<string, VariableMap>>;
  /** `keepalive_timeout` and `keepalive_requests` of the `http` block. */
  readonly keepalive: { readonly idleUs: number; readonly requestsMax: number };
  /** `worker_connections`, and how many requests all workers can pass on at once. */
  readonly capacity: { readonly connections: number; readonly requests: number };
  /** Holds the master's number while it runs. */
  readonly pidFile: string;
  /** It leaves for the background, unless its command line says otherwise. */
  readonly isDaemon: boolean;
}

const UNITS_US: Readonly<Record<string, number>> = wordTable({
  ms: 1e3,
  s: 1e6,
  m: 6e7,
  h: 3.6e9,
  d: 8.64e10,
  w: 6.048e11,
  M: 2.592e12,
  y: 3.1536e13,
});

/** "10s", "1h30m", "500ms", "60" */
export function timeUs(text: string): number | undefined {
  if (!/^(\d+(ms|[smhdwMy]))*\d+(ms|[smhdwMy])?$/.test(text)) return undefined;
  const parts = text.matchAll(/(\d+)(ms|[smhdwMy])?/g);
  return [...parts].reduce((sum, part) => sum + Number(part[1]) * UNITS_US[part[2] ?? 's']!, 0);
}

/** "10m", "512k", "0" */
export function sizeBytes(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([kKmMgG])?$/.exec(text) ?? [];
  const power = ['', 'k', 'm', 'g'].indexOf(unit.toLowerCase());
  return digits === undefined ? undefined : Number(digits) * 1024 ** power;
}

export const all = (list: readonly Directive[], name: string): readonly Directive[] =>
  list.filter((d) => d.name === name);

export type Scopes = readonly (readonly Directive[])[];

/** The innermost block that has it counts. */
export function nearest(scopes: Scopes, name: string): readonly Directive[] {
  for (const scope of scopes.toReversed()) {
    const found = all(scope, name);
    if (found.length > 0) return found;
  }
  return [];
}
export const valueIn = (scopes: Scopes, name: string): string | undefined =>
  nearest(scopes, name).at(-1)?.args[0];
export const isOn = (scopes: Scopes, name: string): boolean =>
  valueIn(scopes, name)?.toLowerCase() === 'on';
