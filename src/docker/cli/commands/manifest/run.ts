/** Implementation of the `docker manifest` commands (docker/cli cli/command/manifest). */
import { readJson } from '../../json.ts';
import type { ImageReference } from '../../../../api/index.ts';
import { encodeUtf8, toHex, wordTable } from '../../../../lib/base/index.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { get, post } from '../../client.ts';
import type { Environment } from '../../config-file.ts';
import { CliError, failAll, messageOf } from '../../errors.ts';
import { line, type Invocation } from '../../invocation.ts';
import { registryAuth } from '../../registry-auth.ts';
import { ManifestStore, nameOf, parseName, type ImageManifest, type Platform } from './store.ts';

interface Fetched {
  readonly message?: string;
  readonly isList: boolean;
  readonly manifests: readonly { readonly text: string; readonly platform: Platform }[];
}

const LIST_TYPE = 'application/vnd.docker.distribution.manifest.list.v2+json';
const TYPE = 'application/vnd.docker.distribution.manifest.v2+json';

function* fetchManifests(env: Environment, reference: ImageReference, isInsecure: boolean) {
  const name = nameOf(reference);
  const headers = yield* registryAuth(env, name);
  const query = isInsecure ? { insecure: 1 } : {};
  const found = yield* get<Fetched>(`/simulated/manifests/${name}`, { headers, query });
  if (found.message !== undefined) throw new CliError(found.message);
  const manifests = found.manifests.map(({ text, platform }): ImageManifest => {
    const bytes = encodeUtf8(text);
    const digest = `sha256:${toHex(sha256(bytes))}`;
    return {
      Ref: found.isList ? `${name}@${digest}` : name,
      Descriptor: { mediaType: TYPE, digest, size: bytes.length, platform: ordered(platform) },
      SchemaV2Manifest: readJson<ImageManifest['SchemaV2Manifest']>(text),
    };
  });
  return { isList: found.isList, manifests };
}

function ordered(platform: Platform): Platform {
  const { architecture, os, variant } = platform;
  const version = platform['os.version'];
  const features = platform['os.features'];
  return {
    architecture,
    os,
    ...(version ? { 'os.version': version } : {}),
    ...(features?.length ? { 'os.features': features } : {}),
    ...(variant ? { variant } : {}),
  };
}

export function* inspect({ args, flags, env }: Invocation): Sys<void> {
  const store = new ManifestStore(env);
  const reference = parseName(args.at(-1)!);
  const isVerbose = flags.bool('verbose');
  const tabbed = (value: unknown) => line(JSON.stringify(value, undefined, '\t'));
  const single = (manifest: ImageManifest) =>
    tabbed(isVerbose ? manifest : manifest.SchemaV2Manifest);
  if (args.length === 2)
    return yield* single(yield* store.get(nameOf(parseName(args[0]!)), nameOf(reference)));
  const local = yield* store.findList(nameOf(reference));
  const { isList, manifests } = local
    ? { isList: true, manifests: local }
    : yield* fetchManifests(env, reference, flags.bool('insecure'));
  if (!isList) yield* single(manifests[0]!);
  else if (isVerbose) yield* tabbed(manifests);
  else yield* line(listText(reference, manifests));
}

function listText(target: ImageReference, manifests: readonly ImageManifest[]): string {
  const entries = manifests.map(({ Ref, Descriptor }) => {
    const { domain } = parseName(Ref);
    if (domain !== target.domain)
      throw new CliError(
        'cannot use source images from a different registry than the target image: ' +
          `${domain} != ${target.domain}`,
      );
    const { mediaType, size, digest, platform } = Descriptor;
    return { mediaType, size, digest, platform };
  });
  return JSON.stringify(
    { schemaVersion: 2, mediaType: LIST_TYPE, manifests: entries },
    undefined,
    3,
  );
}

