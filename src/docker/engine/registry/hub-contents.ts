/**
 * User content on the simulated Hub: accounts and the images in their repositories. The simulator broadcasts
 * every change to all nodes, so each node has a full copy.
 *
 * Known differences: the first login with an unused name creates an account; all repositories are public.
 */
import { deepFreeze } from '../../../lib/base/index.ts';
import {
  familiarName,
  familiarString,
  withDefaultTag,
  type ImageReference,
} from '../../../api/index.ts';
import { sha256Hex, type Image, type Manifest, type LayerNode } from '../../content/index.ts';
import type { HubRefusal } from '../../hub/index.ts';
import type { Credentials } from './credentials.ts';
import { textIn } from '../containerd/content.ts'; // deferred

export type HubRecord =
  | { readonly kind: 'account'; readonly name: string; readonly secret: string }
  /** An image that a pull built from source code. Its name is the familiar one, with a tag. */
  | { readonly kind: 'built'; readonly name: string; readonly manifest: Manifest }
  | {
      readonly kind: 'image';
      /** The repository, such as `alice/app`. */
      readonly path: string;
      /** The image's tag; undefined if the image is referenced only by digest. */
      readonly tag: string | undefined;
      readonly manifest: Manifest;
    };

interface Repository {
  readonly tags: Map<string, Manifest>;
  readonly digests: Map<string, Manifest>;
}

export class HubContents {
  private readonly accounts = new Map<string, string>();
  private readonly repositories = new Map<string, Repository>();
  private built: readonly { readonly name: string; readonly manifest: Manifest }[] = [];

  /**
   * Applies a change to the simulated Hub (a new account or a pushed image), made by this node or another
   * one.
   */
  take(value: unknown): void {
    const record = value as HubRecord;
    if (record.kind === 'account') {
      if (!this.accounts.has(record.name)) this.accounts.set(record.name, record.secret);
      return;
    }
    const manifest = frozen(record.manifest);
    if (record.kind === 'built') {
      this.built = [...this.built, { name: record.name, manifest }];
      return;
    }
    const { path, tag } = record;
    const repository = this.repositories.get(path) ?? { tags: new Map(), digests: new Map() };
    if (tag !== undefined) repository.tags.set(tag, manifest);
    repository.digests.set(manifest.digest, manifest);
    this.repositories.set(path, repository);
  }

  /** Finds the manifest for a reference; undefined if nothing was pushed to its repository. */
  find(reference: ImageReference): Manifest | HubRefusal | undefined {
    const repository = this.repositories.get(reference.path);
    if (!repository) return undefined;
    const { digest, tag = 'latest' } = reference;
    const found = digest === undefined ? repository.tags.get(tag) : repository.digests.get(digest);
    return found ?? 'manifest-unknown';
  }

  findBuilt(reference: ImageReference): Manifest | undefined {
    return this.built.findLast(({ name, manifest }) =>
      reference.digest === undefined
        ? name === familiarString(withDefaultTag(reference))
        : manifest.digest === reference.digest && name.startsWith(`${familiarName(reference)}:`),
    )?.manifest;
  }

  tagsOf({ path }: ImageReference): readonly string[] {
    return [...(this.repositories.get(path)?.tags.keys() ?? [])];
  }

  /** Repositories in creation order. */
  paths(): readonly string[] {
    return [...this.repositories.keys()];
  }

  /** True if a manifest in the repository references the blob. */
  hasBlob(path: string, digest: string): boolean {
    for (const { image, index } of this.repositories.get(path)?.digests.values() ?? [])
      if (
        image.id === digest ||
        (index && textIn(index, digest)) ||
        image.layers.some((layer) => layer.blobDigest === digest)
      )
        return true;
    return false;
  }

  account({ username, password }: Credentials): 'known' | 'wrong' | 'unknown' {
    const secret = this.accounts.get(username);
    if (secret === undefined) return 'unknown';
    return secret === secretOf({ username, password }) ? 'known' : 'wrong';
  }
}

export function secretOf({ username, password }: Credentials): string {
  return sha256Hex(`${username}:${password}`);
}

/**
 * Deep-freezes a manifest received from another node, so that clones of this node can share it instead of
 * copying it.
 */
function frozen(manifest: Manifest): Manifest {
  const { image } = manifest;
  for (const { layers } of [image, ...(manifest.index?.images ?? [])])
    for (const { tree } of layers) freezeTree(tree);
  return deepFreeze({ ...manifest, image: deepFreeze<Image>(image) });
}

function freezeTree(top: LayerNode): void {
  const pending = [top];
  for (let node = pending.pop(); node; node = pending.pop()) {
    if (Object.isFrozen(node)) continue;
    Object.freeze(node);
    if (node.children) pending.push(...Object.freeze(node.children).values());
  }
}
