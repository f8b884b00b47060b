/** Build history (buildkit `solver/llbsolver/history.go`): each build's request, outcome and status output. */
import { ProtoWriter, readBuildStatus, readProto, textOf } from '../../../../api/index.ts';
import { timestamp, writeEntry } from './messages.ts';

/** Maximum number of records. New ones evict the oldest. */
const RECORDS_MAX = 50;

export interface BuildRecord {
  readonly ref: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly exporters: readonly string[];
  /** When the build was created, in Unix microseconds. `completedAt` has the same unit. */
  readonly createdAt: number;
  completedAt: number | undefined;
  /** The build's error message; '' if there was no error. */
  error: string;
  /** The build's status updates, as they were sent. */
  readonly told: Uint8Array[];
}

export class BuildHistory {
  private readonly records = new Map<string, BuildRecord>();

  add(record: BuildRecord): void {
    this.records.set(record.ref, record);
    const [oldest] = this.records.keys();
    if (this.records.size > RECORDS_MAX && oldest !== undefined) this.records.delete(oldest);
  }

  find(ref: string): BuildRecord | undefined {
    return this.records.get(ref);
  }

  remove(ref: string): boolean {
    return this.records.delete(ref);
  }

  /** A `BuildHistoryEvent` for each build, or for the requested one. */
  events(request: Uint8Array): Uint8Array[] {
    const field = (readProto(request) ?? []).find((each) => each.field === 2);
    const ref = field ? textOf(field) : '';
    return [...this.records.values()]
      .filter((record) => ref === '' || record.ref === ref)
      .map((record) =>
        new ProtoWriter()
          .number(1, record.completedAt === undefined ? 0 : 1)
          .message(2, writeRecord(record))
          .finish(),
      );
  }
}

/** Encodes a build record as BuildKit's `BuildHistoryRecord` message. */
function writeRecord(record: BuildRecord): Uint8Array {
  const writer = new ProtoWriter().text(1, record.ref).text(2, 'dockerfile.v0');
  for (const [key, value] of record.attributes) writer.message(3, writeEntry(key, value));
  for (const type of record.exporters) writer.message(4, new ProtoWriter().text(1, type).finish());
  if (record.error !== '')
    writer.message(5, new ProtoWriter().number(1, 2).text(2, record.error).finish());
  writer.message(6, timestamp(record.createdAt));
  if (record.completedAt !== undefined) writer.message(7, timestamp(record.completedAt));
  const steps = countSteps(record);
  return writer
    .number(15, steps.cached)
    .number(16, steps.total)
    .number(17, steps.completed)
    .number(19, steps.warnings)
    .finish();
}

function countSteps({ told }: BuildRecord) {
  const steps = new Map<string, { readonly cached: boolean; readonly completed: boolean }>();
  let warnings = 0;
  for (const part of told) {
    const status = readBuildStatus(part);
    warnings += status?.warnings?.length ?? 0;
    for (const { digest, cached, completed } of status?.vertexes ?? [])
      steps.set(digest, { cached, completed: completed !== undefined });
  }
  const all = [...steps.values()];
  return {
    total: all.length,
    cached: all.filter(({ cached }) => cached).length,
    completed: all.filter(({ completed }) => completed).length,
    warnings,
  };
}
