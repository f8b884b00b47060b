/**
 * `docker rmi` and the prune of images (moby `daemon/images/image_delete.go`). Containers that use an
 * image stand in the way as they do there: a name may go while another remains, an id only without
 * containers.
 */
import {
  familiarName,
  familiarString,
  filterLabels,
  filterValues,
  hasFilter,
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ApiError,
  type Filters,
  type ImageReference,
} from '../../../api';
import { type Image } from '../../content';
import { compareText, parseRfc3339 } from '../../../lib/go-compat';
import type { Events } from '../events';
import { shortId } from '../ids';
import { blobsGone } from './descriptors';
import { ManifestRemover, type ImageUser, type RemovedImage } from './remove-manifest';
import { chainsOf, type ImageStore } from './store';

/** What stands in the way of an image's end. Soft ones give way to force. */
interface Conflict {
  readonly hard: boolean;
  /** A container uses it. */
  readonly used: boolean;
  readonly reason: string;
}

export class ImageRemover {
  /** Bytes of layers that are gone. */
  private freed = 0;

  constructor(
    private readonly store: ImageStore,
    private readonly events: Events,
    private readonly users: readonly ImageUser[],
    /** Chain ids of layers that stay for somebody else. */
    private readonly held: ReadonlySet<string>,
  ) {}

  remove(text: string, force: boolean, prune: boolean): RemovedImage[] | ApiError {
    const image = this.store.find(text);
    if (isApiError(image)) return image;
    const removed: RemovedImage[] = [];
    const byId = image.id.startsWith(text) || image.id.slice('sha256:'.length).startsWith(text);
    if (!byId) {
      const refused = this.removeReference(image, text, force, removed);
      if (refused) return refused;
      if (this.store.namesOf(image.id).length > 0) return removed;
    } else if (isSingleReference(this.store.namesOf(image.id))) {
      const conflict = this.conflictOf(image, force, false);
      if (conflict) return refusalOf(image, conflict);
      this.untagAll(image, removed);
    }
    return this.deleteImage(image, { force, prune, quiet: !byId }, removed) ?? removed;
  }

  /** Only a forced removal takes the last name of an image that containers use. */
  private removeReference(
    image: Image,
    text: string,
    force: boolean,
    removed: RemovedImage[],
  ): ApiError | undefined {
    const parsed = parseReference(text, this.store);
    if (isReferenceError(parsed)) return { status: 500, message: parsed.referenceError };
    const user = this.users.find(({ imageId }) => imageId === image.id);
    if (!force && user && isSingleReference(this.store.namesOf(image.id))) {
      const subject = `unable to remove repository reference ${JSON.stringify(text)} (must force)`;
      const reason = `container ${shortId(user.id)} is using its referenced image ${shortId(image.id)}`;
      return { status: 409, message: `conflict: ${subject} - ${reason}` };
    }
    const reference = withDefaultTag(parsed);
    removed.push(this.untag(image, reference));
    if (reference.digest !== undefined) return undefined;
    // The digests of a repository go with its last tag there, and no event says so.
    const repository = familiarName(reference);
    const same = this.store.namesOf(image.id).filter((name) => familiarName(name) === repository);
    if (same.every((name) => name.digest !== undefined))
      for (const name of same) {
        this.store.removeName(name);
        removed.push({ Untagged: familiarString(name) });
      }
    return undefined;
  }

  /** `checkImageDeleteConflict`: without `force` soft ones count, names among them with `names`. */
  private conflictOf(image: Image, force: boolean, names = true): Conflict | undefined {
    const mine = this.users.filter(({ imageId }) => imageId === image.id);
    const running = mine.find((user) => user.running);
    const by = (kind: string, user: ImageUser) =>
      `image is being used by ${kind} container ${shortId(user.id)}`;
    if (this.hasChildren(image))
      return { hard: true, used: false, reason: 'image has dependent child images' };
    if (running) return { hard: true, used: true, reason: by('running', running) };
    if (force) return undefined;
    if (names && this.store.namesOf(image.id).length > 0)
      return { hard: false, used: false, reason: 'image is referenced in multiple repositories' };
    return mine[0] && { hard: false, used: true, reason: by('stopped', mine[0]) };
  }

  private hasChildren({ id }: Image): boolean {
    for (const other of this.store.images.values()) if (other.parent === id) return true;
    return false;
  }

  private untag(image: Image, name: ImageReference): RemovedImage {
    this.store.removeName(name);
    const attributes = { ...image.config.Labels, name: image.id };
    this.events.publish('image', 'untag', image.id, attributes);
    return { Untagged: familiarString(name) };
  }

  private untagAll(image: Image, removed: RemovedImage[]): void {
    for (const name of this.store.namesOf(image.id)) removed.push(this.untag(image, name));
  }

