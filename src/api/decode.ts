/**
 * Request body decoding: checks JSON against a declared Go type, with the errors of dockerd's
 * `httputils.ReadJSON`.
 *
 * 20.10 has two families of endpoints. The old ones (container create and update, auth) respond with 500 and
 * Go's bare error, the newer ones with 400 and `got EOF while reading request body`. Later releases read all
 * bodies the same way, except that a container's config can't be omitted.
 */
import {
  decodeFirstJson,
  isJsonFailure,
  parseMediaType,
  shapeValue,
  type Shape,
} from '../lib/go-compat/index.ts';
import { MISFIT, NOT_JSON, READS_BODIES_ALIKE, DECODES_TYPED_FIELDS } from './versions/index.ts';
import type { ApiCall, ApiError } from './http.ts';
import { shapeTypedValue } from './typed-fields.ts';

/**
 * The way an endpoint reads its request body. `container`: the body is a container config. `bare`: any other
 * endpoint that returns Go's unwrapped decoding error in Docker 20.10. `read-json`: endpoints that have
 * always used `httputils.ReadJSON`. `auth`: the one endpoint that still does its own decoding.
 */
export type BodyFamily = 'container' | 'bare' | 'read-json' | 'auth';

/**
 * Validates `Content-Type` as `httputils.CheckForJSON` does. Returns the error, or undefined if the header is
 * valid.
 */
export function checkJsonType(call: ApiCall): ApiError | undefined {
  const type = call.headers['content-type'] ?? '';
  if (type === '' && call.body.length === 0) return undefined;
  const media = parseMediaType(type);
  if ('type' in media && media.type === 'application/json') return undefined;
  const flaw = 'flaw' in media ? media.flaw : undefined;
  return { status: 400, message: call.inRelease(NOT_JSON)(type, flaw) };
}

/**
 * Decodes a JSON request body and checks it against `shape`. Returns the value (null if the client sent
 * `null`), or the error to respond with.
 */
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
  const decoded = (call.inRelease(DECODES_TYPED_FIELDS) ? shapeTypedValue : shapeValue)(
    parsed.value,
    shape,
  );
  if ('mismatch' in decoded) return refuse(call.inRelease(MISFIT)(decoded.mismatch));
  // Reject trailing content, except a stray `]` or `}`: Go's `Decoder.More` takes that as the end of the input.
  const hasMore = /^[ \t\r\n]*[^ \t\r\n\]}]/.test(text.slice(parsed.end));
  return hasMore ? { status: 400, message: 'unexpected content after JSON' } : decoded;
}
