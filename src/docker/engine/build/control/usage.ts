/**
 * Protobuf messages for `docker buildx du` and `docker buildx prune`, which report each build cache entry as
 * a BuildKit `UsageRecord`.
 */
import { ProtoWriter, readProto, textOf } from '../../../../api/index.ts';
import { parseRfc3339 } from '../../../../lib/go-compat/index.ts';
import { timestamp } from './messages.ts';
import type { CacheUsage, PruneRule, SpaceLimits } from '../buildkit/prune-filters.ts';

const timeOf = (text: string) => timestamp(parseRfc3339(text) ?? 0);

export function writeUsage(usage: CacheUsage): Uint8Array {
  const writer = new ProtoWriter()
    .text(1, usage.ID)
    .flag(2, usage.Type !== 'regular')
    .flag(3, usage.InUse)
    .number(4, usage.Size)
    .text(5, usage.Parent)
    .message(6, timeOf(usage.CreatedAt));
  if (usage.LastUsedAt !== null) writer.message(7, timeOf(usage.LastUsedAt));
  return writer
    .number(8, usage.UsageCount)
    .text(9, usage.Description)
    .text(10, usage.Type)
    .flag(11, usage.Shared)
    .text(12, usage.Parent)
    .finish();
}

export function writeUsages(usages: readonly CacheUsage[]): Uint8Array {
  const writer = new ProtoWriter();
  for (const usage of usages) writer.message(1, writeUsage(usage));
  return writer.finish();
}

/** Reads the record filter of a `DiskUsageRequest` or a `PruneRequest`. */
export function readFilter(data: Uint8Array): (usage: CacheUsage) => boolean {
  const texts = (readProto(data) ?? []).flatMap((field) =>
    field.field === 1 ? textOf(field).split(',') : [],
  );
  const tests = texts.filter((text) => text !== '').map(testOf);
  return (usage) => tests.every((test) => test(usage));
}

/** Parses one filter term in containerd's syntax: `type==regular`, `id~=abc`, `private`. */
function testOf(text: string): (usage: CacheUsage) => boolean {
  const [, name = text, operator = '', given = ''] = /^([\w.]+)(==|!=|~=)(.*)$/.exec(text) ?? [];
  const value = given.replace(/^"(.*)"$/, '$1');
  return (usage) => {
    const held = fieldsOf(usage)[name];
    if (operator === '') return held !== undefined && held !== 'false';
    if (operator === '~=') return held?.includes(value) ?? false;
    return (held === value) === (operator === '==');
  };
}

const fieldsOf = (usage: CacheUsage): Readonly<Record<string, string>> => ({
  id: usage.ID,
  parent: usage.Parent,
  description: usage.Description,
  type: usage.Type,
  inuse: String(usage.InUse),
  mutable: String(usage.Type !== 'regular'),
  immutable: String(usage.Type === 'regular'),
  shared: String(usage.Shared),
  private: String(!usage.Shared),
});

export interface PruneMessage {
  readonly rule: PruneRule;
  readonly all: boolean;
  readonly limits: SpaceLimits;
}

/** Decodes a `PruneRequest` message. `nowUs` is the current Unix time in microseconds. */
export function readPrune(data: Uint8Array, nowUs: number): PruneMessage {
  let all = false;
  let keepNs = 0;
  let reserved = 0;
  let maxUsed = 0;
  let minFree = 0;
  for (const { field, number } of readProto(data) ?? []) {
    if (field === 2) all = number === 1;
    else if (field === 3) keepNs = number;
    else if (field === 4) reserved = number;
    else if (field === 5) maxUsed = number;
    else if (field === 6) minFree = number;
  }
  const before = keepNs === 0 ? undefined : nowUs - keepNs / 1000;
  return {
    rule: { before, matches: readFilter(data) },
    all,
    limits: { reserved, maxUsed, minFree },
  };
}