  /** `imageDeleteHelper`: the image, then its parents as long as nobody needs them. */
  private deleteImage(
    image: Image,
    how: { readonly force: boolean; readonly prune: boolean; readonly quiet: boolean },
    removed: RemovedImage[],
  ): ApiError | undefined {
    let { force, quiet } = how;
    for (let next: Image | undefined = image; next; force = false, quiet = true) {
      const conflict = this.conflictOf(next, force);
      if (conflict) {
        const isDangling = this.store.namesOf(next.id).length === 0 && !this.hasChildren(next);
        if (quiet && (!isDangling || conflict.used)) return undefined;
        return refusalOf(next, conflict);
      }
      this.deleteOne(next, removed);
      next = how.prune ? this.store.images.get(next.parent) : undefined;
    }
    return undefined;
  }

  private deleteOne(image: Image, removed: RemovedImage[]): void {
    this.untagAll(image, removed);
    const chains = chainsOf(image);
    this.store.remove(image.id);
    const left = this.store.chainIds();
    removed.push({ Deleted: image.id });
    for (const [i, chain] of [...chains.entries()].reverse()) {
      if (left.has(chain) || this.held.has(chain)) continue;
      removed.push({ Deleted: chain });
      this.freed += image.layers[i]?.size ?? 0;
    }
    // It is gone, and its labels with it.
    this.events.publish('image', 'delete', image.id, { name: image.id });
  }

  /** `POST /images/prune`. `untilUs` is Unix time. */
  prune(
    filters: Filters,
    untilUs: number | undefined,
  ): { readonly removed: RemovedImage[]; readonly bytes: number } {
    const danglingOnly = !filterValues(filters, 'dangling').some((value) =>
      ['0', 'false'].includes(value),
    );
    const removed: RemovedImage[] = [];
    const newest = [...this.store.images.values()]
      .reverse()
      .sort((a, b) => compareText(b.created, a.created));
    for (const image of newest.filter((one) => this.mayPrune(one, danglingOnly))) {
      if (untilUs !== undefined && (parseRfc3339(image.created) ?? 0) > untilUs) continue;
      if (hasFilter(filters, 'label') && !filterLabels(filters, 'label', image.config.Labels))
        continue;
      if (hasFilter(filters, 'label!') && filterLabels(filters, 'label!', image.config.Labels))
        continue;
      const names = this.store.namesOf(image.id);
      // What a swarm pulled by digest has no tag, and goes.
      if (danglingOnly && names.some(({ tag }) => tag !== undefined)) continue;
      const texts = names.length === 0 ? [image.id.slice(7)] : names.map(familiarString);
      if (this.store.keepsManifests) removed.push(...this.pruneManifest(image, texts));
      else
        for (const text of texts) {
          const result = this.remove(text, false, true);
          if (!isApiError(result)) removed.push(...result);
        }
    }
    return { removed, bytes: this.freed };
  }

  /** Names go, and with the last one the blobs that nobody else needs. */
  private pruneManifest(image: Image, texts: readonly string[]): RemovedImage[] {
    const isHeld = chainsOf(image).some((chain) => this.held.has(chain));
    const blobs = blobsGone(this.store, image, isHeld);
    const remover = new ManifestRemover(this.store, this.events, this.users);
    const removed = texts.flatMap((text) => {
      const result = remover.remove(text, false);
      return isApiError(result) ? [] : result;
    });
    if (removed.length === 0) return [];
    const untagged = removed.filter(({ Untagged }) => Untagged !== undefined);
    // One without a name is called by its digest.
    const names = untagged.length > 0 ? untagged : [{ Untagged: image.id }];
    if (this.store.images.has(image.id)) return names;
    this.freed += blobs.reduce((sum, { size }) => sum + size, 0);
    return [...names, ...blobs.map(({ digest }) => ({ Deleted: digest }))];
  }

  /** Intermediate images go with those that were built on them. */
  private mayPrune(image: Image, danglingOnly: boolean): boolean {
    if (this.store.keepsManifests || !this.hasChildren(image)) return true;
    return !danglingOnly && this.store.namesOf(image.id).length > 0;
  }
}

/** All names in one repository, with at most one tag. */
function isSingleReference(names: readonly ImageReference[]): boolean {
  if (names.length <= 1) return names.length === 1;
  if (names.filter(({ digest }) => digest === undefined).length > 1) return false;
  return new Set(names.map(familiarName)).size === 1;
}

function refusalOf({ id }: Image, { hard, reason }: Conflict): ApiError {
  const hint = hard ? 'cannot be forced' : 'must be forced';
  return {
    status: 409,
    message: `conflict: unable to delete ${shortId(id)} (${hint}) - ${reason}`,
  };
}
