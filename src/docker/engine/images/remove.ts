/**
 * `docker rmi` and image pruning (moby `daemon/images/image_delete.go`). As in Docker, containers that use an
 * image block its removal: a name can be removed while another remains, but removal by ID requires that no
 * container uses the image.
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
} from '../../../api/index.ts';
import { type Image } from '../../content/index.ts';
import { compareText, parseRfc3339 } from '../../../lib/go-compat/index.ts';
import type { Events } from '../events.ts';
import { shortId } from '../ids.ts';
import { blobsGone } from './descriptors.ts';
import { ManifestRemover, type ImageUser, type RemovedImage } from './remove-manifest.ts';
import { chainsOf, type ImageStore } from './store.ts';

/** A conflict that blocks deleting an image. Force overrides soft conflicts. */
interface Conflict {
  readonly hard: boolean;
  /** Whether a container uses the image. */
  readonly used: boolean;
  readonly reason: string;
}

export class ImageRemover {
  private readonly store: ImageStore;
  private readonly events: Events;
  private readonly users: readonly ImageUser[];
  /** Chain IDs of layers that are kept because the build cache holds them. */
  private readonly held: ReadonlySet<string>;
  /** Total size of the deleted layers, in bytes. */
  private freed = 0;

  constructor(
    store: ImageStore,
    events: Events,
    users: readonly ImageUser[],
    held: ReadonlySet<string>,
  ) {
    this.store = store;
    this.events = events;
    this.users = users;
    this.held = held;
  }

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

  /** Removing the last name of an image that containers use requires force. */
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
    // Removing the image's last tag in a repository also removes its `repository@digest` names. Those removals
    // emit no event.
    const repository = familiarName(reference);
    const same = this.store.namesOf(image.id).filter((name) => familiarName(name) === repository);
    if (same.every((name) => name.digest !== undefined))
      for (const name of same) {
        this.store.removeName(name);
        removed.push({ Untagged: familiarString(name) });
      }
    return undefined;
  }

  /**
   * Returns the conflict that prevents deleting an image, if any (`checkImageDeleteConflict`). Soft conflicts
   * count only without `force`. If `names` is set, an image's remaining names are a soft conflict.
   */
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

  /** Deletes the image, then its parents as long as they are unused, like moby's `imageDeleteHelper`. */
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
    // The image is already deleted, so the event has no labels.
    this.events.publish('image', 'delete', image.id, { name: image.id });
  }

  /** Removes unused images for `POST /images/prune`. `untilUs` is Unix time. */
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
      // An image that a swarm pulled by digest has no tag, so it counts as dangling and is pruned.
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

  /**
   * Removes the given names of an image. Removing its last name also deletes the blobs that nothing else
   * uses.
   */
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
    // An unnamed image is reported by its digest.
    const names = untagged.length > 0 ? untagged : [{ Untagged: image.id }];
    if (this.store.images.has(image.id)) return names;
    this.freed += blobs.reduce((sum, { size }) => sum + size, 0);
    return [...names, ...blobs.map(({ digest }) => ({ Deleted: digest }))];
  }

  /**
   * Whether pruning may remove this image directly. Intermediate images are skipped, because they are deleted
   * along with the images built on them.
   */
  private mayPrune(image: Image, danglingOnly: boolean): boolean {
    if (this.store.keepsManifests || !this.hasChildren(image)) return true;
    return !danglingOnly && this.store.namesOf(image.id).length > 0;
  }
}

/** Whether all names are in one repository, with at most one tag. */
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
