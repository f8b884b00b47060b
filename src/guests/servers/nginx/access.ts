/**
 * Who may come in and how often: `allow` and `deny`, `auth_basic` (`ngx_http_auth_basic_module.c`) and
 * `limit_req` (`ngx_http_limit_req_module.c`).
 */
import { decodeUtf8, fromBase64 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { passwordFits } from '../password-hashes.ts';
import type { AccessRule, Location } from './settings.ts';
import { fillIn, isInNetwork, type Visit } from './visit.ts';
import { numberedError } from '../privileges.ts';

export interface AccessRefusal {
  readonly status: number;
  /** Header line of the answer. */
  readonly header?: string;
  /** For the error log. */
  readonly text?: string;
  readonly level?: 'error' | 'warn';
}

const RULE = { status: 403, text: 'access forbidden by rule' };

function byAddress(rules: readonly AccessRule[], address: string): AccessRefusal | undefined {
  const rule = rules.find((one) => isInNetwork(address, one));
  return !rule || rule.isAllowed ? undefined : RULE;
}

function* byPassword(visit: Visit): Sys<AccessRefusal | undefined> {
  const { login } = visit.location;
  if (!login) return undefined;
  const ask: AccessRefusal = {
    status: 401,
    header: `WWW-Authenticate: Basic realm="${fillIn(login.realm, visit)}"`,
  };
  const given = /^basic +(.+)$/i.exec(visit.request.headers['authorization'] ?? '')?.[1];
  const pair = given === undefined ? undefined : fromBase64(given);
  if (!pair) return { ...ask, text: 'no user/password was provided for basic authentication' };
  const [, user = '', password = ''] = /^([^:]*):(.*)$/s.exec(decodeUtf8(pair)) ?? [];
  const file = fillIn(login.file, visit);
  const path = file.startsWith('/') ? file : `/etc/nginx/${file}`;
  const text = yield* sys.attempt(sys.readText(path));
  if (text instanceof SysError)
    return {
      status: text.errno === 'ENOENT' ? 403 : 500,
      text: `open() "${path}" failed (${numberedError(text)})`,
    };
  const line = text.split('\n').find((one) => one.startsWith(`${user}:`));
  if (line === undefined) return { ...ask, text: `user "${user}" was not found in "${path}"` };
  const fits = passwordFits(
    password,
    line
      .slice(user.length + 1)
      .split(':')[0]!
      .trim(),
  );
  if (fits === undefined) {
    const message = 'not simulated: this password hash type';
    yield* sys.recordNotSimulated(message);
    return { status: 501, text: message };
  }
  if (!fits) return { ...ask, text: `user "${user}": password mismatch` };
  visit.user = user;
  return undefined;
}

export function* mayEnter(visit: Visit): Sys<AccessRefusal | undefined> {
  const { access, login, satisfiesAny } = visit.location;
  const address = byAddress(access, visit.request.peer.address);
  if (satisfiesAny && login && access.length > 0 && !address) return undefined;
  if (address && !(satisfiesAny && login)) return address;
  return login && (yield* byPassword(visit));
}

/** What a zone knows of a key: thousandths of requests above the rate, and when it was last asked. */
interface Bucket {
  readonly excess: number;
  readonly atMs: number;
}
export type Buckets = Readonly<Record<string, Bucket>>;

/** As many keys may a zone have; the oldest ones go. */
const KEYS_MAX = 10_000;

/** A leaking bucket; answers a refusal, or how long the request must wait. */
export function* keepRate(
  visit: Visit,
  before: Buckets,
): Sys<{ readonly buckets: Buckets; readonly refusal?: AccessRefusal; readonly waitUs?: number }> {
  let buckets = before;
  let waitMs = 0;
  for (const { zone, key, rate, burst, delayFrom } of visit.location.limits) {
    const value = fillIn(key, visit);
    if (value === '') continue;
    const name = `${zone} ${value}`;
    const nowMs = Math.floor((yield* sys.clock()).unixUs / 1000);
    const known = buckets[name];
    const excess = known
      ? Math.max(0, known.excess - Math.floor((rate * (nowMs - known.atMs)) / 1000) + 1000)
      : 0;
    const told = `excess: ${Math.floor(excess / 1000)}.${String(excess % 1000).padStart(3, '0')} by zone "${zone}"`;
    if (excess > burst * 1000) {
      const text = `limiting requests, ${told}`;
      return { buckets, refusal: { status: visit.location.limitStatus, text } };
    }
    const entries = Object.entries(buckets).filter(([one]) => one !== name);
    buckets = Object.fromEntries([...entries.slice(-KEYS_MAX), [name, { excess, atMs: nowMs }]]);
    if (excess > delayFrom * 1000)
      waitMs = Math.max(waitMs, Math.floor(((excess - delayFrom * 1000) * 1000) / rate));
  }
  return { buckets, waitUs: waitMs * 1000 };
}

export const isLimited = ({ limits }: Location): boolean => limits.length > 0;
