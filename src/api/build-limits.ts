/**
 * Types for `POST /simulated/build-limits`, which lists the parts of a Dockerfile that behave differently
 * here than in real Docker. Called before a build; the real API has no equivalent.
 */
import { english } from '../lib/base/index.ts';

export const BUILD_LIMITS = '/simulated/build-limits';

export interface BuildLimitsQuestion {
  readonly dockerfile: string;
  /** Contents of the build context files that affect the result (package lists, scripts), keyed by path. */
  readonly files: Readonly<Record<string, string>>;
  readonly args: Readonly<Record<string, string>>;
  /** The stage to build; '' means the last stage. */
  readonly target: string;
  /**
   * Set only for a project report, which also lists mistakes. Holds the top-level file names of the build
   * context, and the service's own command and entrypoint (empty if it has none).
   */
  readonly service?: Readonly<Record<'entries' | 'command' | 'entrypoint', readonly string[]>>;
}

export interface BuildLimit {
  /** First and last line in the Dockerfile, 1-based. */
  readonly lines: readonly [first: number, last: number];
  readonly text: string;
  /**
   * True if the build fails at these Dockerfile lines. Otherwise it continues with a placeholder for what
   * isn't simulated.
   */
  readonly stops: boolean;
  /** How the app will run despite this limit. The default, `real`, means that it needs no placeholder. */
  readonly verdict?: Verdict | undefined;
}

/** How a service will run, from best to worst. */
export const VERDICTS = {
  real: english`runs for real`,
  placeholder: english`runs as a placeholder`,
  offer: english`may need a placeholder`,
  unsupported: english`can't run in Drydock`,
  mistake: english`has a mistake that real Docker also rejects`,
} as const;
export type Verdict = keyof typeof VERDICTS;

export interface ServiceReport {
  readonly name: string;
  readonly verdict: Verdict;
  readonly reasons: readonly string[];
}
