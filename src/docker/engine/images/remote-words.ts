/** Registry errors as worded by containerd's resolver, which BuildKit and the containerd image store use. */
import {
  withDefaultTag,
  familiarString,
  type ApiError,
  type ImageReference,
} from '../../../api/index.ts';

const NO_ACCESS =
  'access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';
export const NO_PUSH = `push ${NO_ACCESS}`;

/**
 * Rewords a registry error as containerd's resolver would report it, which differs from the daemon's own
 * wording.
 */
export function remoteWords(
  reference: ImageReference,
  error: ApiError,
  isInsecure = isLocal(reference),
): string {
  const { domain, path } = reference;
  const tagged = withDefaultTag(reference);
  const name = tagged.digest ?? tagged.tag ?? 'latest';
  if (error.message.includes('manifest unknown')) return `${domain}/${path}:${name}: not found`;
  if (error.message.startsWith('pull access denied')) return `pull ${NO_ACCESS}`;
  const dial = /: (dial tcp .*|net\/http: .*)$/.exec(error.message)?.[1];
  if (dial === undefined) return error.message;
  const url = `${isInsecure ? 'http' : 'https'}://${hostOf(domain)}/v2/${path}/manifests/${name}`;
  return `failed to do request: Head ${JSON.stringify(url)}: ${dial}`;
}

function isLocal({ domain }: ImageReference): boolean {
  return /^(127\.|192\.168\.0\.|localhost(:|$))/.test(domain);
}

function hostOf(domain: string): string {
  return domain === 'docker.io' ? 'registry-1.docker.io' : domain;
}

/** The error for a failed pull into the containerd image store. */
export function unresolved(reference: ImageReference, error: ApiError, reason?: string): ApiError {
  const denied = /^(pull access denied for .* may require 'docker login'): /.exec(error.message);
  if (denied) return { ...error, message: denied[1]! };
  const { domain, path, tag = 'latest', digest } = reference;
  const name = `${domain}/${path}${digest === undefined ? `:${tag}` : `@${digest}`}`;
  // The daemon's own image resolver falls back from HTTPS to HTTP only if the registry responds in plain
  // HTTP.
  const words = reason ?? remoteWords(reference, error, false);
  const message = `failed to resolve reference "${name}": ${words}`;
  return { ...error, message };
}

export function noPlatform(reference: ImageReference, platform: string): ApiError {
  return {
    status: 404,
    message: `no matching manifest for ${platform} in the manifest list entries`,
    evidence: { kind: 'pull-failed', why: 'no-platform', image: familiarString(reference) },
  };
}

/** The errors that containerd words alike for pulls and pushes. `path` is that of the first request. */
export function transferWords(
  action: 'pull' | 'push',
  { domain }: ImageReference,
  path: string,
  message: string,
): string {
  const url = `https://${hostOf(domain)}/v2/${path}`;
  if (message.endsWith('no basic auth credentials'))
    return `${action} access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials`;
  const reason = /^Get "[^"]*\/v2\/": (.*)$/s.exec(message)?.[1];
  return reason === undefined ? message : `failed to do request: Head "${url}": ${reason}`;
}

/** The error for a failed pull since Docker 29 (moby `daemon/containerd/registry_errors.go`). */
export function contentPullError(reference: ImageReference, error: ApiError): ApiError {
  const { message, status } = error;
  if (status === 400) return error;
  if (message.startsWith('no matching manifest'))
    return { ...error, message: `${message}: no match for platform in manifest: not found` };
  if (message.startsWith('toomanyrequests'))
    return {
      ...error,
      status: 429,
      message: message.replace('toomanyrequests', 'error from registry'),
    };
  const path = `${reference.path}/manifests/${reference.digest ?? reference.tag ?? 'latest'}`;
  const words = transferWords('pull', reference, path, message);
  return unresolved(reference, error, words === message ? undefined : words);
}
