/**
 * `docker rmi` for the containerd image store (moby `daemon/containerd/image_delete.go`). Removing one of
 * several names only untags the image; removing the last name deletes it. A container that uses the image can
 * block either operation.
 */
import {
  familiarName,
  familiarString,
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ApiError,
  type ImageReference,
} from '../../../api/index.ts';
import type { Image } from '../../content/index.ts';
import type { Events } from '../events.ts';
import { shortId } from '../ids.ts';
import type { ImageStore } from './store.ts';

export interface RemovedImage {
  readonly Untagged?: string;
  readonly Deleted?: string;
}

/** A container that uses an image. */
export interface ImageUser {
  readonly id: string;
  readonly imageId: string;
  readonly running: boolean;
}

/**
 * The conflicts to check before deleting an image: that it still has names, or that a stopped container uses
 * it. `--force` turns both checks off.
 */
interface Care {
  readonly names: boolean;
  readonly stopped: boolean;
}

export class ManifestRemover {
  private readonly store: ImageStore;
  private readonly events: Events;
  private readonly users: readonly ImageUser[];

  constructor(store: ImageStore, events: Events, users: readonly ImageUser[]) {
    this.store = store;
    this.events = events;
    this.users = users;
  }

  remove(text: string, force: boolean, prune = false): RemovedImage[] | ApiError {
    const { store } = this;
    const image = store.find(text);
    if (isApiError(image)) return image;
    const removed = this.removeImage(image, text, force);
    if (isApiError(removed) || !prune || !store.keepsContent || store.images.has(image.id))
      return removed;
    for (
      let parent = store.images.get(image.parent);
      parent;
      parent = store.images.get(parent.parent)
    ) {
      if (store.namesOf(parent.id).length > 0) break;
      const more = this.deleteAll(parent, { names: true, stopped: true });
      if (isApiError(more)) break;
      removed.push(...more);
    }
    return removed;
  }

  /** The names that go with `name`. A repository's digest names go with its last tag. */
  private sameNames(name: ImageReference, all: readonly ImageReference[]): ImageReference[] {
    const own = all.filter((other) => familiarName(other) === familiarName(name));
    const isLastTag = own.every(({ tag }) => tag === undefined || tag === name.tag);
    return own.filter(
      ({ tag }) =>
        name.digest !== undefined || tag === name.tag || (isLastTag && this.store.keepsContent),
    );
  }

  private removeImage(image: Image, text: string, force: boolean): RemovedImage[] | ApiError {
    const all = this.store.namesOf(image.id);
    const hex = image.id.slice('sha256:'.length);
    if (image.id.startsWith(text) || hex.startsWith(text)) {
      const isOneName =
        this.store.keepsContent && all[0] && this.sameNames(all[0], all).length === all.length;
      return this.deleteAll(image, { names: !force && !isOneName, stopped: !force });
    }
    const parsed = parseReference(text, this.store);
    if (isReferenceError(parsed)) return { status: 500, message: parsed.referenceError };
    const name = withDefaultTag(parsed);
    const same = this.sameNames(name, all);
    if (same.length < all.length) return same.map((one) => this.untag(image, one));
    const user = this.users.find(({ imageId }) => imageId === image.id);
    if (!user) return this.deleteAll(image, { names: !force && all.length < 2, stopped: !force });
    // A container uses the image, so a forced removal only untags it.
    if (force) return [this.untag(image, name)];
    const using = `container ${shortId(user.id)} is using its referenced image ${shortId(image.id)}`;
    return refusal(familiarString(name), 'must be forced', using);
  }

  private untag(image: Image, name: ImageReference): RemovedImage {
    const shown = familiarString(name);
    this.store.removeName(name);
    const attributes = { ...(!this.store.keepsContent && image.config.Labels), name: shown };
    this.events.publish('image', 'untag', image.id, attributes);
    return { Untagged: shown };
  }

  private deleteAll(image: Image, care: Care): RemovedImage[] | ApiError {
    const mine = this.users.filter(({ imageId }) => imageId === image.id);
    const short = shortId(image.id);
    const using = (kind: string, { id }: ImageUser) =>
      `image is being used by ${kind} container ${shortId(id)}`;
    const running = mine.find((user) => user.running);
    if (running) return refusal(short, 'cannot be forced', using('running', running));
    if (care.stopped && mine[0]) return refusal(short, 'must be forced', using('stopped', mine[0]));
    const names = this.store.namesOf(image.id);
    if (care.names && names.length > 1)
      return refusal(short, 'must be forced', 'image is referenced in multiple repositories');
    const removed = names.map((name) => this.untag(image, name));
    // The parent of a committed image stays as a dangling image, although it is reported as deleted.
    const isParent = [...this.store.images.values()].some(({ parent }) => parent === image.id);
    if (!(this.store.keepsContent && isParent && care.names && names.length === 1))
      this.store.remove(image.id);
    this.events.publish('image', 'delete', image.id, { name: image.id });
    return [...removed, { Deleted: image.id }];
  }
}

function refusal(what: string, hint: string, reason: string): ApiError {
  return { status: 409, message: `conflict: unable to delete ${what} (${hint}) - ${reason}` };
}
