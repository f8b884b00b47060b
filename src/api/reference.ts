/**
 * Image references (docker/distribution `reference`): parsing with the default domain and `library/`, the familiar
 * short form, and the exact errors.
 */
import { OLDEST, REFERENCES, type ByRelease } from './versions/index.ts';

export interface ImageReference {
  /** The registry host, such as `docker.io` or `localhost:5000`. */
  readonly domain: string;
  /** The repository path, such as `library/nginx`. */
  readonly path: string;
  readonly tag: string | undefined;
  /** The digest after the `@`, such as `sha256:...`. */
  readonly digest: string | undefined;
}
export interface ReferenceError {
  readonly referenceError: string;
}

export const DEFAULT_DOMAIN = 'docker.io';
const LEGACY_DOMAIN = 'index.docker.io';
const NAME_LENGTH_MAX = 255;

// Docker's pattern has `[-]*` where this one has `-+`. Both match the same names, but `[-]*` causes
// catastrophic backtracking in JavaScript.
const COMPONENT = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const DOMAIN_COMPONENT = '(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])';
const DOMAIN = `${DOMAIN_COMPONENT}(?:\\.${DOMAIN_COMPONENT})*(?::[0-9]+)?`;
const NAME = `(?:${DOMAIN}/)?${COMPONENT}(?:/${COMPONENT})*`;
const TAG = '[\\w][\\w.-]{0,127}';
const DIGEST = '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}';
const REFERENCE_PATTERN = new RegExp(`^(${NAME})(?::(${TAG}))?(?:@(${DIGEST}))?$`);
const TAG_PATTERN = new RegExp(`^${TAG}$`);
const IDENTIFIER_PATTERN = /^[a-f0-9]{64}$/;
const DIGEST_PATTERN = /^sha256:[a-f0-9]{64}$/;

/**
 * The Docker client or engine on whose behalf a reference is parsed. Its release determines the error
 * messages and some parsing rules.
 */
export interface ReferenceReader {
  inRelease<T>(difference: ByRelease<T>): T;
}
const OLD_READER: ReferenceReader = { inRelease: (difference) => difference[OLDEST] };

const LOWERCASE_ERROR = 'invalid reference format: repository name must be lowercase';

export function isReferenceError(value: object): value is ReferenceError {
  return 'referenceError' in value;
}

/** Parses an image reference and fills in the defaults, like docker/distribution's `ParseNormalizedNamed`. */
export function parseReference(
  text: string,
  reader: ReferenceReader = OLD_READER,
): ImageReference | ReferenceError {
  const rules = reader.inRelease(REFERENCES);
  if (IDENTIFIER_PATTERN.test(text)) {
    const reason = 'cannot specify 64-byte hexadecimal strings';
    return { referenceError: `invalid repository name (${text}), ${reason}` };
  }
  const { domain, rest } = splitDomain(text, rules.capitalsAreDomain);
  const remote = rest.includes(':') ? rest.slice(0, rest.indexOf(':')) : rest;
  if (remote.toLowerCase() !== remote) {
    const named = rules.includesName ? `repository name (${remote}) must` : 'repository name must';
    return { referenceError: LOWERCASE_ERROR.replace('repository name must', () => named) };
  }
  const whole = `${domain}/${rest}`;
  const match = REFERENCE_PATTERN.exec(whole);
  if (!match) {
    const folded = REFERENCE_PATTERN.test(whole.toLowerCase());
    return { referenceError: folded ? LOWERCASE_ERROR : 'invalid reference format' };
  }
  const path = match[1]!.slice(domain.length + 1);
  if ((rules.limitsPath ? path : match[1]!).length > NAME_LENGTH_MAX) {
    const text2 = `repository name must not be more than ${NAME_LENGTH_MAX} characters`;
    return { referenceError: text2 };
  }
  if (match[3] !== undefined && !DIGEST_PATTERN.test(match[3]))
    return { referenceError: digestError(match[3]) };
  return { domain, path, tag: match[2], digest: match[3] };
}

function digestError(digest: string): string {
  return digest.startsWith('sha256:')
    ? 'invalid checksum digest length'
    : 'unsupported digest algorithm';
}

function splitDomain(text: string, capitalsAreDomain: boolean): { domain: string; rest: string } {
  const slash = text.indexOf('/');
  const first = slash < 0 ? '' : text.slice(0, slash);
  let domain = DEFAULT_DOMAIN;
  let rest = text;
  const isCapital = capitalsAreDomain && first.toLowerCase() !== first;
  if (first !== '' && (/[.:]/.test(first) || first === 'localhost' || isCapital)) {
    domain = first === LEGACY_DOMAIN ? DEFAULT_DOMAIN : first;
    rest = text.slice(slash + 1);
  }
  if (domain === DEFAULT_DOMAIN && !rest.includes('/')) rest = `library/${rest}`;
  return { domain, rest };
}

/** The name including its domain, such as `docker.io/library/nginx`. */
export function fullName(reference: ImageReference): string {
  return `${reference.domain}/${reference.path}`;
}

/** Shortens `docker.io/library/nginx:1` to `nginx:1`. The text needn't be valid, and keeps its tag and digest. */
export function familiarImage(text: string): string {
  return text.replace(/^((index\.)?docker\.io\/)?(library\/(?!.*\/))?/, '');
}

/** `nginx:1` for `nginx:1@sha256:...`, the form in which Swarm pins a service's image. */
export const withoutDigest = (text = ''): string => text.replace(/@.*/, '');

/** An image's name as people say it: `nginx` for `docker.io/library/nginx:latest@sha256:...`. Other tags stay. */
export function plainImage(text: string): string {
  return familiarImage(text).replace(/(:latest)?(@sha256:\w+)?$/, '');
}

/** `nginx:latest` for `nginx`. The text needn't be valid. */
export const taggedImage = (text: string): string =>
  /:[^/]*$/.test(text) ? text : `${text}:latest`;

/** The host of an image's registry, or undefined for Docker Hub. */
export function registryHost(text: string): string | undefined {
  const { domain } = splitDomain(text, false);
  return domain === DEFAULT_DOMAIN ? undefined : domain;
}

/** Returns the short name, such as `nginx`, without the default domain and `library/`. */
export function familiarName(reference: ImageReference): string {
  return familiarImage(fullName(reference));
}

/** The short name with its tag or digest, such as `nginx:1.12` or `nginx@sha256:...`. */
export function familiarString(reference: ImageReference): string {
  let text = familiarName(reference);
  if (reference.tag !== undefined) text += `:${reference.tag}`;
  if (reference.digest !== undefined) text += `@${reference.digest}`;
  return text;
}

/** Adds `latest` if there is neither a tag nor a digest, like docker/distribution's `TagNameOnly`. */
export function withDefaultTag(reference: ImageReference): ImageReference {
  if (reference.tag !== undefined || reference.digest !== undefined) return reference;
  return { ...reference, tag: 'latest' };
}

export function isTag(text: string): boolean {
  return TAG_PATTERN.test(text);
}

export function isDigest(text: string): boolean {
  return DIGEST_PATTERN.test(text);
}

/** Whether the text is a bare image ID, with or without its algorithm prefix. */
export function isFullId(text: string): boolean {
  return IDENTIFIER_PATTERN.test(text) || DIGEST_PATTERN.test(text);
}

/** Whether a name is a valid Docker ID: 4 to 30 characters, each a-z or 0-9. */
export const isDockerId = (name: string): boolean => /^[a-z0-9]{4,30}$/.test(name);
