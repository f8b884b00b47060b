/** `docker builder prune --filter` (moby `builder/builder-next/builder.go: toBuildkitPruneInfo`). */
import {
  filterValues,
  hasFilter,
  isApiError,
  unknownFilter,
  type ApiError,
  type Filters,
} from '../../../../api/index.ts';
import { parseDuration } from '../../../../lib/go-compat/index.ts';

const FIELDS = ['id', 'parent', 'type', 'description', 'inuse', 'shared', 'private'];
/** Filters on how long a record has been unused. `unused-for` is the old name for `until`. */
const UNUSED = ['until', 'unused-for'];

/**
 * These filters are accepted so that `system prune` can pass them on, but are never matched against records.
 */
const IGNORED = ['label', 'label!'];

/** An entry of the API's `BuildCache`. */
export interface CacheUsage {
  readonly ID: string;
  readonly Parent: string;
  readonly Type: string;
  readonly Description: string;
  readonly InUse: boolean;
  readonly Shared: boolean;
  readonly Size: number;
  readonly CreatedAt: string;
  readonly LastUsedAt: string | null;
  readonly UsageCount: number;
}

/** Limits on the cache's size, in bytes; 0 means no limit. */
export interface SpaceLimits {
  readonly reserved: number;
  readonly maxUsed: number;
  readonly minFree: number;
}

export interface PruneRule {
  /** The cutoff time in Unix microseconds. Records used since then are kept. */
  readonly before: number | undefined;
  readonly matches: (record: CacheUsage) => boolean;
}

export function readPruneRule(filters: Filters, nowUs: number): PruneRule | ApiError {
  const refuse = (message: string): ApiError => ({
    status: 500,
    message: `failed to prune build cache: ${message}`,
  });
  const unknown = unknownFilter(filters, [...UNUSED, ...IGNORED, ...FIELDS]);
  if (unknown) return refuse(unknown.message);
  const [until, unused] = UNUSED.map((name) => filterValues(filters, name));
  if (until!.length > 0 && unused!.length > 0)
    return refuse('conflicting filters: "until" and "unused-for"');
  const several = [[...until!, ...unused!], ...FIELDS.map((name) => filterValues(filters, name))];
  if (several.some((values) => values.length > 1)) return refuse('filters expect only one value');
  const before = readUnused(until![0] ?? unused![0], until!.length > 0 ? 'until' : 'unused-for');
  if (isApiError(before)) return refuse(before.message);
  const wanted = FIELDS.filter((name) => hasFilter(filters, name));
  const matches = (record: CacheUsage) =>
    wanted.every((name) => fits(record, name, filterValues(filters, name)[0] ?? ''));
  return { before: before === undefined ? undefined : nowUs - before, matches };
}

function readUnused(text: string | undefined, name: string): number | undefined | ApiError {
  if (text === undefined) return undefined;
  const parsed = parseDuration(text);
  if (typeof parsed === 'number') return parsed / 1000;
  const message = `${JSON.stringify(name)} filter expects a duration (e.g., '24h'): ${parsed.error}`;
  return { status: 500, message };
}

/** IDs match by substring; other fields must match exactly. */
function fits(record: CacheUsage, name: string, value: string): boolean {
  if (name === 'id') return record.ID.includes(value);
  if (name === 'parent') return record.Parent === value;
  if (name === 'type') return record.Type === value;
  if (name === 'description') return record.Description === value;
  if (name === 'inuse') return record.InUse;
  return record.Shared === (name === 'shared');
}
