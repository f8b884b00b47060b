/**
 * The record of a cluster's pulls that failed, or that got a built-in image. Why? reads it, because an engine's
 * own message often hides the cause.
 */
import {
  familiarImage,
  type BuiltInReason,
  type HubPull,
  type PullFailure,
} from '../../api/index.ts';
import { DIGEST } from './store.ts';

/** A service that can't pull its image adds a few entries every five seconds. */
const ENTRIES_MAX = 500;

type Outcome = { readonly failure: PullFailure } | { readonly builtIn: BuiltInReason };

export class PullRecord {
  /** Oldest first. Each change replaces the array. */
  all: readonly HubPull[] = [];
  /** The request behind each entry. */
  private readonly requests = new WeakMap<HubPull, string>();

  /** `what` is a tag or a digest. */
  add(repository: string, what: string, outcome: Outcome): void {
    const tag = DIGEST.test(what) ? undefined : what;
    const entry = { repository: familiarImage(repository), tag, unixMs: Date.now(), ...outcome };
    this.requests.set(entry, `${repository} ${what}`);
    this.all = [...this.all.slice(1 - ENTRIES_MAX), entry];
  }

  /** Forgets a layer's failures once it has arrived, because an engine retries within the same pull. */
  forget(repository: string, digest: string): void {
    const kept = this.all.filter((entry) => this.requests.get(entry) !== `${repository} ${digest}`);
    if (kept.length < this.all.length) this.all = kept;
  }
}
