/** Encoding of BuildKit progress updates as Base64 protobuf, the form in which `POST /build` streams them. */
import { writeBuildStatus, type BuildStatus } from '../../../../api/index.ts';
import { toBase64 } from '../../../../lib/base/index.ts';

export type {
  ApiCall,
  ApiReceiver,
  BuildStatus,
  BuildVertex,
  VertexStatus,
} from '../../../../api/index.ts';

export function toBase64Trace(part: Partial<BuildStatus>): string {
  const { vertexes = [], statuses = [], logs = [], warnings = [] } = part;
  return toBase64(writeBuildStatus({ vertexes, statuses, logs, warnings }));
}
