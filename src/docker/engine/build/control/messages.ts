/**
 * Messages of BuildKit's control and gateway services (moby/buildkit `api/services/control/control.proto`,
 * `frontend/gateway/pb/gateway.proto`), limited to what Dockerfile builds need.
 */
import { ProtoWriter, readProto, textOf, type ProtoField } from '../../../../api/index.ts';
import { SECOND_US } from '../../../../lib/base/index.ts';

export interface SolveMessage {
  readonly ref: string;
  readonly session: string;
  /**
   * The name of the frontend to run; '' if the client requests the frontend separately, through the gateway
   * service.
   */
  readonly frontend: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly exporters: readonly ExporterMessage[];
  /** True if the client sent its own build graph instead of a Dockerfile. */
  readonly hasDefinition: boolean;
}

export interface ExporterMessage {
  readonly type: string;
  readonly attributes: ReadonlyMap<string, string>;
}

function fieldsOf(data: Uint8Array): readonly ProtoField[] {
  return readProto(data) ?? [];
}

/** One entry of a `map<string, string>`. */
function readEntry(data: Uint8Array, into: Map<string, string>): void {
  let key = '';
  let value = '';
  for (const field of fieldsOf(data)) {
    if (field.field === 1) key = textOf(field);
    else if (field.field === 2) value = textOf(field);
  }
  into.set(key, value);
}

/** Decodes a `moby.buildkit.v1.SolveRequest`. */
export function readSolve(data: Uint8Array): SolveMessage {
  let ref = '';
  let session = '';
  let frontend = '';
  let oldType = '';
  let hasDefinition = false;
  const attributes = new Map<string, string>();
  const oldAttributes = new Map<string, string>();
  const exporters: ExporterMessage[] = [];
  for (const field of fieldsOf(data)) {
    if (field.field === 1) ref = textOf(field);
    else if (field.field === 2) hasDefinition = field.bytes.length > 0;
    else if (field.field === 3) oldType = textOf(field);
    else if (field.field === 4) readEntry(field.bytes, oldAttributes);
    else if (field.field === 5) session = textOf(field);
    else if (field.field === 6) frontend = textOf(field);
    else if (field.field === 7) readEntry(field.bytes, attributes);
    else if (field.field === 13) exporters.push(readExporter(field.bytes));
  }
  // Current clients fill in both the old and the new exporter fields.
  if (exporters.length === 0 && oldType !== '')
    exporters.push({ type: oldType, attributes: oldAttributes });
  return { ref, session, frontend, attributes, exporters, hasDefinition };
}

function readExporter(data: Uint8Array): ExporterMessage {
  let type = '';
  const attributes = new Map<string, string>();
  for (const field of fieldsOf(data)) {
    if (field.field === 1) type = textOf(field);
    else if (field.field === 2) readEntry(field.bytes, attributes);
  }
  return { type, attributes };
}

/** Decodes a `moby.buildkit.v1.frontend.SolveRequest`. */
export function readGatewaySolve(
  data: Uint8Array,
): Pick<SolveMessage, 'frontend' | 'attributes' | 'hasDefinition'> {
  let frontend = '';
  let hasDefinition = false;
  const attributes = new Map<string, string>();
  for (const field of fieldsOf(data)) {
    if (field.field === 1) hasDefinition = field.bytes.length > 0;
    else if (field.field === 2) frontend = textOf(field);
    else if (field.field === 3) readEntry(field.bytes, attributes);
  }
  return { frontend, attributes, hasDefinition };
}

/** Reads the client's error from a `ReturnRequest`; undefined if the client succeeded. */
export function readReturnedError(data: Uint8Array): string | undefined {
  const error = fieldsOf(data).find(({ field }) => field === 2);
  if (!error) return undefined;
  const message = fieldsOf(error.bytes).find(({ field }) => field === 2);
  return message ? textOf(message) : '';
}

/** Reads the ref from a `StatusRequest`. */
export function readRef(data: Uint8Array): string {
  const field = fieldsOf(data).find((each) => each.field === 1);
  return field ? textOf(field) : '';
}

/** Unix microseconds as `google.protobuf.Timestamp`. */
export function timestamp(us: number): Uint8Array {
  const seconds = Math.floor(us / SECOND_US);
  const nanoseconds = Math.round(us - seconds * SECOND_US) * 1000;
  return new ProtoWriter().number(1, seconds).number(2, nanoseconds).finish();
}

export function writeEntry(key: string, value: string): Uint8Array {
  return new ProtoWriter().text(1, key).text(2, value).finish();
}

export function writeSolved(answer: ReadonlyMap<string, string>): Uint8Array {
  const writer = new ProtoWriter();
  for (const [key, value] of answer) writer.message(1, writeEntry(key, value));
  return writer.finish();
}

/**
 * Encodes the response to the gateway service's `Solve` call. It holds the ID of a build result, or the
 * answer to a subrequest (a query about the Dockerfile).
 */
export function writeGatewayResult(id: string, answer?: ReadonlyMap<string, string>): Uint8Array {
  const result = new ProtoWriter();
  if (id !== '') result.text(1, id);
  for (const [key, value] of answer ?? []) result.message(10, writeEntry(key, value));
  return new ProtoWriter().message(3, result.finish()).finish();
}

/** Encodes the version as BuildKit's `BuildkitVersion` message. */
export function writeVersion(version: string, revision: string): Uint8Array {
  const name = 'github.com/moby/buildkit';
  return new ProtoWriter().text(1, name).text(2, version).text(3, revision).finish();
}

/** Encodes the gateway's capabilities as BuildKit's `PongResponse` message. */
export function writePong(gateway: readonly string[], builder: readonly string[]): Uint8Array {
  const writer = new ProtoWriter();
  const enabled = (id: string) => new ProtoWriter().text(1, id).flag(2, true).finish();
  for (const id of gateway) writer.message(1, enabled(id));
  for (const id of builder) writer.message(2, enabled(id));
  return writer.finish();
}
