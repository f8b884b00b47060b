/**
 * BuildKit's build status messages (moby/buildkit `api/services/control/control.proto`: `StatusResponse`):
 * steps (vertices) with their timing, progress bars and log output.
 */
import { NO_BYTES, SECOND_US } from '../../lib/base/index.ts';
import { ProtoWriter, readProto, textOf } from '../grpc/index.ts';
import { readRange, readSource, writeRange, writeSource, type SourceLocation } from './source.ts';

export interface BuildVertex {
  readonly digest: string;
  readonly inputs: readonly string[];
  readonly name: string;
  readonly cached: boolean;
  /** This and the following timestamps are Unix times in microseconds. */
  readonly started?: number;
  readonly completed?: number;
  /** The step's error message; '' if there is no error. */
  readonly error: string;
}
export interface VertexStatus {
  /** The progress bar's label, such as "extracting sha256:...". */
  readonly id: string;
  readonly vertex: string;
  readonly current: number;
  readonly total: number;
  readonly timestamp: number;
  readonly started?: number;
  readonly completed?: number;
}
export interface VertexLog {
  readonly vertex: string;
  readonly timestamp: number;
  /** The output stream: 1 is stdout, 2 is stderr. */
  readonly stream: number;
  readonly data: Uint8Array;
}
/** A warning about the Dockerfile. */
export interface VertexWarning {
  readonly vertex: string;
  readonly short: string;
  readonly detail: readonly string[];
  /** A link to more information about the warning; '' if there is none. */
  readonly url: string;
  readonly source?: SourceLocation;
}
export interface BuildStatus {
  readonly vertexes: readonly BuildVertex[];
  readonly statuses: readonly VertexStatus[];
  readonly logs: readonly VertexLog[];
  readonly warnings?: readonly VertexWarning[];
}

function timestamp(us: number): Uint8Array {
  const seconds = Math.floor(us / SECOND_US);
  return new ProtoWriter()
    .number(1, seconds)
    .number(2, (us - seconds * SECOND_US) * 1000)
    .finish();
}

export function readTimestamp(bytes: Uint8Array): number {
  let us = 0;
  for (const field of readProto(bytes) ?? []) {
    if (field.field === 1) us += field.number * SECOND_US;
    else if (field.field === 2) us += Math.floor(field.number / 1000);
  }
  return us;
}

export function writeBuildStatus(status: BuildStatus): Uint8Array {
  const writer = new ProtoWriter();
  for (const vertex of status.vertexes) writer.message(1, writeVertex(vertex));
  for (const item of status.statuses) writer.message(2, writeStatus(item));
  for (const log of status.logs)
    writer.message(
      3,
      new ProtoWriter()
        .text(1, log.vertex)
        .message(2, timestamp(log.timestamp))
        .number(3, log.stream)
        .bytes(4, log.data)
        .finish(),
    );
  for (const warning of status.warnings ?? []) writer.message(4, writeWarning(warning));
  return writer.finish();
}

function writeWarning({ vertex, short, detail, url, source }: VertexWarning): Uint8Array {
  const writer = new ProtoWriter().text(1, vertex).number(2, 1).text(3, short);
  for (const text of detail) writer.text(4, text);
  writer.text(5, url);
  if (!source) return writer.finish();
  writer.message(6, writeSource(source));
  return writer.message(7, writeRange(source.lines)).finish();
}

function readWarning(bytes: Uint8Array): VertexWarning {
  const fields = readProto(bytes) ?? [];
  const text = (number: number) => {
    const field = fields.find((each) => each.field === number);
    return field ? textOf(field) : '';
  };
  const part = (number: number) => fields.find((each) => each.field === number)?.bytes;
  const info = part(6);
  const range = part(7);
  return {
    vertex: text(1),
    short: text(3),
    detail: fields.filter(({ field }) => field === 4).map(textOf),
    url: text(5),
    ...(info && range ? { source: { ...readSource(info), lines: readRange(range) } } : {}),
  };
}

function writeVertex(vertex: BuildVertex): Uint8Array {
  const writer = new ProtoWriter().text(1, vertex.digest);
  for (const input of vertex.inputs) writer.text(2, input);
  writer.text(3, vertex.name).flag(4, vertex.cached);
  if (vertex.started !== undefined) writer.message(5, timestamp(vertex.started));
  if (vertex.completed !== undefined) writer.message(6, timestamp(vertex.completed));
  return writer.text(7, vertex.error).finish();
}

function writeStatus(status: VertexStatus): Uint8Array {
  const writer = new ProtoWriter()
    .text(1, status.id)
    .text(2, status.vertex)
    .number(4, status.current)
    .number(5, status.total)
    .message(6, timestamp(status.timestamp));
  if (status.started !== undefined) writer.message(7, timestamp(status.started));
  if (status.completed !== undefined) writer.message(8, timestamp(status.completed));
  return writer.finish();
}

/** Decodes a status message. Returns undefined if the bytes aren't a valid one. */
export function readBuildStatus(bytes: Uint8Array): BuildStatus | undefined {
  const fields = readProto(bytes);
  if (!fields) return undefined;
  const vertexes: BuildVertex[] = [];
  const statuses: VertexStatus[] = [];
  const logs: VertexLog[] = [];
  const warnings: VertexWarning[] = [];
  for (const field of fields) {
    if (field.field === 1) vertexes.push(readVertex(field.bytes));
    else if (field.field === 2) statuses.push(readStatus(field.bytes));
    else if (field.field === 3) logs.push(readLog(field.bytes));
    else if (field.field === 4) warnings.push(readWarning(field.bytes));
  }
  return { vertexes, statuses, logs, ...(warnings.length === 0 ? {} : { warnings }) };
}

type Open<T> = { -readonly [K in keyof T]: T[K] };

function readVertex(bytes: Uint8Array): BuildVertex {
  const inputs: string[] = [];
  const out: Open<BuildVertex> = { digest: '', inputs, name: '', cached: false, error: '' };
  for (const field of readProto(bytes) ?? []) {
    if (field.field === 1) out.digest = textOf(field);
    else if (field.field === 2) inputs.push(textOf(field));
    else if (field.field === 3) out.name = textOf(field);
    else if (field.field === 4) out.cached = field.number === 1;
    else if (field.field === 5) out.started = readTimestamp(field.bytes);
    else if (field.field === 6) out.completed = readTimestamp(field.bytes);
    else if (field.field === 7) out.error = textOf(field);
  }
  return out;
}

function readStatus(bytes: Uint8Array): VertexStatus {
  const out: Open<VertexStatus> = { id: '', vertex: '', current: 0, total: 0, timestamp: 0 };
  for (const field of readProto(bytes) ?? []) {
    if (field.field === 1) out.id = textOf(field);
    else if (field.field === 2) out.vertex = textOf(field);
    else if (field.field === 4) out.current = field.number;
    else if (field.field === 5) out.total = field.number;
    else if (field.field === 6) out.timestamp = readTimestamp(field.bytes);
    else if (field.field === 7) out.started = readTimestamp(field.bytes);
    else if (field.field === 8) out.completed = readTimestamp(field.bytes);
  }
  return out;
}

function readLog(bytes: Uint8Array): VertexLog {
  const out: Open<VertexLog> = { vertex: '', timestamp: 0, stream: 1, data: NO_BYTES };
  for (const field of readProto(bytes) ?? []) {
    if (field.field === 1) out.vertex = textOf(field);
    else if (field.field === 2) out.timestamp = readTimestamp(field.bytes);
    else if (field.field === 3) out.stream = field.number;
    else if (field.field === 4) out.data = field.bytes;
  }
  return out;
}
