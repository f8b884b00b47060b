/** Build cache records as returned by `DiskUsage` and `Prune`. */
import { ProtoWriter, readProto, readTimestamp, textOf } from '../../../api/index.ts';
import { goQuote, parseDuration } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import { askControl } from './control.ts';

export interface CacheRecord {
  readonly id: string;
  readonly parents: readonly string[];
  readonly mutable: boolean;
  readonly inUse: boolean;
  readonly shared: boolean;
  readonly size: number;
  /** When the cache record was created, in Unix microseconds. */
  readonly createdAt: number;
  readonly lastUsedAt: number | undefined;
  readonly usageCount: number;
  readonly description: string;
  readonly type: string;
}

function readRecord(data: Uint8Array): CacheRecord {
  const fields = readProto(data) ?? [];
  const find = (number: number) => fields.find(({ field }) => field === number);
  const text = (number: number) => {
    const field = find(number);
    return field ? textOf(field) : '';
  };
  const number = (wanted: number) => find(wanted)?.number ?? 0;
  const created = find(6);
  const used = find(7);
  return {
    id: text(1),
    mutable: number(2) === 1,
    inUse: number(3) === 1,
    size: number(4),
    createdAt: created ? readTimestamp(created.bytes) : 0,
    lastUsedAt: used && readTimestamp(used.bytes),
    usageCount: number(8),
    description: text(9),
    type: text(10),
    shared: number(11) === 1,
    parents: fields.filter(({ field }) => field === 12).map(textOf),
  };
}

type Filters = readonly (readonly [string, string])[];

/**
 * Converts `--filter` values to a BuildKit filter (`text`) and to the minimum time that a cache record must have
 * been unused (`keepNs`).
 */
function filterOf(filters: Filters): { readonly text: string; readonly keepNs: number } {
  const parts: string[] = [];
  let keepNs: number | undefined;
  const names = new Set<string>();
  for (const [key, value] of filters) {
    if (names.has(key)) throw new CliError('filters expect only one value');
    names.add(key);
    if (key === 'until' || key === 'unused-for') {
      if (keepNs !== undefined) throw new CliError('conflicting filters "until" and "unused-for"');
      const parsed = parseDuration(value);
      if (typeof parsed !== 'number') {
        const what = `${goQuote(key)} filter expects a duration (e.g., '24h')`;
        throw new CliError(`${what}: ${parsed.error}`);
      }
      keepNs = parsed;
    } else if (value === '') parts.push(key);
    else if (/[!~]$/.test(key)) parts.push(`${key}=${value}`);
    else parts.push(`${key}${key === 'id' ? '~=' : '=='}${value}`);
  }
  return { text: parts.join(','), keepNs: keepNs ?? 0 };
}

export function* diskUsage(filters: Filters): Sys<CacheRecord[]> {
  const request = new ProtoWriter().text(1, filterOf(filters).text).finish();
  const answers = yield* askControl('DiskUsage', request);
  return answers.flatMap((answer) =>
    (readProto(answer) ?? []).filter(({ field }) => field === 1).map((f) => readRecord(f.bytes)),
  );
}

export interface PruneOptions {
  readonly filters: Filters;
  readonly all: boolean;
  readonly reserved: number;
  readonly maxUsed: number;
  readonly minFree: number;
}

/** Validates the filters and throws if they are invalid. Nothing is pruned until the returned function runs. */
export function preparePrune(options: PruneOptions): () => Sys<CacheRecord[]> {
  const { text, keepNs } = filterOf(options.filters);
  const writer = new ProtoWriter().text(1, text).flag(2, options.all).number(3, keepNs);
  writer.number(4, options.reserved).number(5, options.maxUsed).number(6, options.minFree);
  return function* () {
    return (yield* askControl('Prune', writer.finish())).map(readRecord);
  };
}
