/**
 * `proxy_cache` (`ngx_http_file_cache.c`). Differs: a worker keeps the answers in its memory, not in files
 * below `proxy_cache_path`.
 */
import { parseDate } from '../../../lib/base/index.ts';
import type { Answered } from '../upstream.ts';
import type { CacheRules } from './settings.ts';
import { fillIn, type Visit } from './visit.ts';

interface Kept {
  readonly answer: Answered;
  readonly untilUs: number;
  readonly usedUs: number;
}
export type Cache = Readonly<Record<string, Kept>>;

/** `inactive` of a zone, unless it says otherwise. */
const INACTIVE_US = 600e6;
const BYTES_MAX = 16 * 1024 * 1024;

const isSet = (texts: readonly string[], visit: Visit) =>
  texts.some((text) => !['', '0'].includes(fillIn(text, visit)));

export const cacheKey = (rules: CacheRules, visit: Visit): string =>
  `${rules.zone} ${fillIn(rules.key, visit)}`;

/** What is there for a request, and what $upstream_cache_status says of it. */
export function lookInCache(
  cache: Cache,
  rules: CacheRules,
  visit: Visit,
): { readonly status: 'HIT' | 'MISS' | 'EXPIRED' | 'BYPASS'; readonly kept?: Answered } {
  if (isSet(rules.bypass, visit)) return { status: 'BYPASS' };
  const kept = cache[cacheKey(rules, visit)];
  if (!kept || visit.unixUs - kept.usedUs > INACTIVE_US) return { status: 'MISS' };
  return { status: visit.unixUs < kept.untilUs ? 'HIT' : 'EXPIRED', kept: kept.answer };
}

export function keepInCache(
  cache: Cache,
  rules: CacheRules,
  visit: Visit,
  answer: Answered,
): Cache {
  const untilUs = visit.unixUs + (isSet(rules.unsaved, visit) ? 0 : lifeUs(rules, answer, visit));
  if (untilUs <= visit.unixUs) return cache;
  const key = cacheKey(rules, visit);
  const others = Object.entries(cache).filter(([name]) => name !== key);
  let room = BYTES_MAX - answer.body.length;
  const left = others.toReversed().filter(([, { answer: one }]) => (room -= one.body.length) >= 0);
  const kept: Kept = { answer, untilUs, usedUs: visit.unixUs };
  return Object.fromEntries([...left.toReversed(), [key, kept]]);
}

/** The upstream's own word counts before `proxy_cache_valid`. */
function lifeUs({ validUs, ignored }: CacheRules, answer: Answered, visit: Visit): number {
  const header = (name: string) => (ignored.includes(name) ? undefined : answer.headers[name]);
  if (header('set-cookie') !== undefined || header('vary') === '*') return 0;
  const own = header('x-accel-expires');
  if (own !== undefined && /^\d+$/.test(own)) return Number(own) * 1e6;
  const control = header('cache-control');
  if (control !== undefined) {
    if (/no-cache|no-store|private/i.test(control)) return 0;
    const age = /s-maxage=(\d+)/i.exec(control) ?? /max-age=(\d+)/i.exec(control);
    if (age) return Number(age[1]) * 1e6;
  }
  const expires = header('expires');
  if (expires !== undefined) return Math.max(0, (parseDate(expires) || 0) * 1000 - visit.unixUs);
  return validUs[String(answer.status)] ?? validUs['any'] ?? 0;
}
