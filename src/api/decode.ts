/**
 * Request bodies: JSON against a declared Go type, with the errors of dockerd's `httputils.ReadJSON`.
 *
 * 20.10 has two families: the old calls (container create and update, auth) answer 500 with Go's bare error,
 * the newer ones 400 and `got EOF while reading request body`. Later releases read all bodies alike; only the
 * settings of a container may not be left out.
 */
import {
  decodeFirstJson,
  isJsonFailure,
  parseMediaType,
  shapeValue,
  type Shape,
} from '../lib/go-compat';
import { MISFIT, NOT_JSON, READS_BODIES_ALIKE } from './versions';
import type { ApiCall, ApiError } from './http';

/**
 * Settings of a container, other old calls, the ones that always used `httputils.ReadJSON`, or the one that
 * reads for itself to this day.
 */
export type BodyFamily = 'container' | 'bare' | 'read-json' | 'auth';

/** `Content-Type` as `httputils.CheckForJSON` wants it; undefined when it is fine. */
export function checkJsonType(call: ApiCall): ApiError | undefined {
  const type = call.headers['content-type'] ?? '';
  if (type === '' && call.body.length === 0) return undefined;
  const media = parseMediaType(type);
  if ('type' in media && media.type === 'application/json') return undefined;
  const flaw = 'flaw' in media ? media.flaw : undefined;
  return { status: 400, message: call.inRelease(NOT_JSON)(type, flaw) };
}

/** The body as a value of that shape (null where the client sent `null`), or the error to answer. */
export function decodeBody(
  call: ApiCall,
  shape: Shape,
  family: BodyFamily,
): { readonly value: unknown } | ApiError {
  const wrongType = checkJsonType(call);
  if (wrongType) return wrongType;
  if (call.inRelease(READS_BODIES_ALIKE) && family !== 'auth')
    return decodeStrictly(call, shape, family);
  const status = family === 'read-json' ? 400 : 500;
  const parsed = decodeFirstJson(call.bodyText());
  if (isJsonFailure(parsed)) {
    const eof = family === 'read-json' && parsed.failure === 'eof';
    return { status, message: eof ? 'got EOF while reading request body' : parsed.message };
  }
  const decoded = shapeValue(parsed.value, shape);
  return 'mismatch' in decoded ? { status, message: decoded.mismatch } : decoded;
}

function decodeStrictly(
  call: ApiCall,
  shape: Shape,
  family: BodyFamily,
): { readonly value: unknown } | ApiError {
  if (call.body.length === 0 && family !== 'container') return { value: null };
  const refuse = (why: string) => ({ status: 400, message: `invalid JSON: ${why}` });
  const text = call.bodyText();
  const parsed = decodeFirstJson(text);
  if (isJsonFailure(parsed))
    return refuse(parsed.failure === 'eof' ? 'got EOF while reading request body' : parsed.message);
  const decoded = shapeValue(parsed.value, shape);
  if ('mismatch' in decoded) return refuse(call.inRelease(MISFIT)(decoded.mismatch));
  // `Decoder.More` takes a bracket for the end of what it is in.
  const hasMore = /^[ \t\r\n]*[^ \t\r\n\]}]/.test(text.slice(parsed.end));
  return hasMore ? { status: 400, message: 'unexpected content after JSON' } : decoded;
}
