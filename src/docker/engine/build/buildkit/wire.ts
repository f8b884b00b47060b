/** Encoding of BuildKit progress updates as Base64 protobuf, the form in which `POST /build` streams them. */
import { writeBuildStatus, type BuildStatus } from '../../../../api';
import { toBase64 } from '../../../../lib/base';

export type { ApiCall, ApiReceiver, BuildStatus, BuildVertex, VertexStatus } from '../../../../api';

export function toBase64Trace(part: Partial<BuildStatus>): string {
  const { vertexes = [], statuses = [], logs = [], warnings = [] } = part;
  return toBase64(writeBuildStatus({ vertexes, statuses, logs, warnings }));
}
