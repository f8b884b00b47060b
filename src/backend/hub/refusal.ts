/** A registry's error responses (distribution registry/api/errcode), from which engines build their messages. */
import type { PullFailure } from '../../api/index.ts';

export const CHALLENGE = 'Bearer realm="https://auth.docker.io/token",service="registry.docker.io"';
const LIMIT =
  'You have reached your pull rate limit. You may increase the limit by authenticating and ' +
  'upgrading: https://www.docker.com/increase-rate-limit';

/** The cause of a failed pull from upstream. An engine's error message often hides it. */
export type Reason = Exclude<PullFailure, 'no-platform' | 'login-limit'>;

const REASONS: Readonly<Record<number, Reason>> = {
  401: 'no-access',
  404: 'no-tag',
  429: 'rate-limit',
  507: 'too-large',
};

export class RegistryRefusal extends Error {
  readonly status: number;
  readonly code: string;
  /** Always send a detail, because an engine treats an error without one as a different kind of error. */
  readonly detail: unknown;
  readonly headers: Readonly<Record<string, string>>;
  reason: Reason;

  constructor(
    status: number,
    code: string,
    message: string,
    detail: unknown = {},
    headers: Readonly<Record<string, string>> = {},
  ) {
    super(message);
    this.status = status;
    this.code = code;
    this.detail = detail;
    this.headers = headers;
    this.reason = REASONS[status] ?? 'unreachable';
  }
}

/**
 * A refusal that Docker Hub would never send. Its message goes into the status line too, because that is all
 * that an engine prints of a server error, or of the answer to a HEAD request.
 */
export class OwnRefusal extends RegistryRefusal {
  get statusText(): string {
    return this.message.replace(/[^ -~]/g, ' ').slice(0, 300);
  }
}

export const unknownBlob = () =>
  new RegistryRefusal(404, 'BLOB_UNKNOWN', 'blob unknown to registry');
export const unknownManifest = (what: string) =>
  new RegistryRefusal(404, 'MANIFEST_UNKNOWN', 'manifest unknown', { Tag: what });
export const rateLimited = () => new RegistryRefusal(429, 'TOOMANYREQUESTS', LIMIT);
/** Docker Hub's answer for a repository that is private or doesn't exist. */
export const noAccess = () => {
  const headers = { 'WWW-Authenticate': `${CHALLENGE},error="insufficient_scope"` };
  return new RegistryRefusal(401, 'UNAUTHORIZED', 'authentication required', {}, headers);
};

/** Whether a registry said that it has no such thing, as opposed to failing. */
export const isAbsence = (error: unknown): boolean =>
  error instanceof RegistryRefusal && (error.status === 401 || error.status === 404);