export function* create({ args, flags, env }: Invocation): Sys<void> {
  const store = new ManifestStore(env);
  const [target = '', ...names] = args;
  const list = nameOf(parseName(target));
  if ((yield* store.findList(list)) && !flags.bool('amend'))
    throw new CliError('refusing to amend an existing manifest list with no --amend flag');
  for (const name of names) {
    const reference = parseName(name);
    const image = nameOf(reference);
    let manifest = yield* store.find(list, image);
    if (!manifest) {
      const found = yield* fetchManifests(env, reference, flags.bool('insecure'));
      if (found.isList) throw new CliError(`${image} is a manifest list`);
      manifest = found.manifests[0]!;
    }
    yield* store.save(list, image, manifest);
  }
  yield* line(`Created manifest list ${list}`);
}

/** The architectures a manifest list may name, by operating system. */
const KNOWN: Readonly<Record<string, string>> = wordTable({
  darwin: '386 amd64 arm arm64',
  dragonfly: 'amd64',
  freebsd: '386 amd64 arm',
  linux: '386 amd64 arm arm64 ppc64le mips64 mips64le riscv64 s390x',
  netbsd: '386 amd64 arm',
  openbsd: '386 amd64 arm',
  plan9: '386 amd64',
  solaris: 'amd64',
  windows: '386 amd64',
});

export function* annotate({ args, flags, env }: Invocation): Sys<void> {
  const store = new ManifestStore(env);
  const [target = '', name = ''] = args;
  const list = nameOf(parseName(target));
  const image = nameOf(parseName(name));
  const manifest = yield* store.find(list, image);
  if (!manifest) throw new CliError(`manifest for image ${name} does not exist in ${target}`);
  const before = manifest.Descriptor.platform;
  const features = new Set([...(before['os.features'] ?? []), ...flags.words('os-features')]);
  const platform = ordered({
    architecture: flags.text('arch') || before.architecture,
    os: flags.text('os') || before.os,
    'os.version': flags.text('os-version') || (before['os.version'] ?? ''),
    'os.features': [...features],
    variant: flags.text('variant') || (before.variant ?? ''),
  });
  if (!(KNOWN[platform.os] ?? '').split(' ').includes(platform.architecture)) {
    const given = `${flags.text('os')}/${flags.text('arch')}`;
    throw new CliError(`manifest entry for image has unsupported os/arch combination: ${given}`);
  }
  yield* store.save(list, image, { ...manifest, Descriptor: { ...manifest.Descriptor, platform } });
}

export function* push({ name, flags, env }: Invocation): Sys<void> {
  const store = new ManifestStore(env);
  const target = parseName(name);
  const manifests = yield* store.getList(nameOf(target));
  const text = listText(target, manifests);
  const isInsecure = flags.bool('insecure');
  const headers = yield* registryAuth(env, nameOf(target));
  const put = function* (place: string, body: object): Sys<string> {
    const path = `/simulated/manifests/${place}`;
    const answer = yield* post<{ message?: string; digest: string }>(path, { headers, body });
    if (answer.message !== undefined) throw new CliError(answer.message);
    return answer.digest;
  };
  for (const { Ref, Descriptor, SchemaV2Manifest } of manifests) {
    const { path: from } = parseName(Ref);
    if (from === target.path) continue;
    const { config, layers } = SchemaV2Manifest;
    const blobs = [config, ...layers].map(({ digest }) => ({ digest, from }));
    const place = nameOf({ ...target, tag: undefined, digest: Descriptor.digest });
    const manifest = JSON.stringify(SchemaV2Manifest, undefined, 3);
    const digest = yield* put(place, { isInsecure, text: manifest, blobs });
    yield* line(`Pushed ref ${place} with digest: ${digest}`);
  }
  yield* line(yield* put(nameOf(target), { isInsecure, text, blobs: [] }));
  if (flags.bool('purge')) yield* store.remove(nameOf(target));
}

export function* remove({ args, env }: Invocation): Sys<void> {
  const store = new ManifestStore(env);
  const failures: string[] = [];
  for (const name of args)
    try {
      const list = nameOf(parseName(name));
      yield* store.getList(list);
      yield* store.remove(list);
    } catch (error) {
      failures.push(messageOf(error));
    }
  failAll(failures);
}
