/**
 * Access to deferred code, which a web worker downloads after the first prompt. The workers' build rewrites each
 * use of an import marked `// deferred` to a property of `deferred.code` (tools/build/deferred-imports.ts).
 * Everywhere else, these are ordinary imports.
 */

/** Thrown by a use of deferred code that hasn't loaded. host/fleet/staged-fleet.ts recovers from it. */
export class NotLoaded extends Error {}

export class DeferredCode {
  /** Whether the code was needed too early. A `catch` can swallow `NotLoaded`, but can't hide this flag. */
  wasMissed = false;
  loaded: object | undefined;

  get code(): object {
    if (this.loaded) return this.loaded;
    this.wasMissed = true;
    throw new NotLoaded('deferred code was used before it loaded');
  }
}

export const deferred = new DeferredCode();
