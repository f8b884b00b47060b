/** The images of `--pull`, which the server downloads into the cache when it starts. */
import { isReferenceError, parseReference } from '../../api/index.ts';
import type { Preload } from '../../host/index.ts';
import { english } from '../../lib/base/index.ts';
import { messageOf } from '../faults.ts';
import { RegistryRefusal } from '../hub/refusal.ts';
import { Budget } from './budget.ts';
import type { PullThrough } from './pull-through.ts';

/** The repository of an image, and its digest or tag. */
export function partsOf(image: string): [repository: string, what: string] {
  const reference = parseReference(image);
  if (isReferenceError(reference)) throw new Error(reference.referenceError);
  return [reference.path, reference.digest ?? reference.tag ?? 'latest'];
}

/** A registry's own words for a missing image, such as "manifest unknown", don't tell an operator the cause. */
export function whyNotPulled(error: unknown): string {
  const reason = error instanceof RegistryRefusal && error.reason;
  if (reason === 'no-tag') return english`there is no such image or tag`;
  if (reason === 'no-access') return english`the repository is private or doesn't exist`;
  return messageOf(error);
}

function lineFor({ image, state, why }: Preload): string {
  if (state === 'cached') return `Cached ${image}.`;
  if (state === 'kept') return `Could not update ${image}, so its cached version stays: ${why}`;
  return `Could not pull ${image}: ${why}`;
}

export class Preloads {
  private readonly images: PullThrough;
  private readonly byImage = new Map<string, Preload>();

  constructor(images: PullThrough, names: readonly string[]) {
    this.images = images;
    for (const image of names) this.byImage.set(image, { image, state: 'pulling', why: '' });
  }

  get list(): Preload[] {
    return [...this.byImage.values()];
  }

  /** Pulls one image after the other. A failure is reported, and doesn't stop the rest. */
  async run(say: (line: string) => void): Promise<void> {
    const { images, byImage } = this;
    const report = (result: Preload) => {
      byImage.set(result.image, result);
      say(lineFor(result));
    };
    for (const image of byImage.keys()) {
      say(`Pulling ${image} into the cache...`);
      try {
        await images.pull(...partsOf(image), new Budget({ pulls: Infinity, transfer: Infinity }));
        report({ image, state: 'cached', why: '' });
      } catch (error) {
        const state = images.holds(...partsOf(image)) ? 'kept' : 'failed';
        report({ image, state, why: whyNotPulled(error) });
      }
    }
    const why = english`the cache is too small for all images of --pull (--cache)`;
    for (const { image, state } of this.list)
      if (state !== 'failed' && !images.holds(...partsOf(image)))
        report({ image, state: 'failed', why });
  }
}
