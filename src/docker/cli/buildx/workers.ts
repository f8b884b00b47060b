/** BuildKit worker information (`ListWorkers`): platforms, labels and cache retention policy. */
import { NO_BYTES } from '../../../lib/base/index.ts';
import { readProto, textOf, type ProtoField } from '../../../api/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { askControl } from './control.ts';

export interface CacheRule {
  readonly all: boolean;
  readonly keepNs: number;
  readonly filters: readonly string[];
  readonly reserved: number;
  readonly maxUsed: number;
  readonly minFree: number;
}

export interface BuilderWorker {
  readonly platforms: readonly string[];
  readonly labels: readonly (readonly [string, string])[];
  readonly rules: readonly CacheRule[];
  readonly version: string;
}

export function* findWorker(): Sys<BuilderWorker> {
  const [answer = NO_BYTES] = yield* askControl('ListWorkers', NO_BYTES);
  const worker = (readProto(answer) ?? []).find(({ field }) => field === 1);
  const fields = readProto(worker?.bytes ?? NO_BYTES) ?? [];
  const parts = (number: number) =>
    fields.filter(({ field }) => field === number).map(({ bytes }) => readProto(bytes) ?? []);
  const version = parts(5)[0] ?? [];
  return {
    platforms: parts(3).map((platform) =>
      [text(platform, 2), text(platform, 1), text(platform, 3)].filter((p) => p !== '').join('/'),
    ),
    labels: parts(2).map((entry) => [text(entry, 1), text(entry, 2)] as const),
    rules: parts(4).map((rule) => ({
      all: number(rule, 1) === 1,
      keepNs: number(rule, 2),
      filters: rule.filter(({ field }) => field === 4).map(textOf),
      reserved: number(rule, 3),
      maxUsed: number(rule, 5),
      minFree: number(rule, 6),
    })),
    version: text(version, 2),
  };
}

const find = (fields: readonly ProtoField[], wanted: number) =>
  fields.find(({ field }) => field === wanted);
const number = (fields: readonly ProtoField[], wanted: number) => find(fields, wanted)?.number ?? 0;
function text(fields: readonly ProtoField[], wanted: number): string {
  const field = find(fields, wanted);
  return field ? textOf(field) : '';
}
