/** What a worker was started with, and what it keeps from one request to the next. */
import { deepFreeze } from '../../../lib/base/index.ts';
import type { HttpResponse } from '../http-server.ts';
import type { Buckets } from './access.ts';
import type { Balance } from './balance.ts';
import type { Names } from './resolver.ts';
import type { Cache } from './cache.ts';
import type { Settings } from './settings.ts';

export interface Worker {
  /** "1.12.2" */
  readonly version: string;
  readonly settings: Settings;
  /** Descriptors of access logs by file. */
  readonly accessLogs: Readonly<Record<string, number>>;
  readonly errorLog: number;
  readonly hostname: string;
}
export interface Kept {
  readonly balance: Balance;
  readonly names: Names;
  readonly cache: Cache;
  readonly buckets: Buckets;
  /** How many requests wait for an upstream. */
  readonly passing: number;
}
export const EMPTY: Kept = deepFreeze({
  balance: {},
  names: {},
  cache: {},
  buckets: {},
  passing: 0,
});

export interface Made {
  readonly response: HttpResponse;
  /** Not passed on from an upstream, so that `error_page` counts. */
  readonly isOwn: boolean;
}
