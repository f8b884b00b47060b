/**
 * Hints for reordering a Dockerfile to get more cache hits. Looks for a step that missed the cache because a
 * file or build argument changed, followed by steps that don't mention that file or argument and missed the
 * cache only because they come later.
 */
import type {
  BuildStage,
  BuildStepPlan,
  CacheMissCause,
  ReorderHint,
} from '../../../../api/index.ts';
import { english } from '../../../../lib/base/index.ts';

export interface StepStory {
  readonly step: string;
  readonly startedAt: number;
  endedAt: number | undefined;
  /** Why the step missed the cache; undefined if it did not. */
  cause: CacheMissCause | undefined;
  hit: boolean;
}

export function reorderHints(
  stages: readonly BuildStage[],
  stories: ReadonlyMap<string, StepStory>,
): ReorderHint[] {
  return stages.flatMap(({ steps }) =>
    steps.flatMap((step, at) => hintFor(steps, at, step, stories)),
  );
}

function hintFor(
  steps: readonly BuildStepPlan[],
  at: number,
  step: BuildStepPlan,
  stories: ReadonlyMap<string, StepStory>,
): ReorderHint[] {
  const cause = stories.get(step.id)?.cause;
  const names = namesOf(cause);
  if (names.length === 0) return [];
  const saved: BuildStepPlan[] = [];
  for (const later of steps.slice(at + 1)) {
    if (!later.makesLayer) continue;
    const story = stories.get(later.id);
    if (story?.cause?.kind !== 'parent' || names.some((name) => later.text.includes(name))) break;
    saved.push(later);
  }
  const last = saved.at(-1);
  if (!last) return [];
  const savedUs = saved.reduce((sum, { id }) => sum + lasted(stories.get(id)), 0);
  const moved = step.text;
  const later = last.text;
  const count = saved.length;
  const hint =
    count === 1
      ? english`Moving "${moved}" after "${later}" would have kept 1 step cached.`
      : english`Moving "${moved}" after "${later}" would have kept ${count} steps cached.`;
  const text =
    cause?.kind === 'files'
      ? english`${hint} Any file needed earlier must be copied separately.`
      : hint;
  return [{ step: step.id, behind: last.id, saved: saved.map(({ id }) => id), savedUs, text }];
}

function lasted(story: StepStory | undefined): number {
  return (story?.endedAt ?? 0) - (story?.startedAt ?? 0);
}

/**
 * The names of the changed files or build argument that caused a cache miss. A later step counts as depending
 * on the change if it mentions one of them.
 */
function namesOf(cause: CacheMissCause | undefined): string[] {
  if (cause?.kind === 'argument') return [cause.name];
  if (cause?.kind !== 'files') return [];
  return cause.files.map(({ path }) => path.slice(path.lastIndexOf('/') + 1));
}
