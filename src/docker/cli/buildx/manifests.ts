/**
 * Image manifests in registries, and new manifests combined from them (docker/buildx `util/imagetools`). As
 * with `docker manifest`, the daemon talks to the registry on the client's behalf.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import {
  fullName,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ImageReference,
} from '../../../api/index.ts';
import { encodeUtf8, toHex } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { get, post } from '../client.ts';
import type { Environment } from '../config-file.ts';
import { CliError } from '../errors.ts';
import { readJson } from '../json.ts';
import { registryAuth } from '../registry-auth.ts';
import { BUILDS_INDEXES } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';

export interface Platform {
  readonly architecture: string;
  readonly os: string;
  readonly variant?: string;
}

export interface ManifestEntry {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly platform?: Platform;
  readonly annotations?: Readonly<Record<string, string>>;
}

export interface FoundManifest {
  /** The fully qualified image name, with its tag or digest. */
  readonly name: string;
  readonly type: string;
  readonly digest: string;
  readonly text: string;
  /** The entries of a manifest list; undefined for a single image. */
  readonly entries: readonly ManifestEntry[] | undefined;
  /** The platform of a single image; undefined for a manifest list. */
  readonly platform: Platform | undefined;
}

interface Answer {
  readonly message?: string;
  readonly manifests: readonly { readonly text: string; readonly platform: Platform }[];
  readonly list?: string;
}

const LIST_TYPE = 'application/vnd.docker.distribution.manifest.list.v2+json';

const digestOf = (text: string) => `sha256:${toHex(sha256(encodeUtf8(text)))}`;

function referenceOf(text: string): ImageReference {
  const reference = parseReference(text);
  if (isReferenceError(reference)) throw new CliError(reference.referenceError);
  return withDefaultTag(reference);
}

function nameOf(reference: ImageReference): string {
  const { tag, digest } = reference;
  const name = fullName(reference);
  return `${name}${tag === undefined ? '' : `:${tag}`}${digest === undefined ? '' : `@${digest}`}`;
}

export function* findManifest(env: Environment, text: string): Sys<FoundManifest> {
  const name = nameOf(referenceOf(text));
  const headers = yield* registryAuth(env, name);
  // buildx falls back to plain HTTP for a registry on the same host.
  const query = inRelease(BUILDS_INDEXES) ? { insecure: 'loopback' } : {};
  const answer = yield* get<Answer>(`/simulated/manifests/${name}`, { headers, query });
  if (answer.message !== undefined) throw new CliError(refusal(name, answer.message));
  const [single] = answer.manifests;
  const body = answer.list ?? single?.text ?? '';
  const { mediaType = '', manifests } = readJson<{
    readonly mediaType?: string;
    readonly manifests?: readonly ManifestEntry[];
  }>(body);
  return {
    name,
    type: mediaType,
    digest: digestOf(body),
    text: body,
    entries: answer.list === undefined ? undefined : manifests,
    platform: answer.list === undefined ? single?.platform : undefined,
  };
}

/** Formats a registry error as containerd's resolver does. */
function refusal(name: string, message: string): string {
  if (message.startsWith('no such manifest')) return `${name}: not found`;
  if (!message.includes('denied')) return message;
  const why = 'server message: insufficient_scope: authorization failed';
  return `pull access denied, repository does not exist or may require authorization: ${why}`;
}

/**
 * Combines the source manifests into a manifest list. A single source is returned unchanged unless
 * `prefersList` is set.
 */
export function combined(
  sources: readonly FoundManifest[],
  prefersList: boolean,
  isWanted: (entry: ManifestEntry) => boolean,
): Pick<FoundManifest, 'text' | 'entries'> {
  const [first] = sources;
  const all = sources.flatMap((source) => source.entries ?? [entryOf(source)]);
  const entries = all.filter(isWanted);
  const isWhole = entries.length === all.length;
  if (sources.length === 1 && isWhole && (first!.entries || !prefersList)) return first!;
  const list = { schemaVersion: 2, mediaType: LIST_TYPE, manifests: entries };
  return { text: JSON.stringify(list, null, 2), entries };
}

function entryOf({ type, digest, text, platform }: FoundManifest): ManifestEntry {
  const size = encodeUtf8(text).length;
  return { mediaType: type, size, digest, ...(platform ? { platform } : {}) };
}

export interface PushedManifest {
  readonly name: string;
  readonly digest: string;
  /** Manifests that were copied because the target repository lacked them. */
  readonly copied: readonly { readonly digest: string; readonly from: string }[];
}

export function* pushManifest(
  env: Environment,
  tag: string,
  { text, entries = [] }: Pick<FoundManifest, 'text' | 'entries'>,
  sources: readonly FoundManifest[],
): Sys<PushedManifest> {
  const target = referenceOf(tag);
  const name = nameOf(target);
  const headers = yield* registryAuth(env, name);
  const put = function* (place: string, body: object): Sys<string> {
    const path = `/simulated/manifests/${place}`;
    const answer = yield* post<{ message?: string; digest: string }>(path, { headers, body });
    if (answer.message !== undefined) throw new CliError(answer.message);
    return answer.digest;
  };
  const copied: { digest: string; from: string }[] = [];
  for (const { digest } of entries) {
    const source = sources.find(
      (each) => each.digest === digest || each.entries?.some((entry) => entry.digest === digest),
    );
    if (!source) continue;
    copied.push({ digest, from: source.name });
    const { path: from } = referenceOf(source.name);
    if (from === target.path) continue;
    const place = `${source.name.replace(/[:@][^/]*$/, '')}@${digest}`;
    const single = yield* findManifest(env, place);
    const { config, layers } = readJson<{
      readonly config: { readonly digest: string };
      readonly layers: readonly { readonly digest: string }[];
    }>(single.text);
    const blobs = [config, ...layers].map((blob) => ({ digest: blob.digest, from }));
    const own = nameOf({ ...target, tag: undefined, digest });
    yield* put(own, { isInsecure: false, text: single.text, blobs });
  }
  const digest = yield* put(name, { isInsecure: false, text, blobs: [] });
  return { name, digest, copied };
}
