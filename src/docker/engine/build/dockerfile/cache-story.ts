/**
 * Live reports of a build for the UI, including the reason for each cache hit or miss. Each step is compared
 * with the same step in the previous build of the same Dockerfile and tag. The classic builder and BuildKit both
 * report through this module.
 */
import {
  recordEvidence,
  type BuildRecord,
  type BuildStage,
  type BuildStepPlan,
  type BuildStepRecord,
  type CacheExplanation,
  type CacheMissCause,
} from '../../../../api/index.ts';
import { english, type Runtime } from '../../../../lib/base/index.ts';
import { explain, type StepFacts } from './cache-cause.ts';
import { reorderHints, type StepStory } from './reorder.ts';

/**
 * The inputs of each step in previous builds, by build name (the builder, the Dockerfile's path and the first
 * tag). They are stored on the node's disk so that they survive a daemon restart.
 */
export class BuildMemory {
  count = 0;
  private readonly builds = new Map<string, ReadonlyMap<string, StepFacts>>();

  /**
   * Finds the earlier build to compare with: the previous build with the same name, or else the latest one
   * with mostly the same steps (for example, when only the tag is new).
   */
  last(name: string, steps: readonly BuildStepPlan[]): ReadonlyMap<string, StepFacts> | undefined {
    const alike = (facts: ReadonlyMap<string, StepFacts>) =>
      2 * steps.filter(({ id, text }) => facts.get(id)?.text === text).length > facts.size;
    return this.builds.get(name) ?? [...this.builds.values()].findLast(alike);
  }

  remember(name: string, facts: ReadonlyMap<string, StepFacts>): void {
    this.builds.delete(name);
    this.builds.set(name, facts);
    const [oldest] = this.builds.keys();
    if (this.builds.size > BUILDS_MAX && oldest !== undefined) this.builds.delete(oldest);
  }
}

const BUILDS_MAX = 40;
const FILES_MAX = 40;

export interface BuildSummary {
  readonly builder: BuildRecord['builder'];
  readonly tags: readonly string[];
  readonly dockerfile: string;
  readonly stages: readonly BuildStage[];
}

/** A step's inputs (parent, variables and files), without its instruction text. */
export type KnownFacts = Omit<StepFacts, 'text'>;

export class CacheStory {
  private readonly runtime: Runtime;
  private readonly memory: BuildMemory;
  private readonly summary: BuildSummary;
  private readonly build: string;
  private readonly name: string;
  private readonly plans = new Map<string, BuildStepPlan>();
  private readonly before: ReadonlyMap<string, StepFacts> | undefined;
  private readonly now = new Map<string, StepFacts>();
  private readonly stories = new Map<string, StepStory>();
  private readonly beganAt: number;

  constructor(runtime: Runtime, memory: BuildMemory, summary: BuildSummary) {
    this.runtime = runtime;
    this.memory = memory;
    this.summary = summary;
    const { builder, tags, dockerfile, stages } = summary;
    this.build = String(++memory.count);
    this.name = `${builder} ${dockerfile} ${tags[0] ?? ''}`;
    const steps = stages.flatMap((stage) => stage.steps);
    this.before = memory.last(this.name, steps);
    this.beganAt = runtime.now;
    for (const step of steps) this.plans.set(step.id, step);
    const record: BuildRecord = {
      kind: 'build',
      build: this.build,
      builder,
      tags,
      dockerfile,
      stages,
    };
    runtime.report(record);
  }

  private tell(
    step: string,
    part: Partial<BuildStepRecord> & Pick<BuildStepRecord, 'state'>,
  ): void {
    const { now } = this.runtime;
    const startedAt = this.stories.get(step)?.startedAt ?? now;
    const over = part.state === 'running' ? {} : { endedAt: now };
    const record: BuildStepRecord = {
      kind: 'build-step',
      build: this.build,
      step,
      startedAt,
      ...over,
      ...part,
    };
    this.runtime.report(record);
  }

  private story(step: string): StepStory {
    let story = this.stories.get(step);
    if (!story) {
      story = {
        step,
        startedAt: this.runtime.now,
        endedAt: undefined,
        cause: undefined,
        hit: false,
      };
      this.stories.set(step, story);
    }
    return story;
  }

  started(step: string): void {
    if (!this.plans.has(step)) return;
    this.story(step);
    this.tell(step, { state: 'running' });
  }

  /** Marks a build step as done, for steps that are neither a cache hit nor a cache miss. */
  done(step: string): void {
    if (!this.plans.has(step)) return;
    this.story(step).endedAt = this.runtime.now;
    this.tell(step, { state: 'done', bytes: 0 });
  }

  hit(step: string, facts: KnownFacts, bytes?: number): void {
    const plan = this.plans.get(step);
    if (!plan) return;
    // If this build did not hash the step's input files, keep their digests from the previous build.
    const known = this.before?.get(step)?.files;
    const files = facts.files.size > 0 || !known ? facts.files : known;
    this.now.set(step, { ...facts, files, text: plan.text });
    const story = this.story(step);
    story.endedAt = this.runtime.now;
    story.hit = true;
    const text = english`The inputs of this step have not changed since the last build.`;
    this.tell(step, {
      state: 'cached',
      cache: { hit: true, text },
      ...(bytes !== undefined && { bytes }),
    });
  }

  missed(step: string, bytes: number, facts: KnownFacts, disabled: boolean): void {
    const plan = this.plans.get(step);
    if (!plan) return;
    const own: StepFacts = { ...facts, text: plan.text };
    this.now.set(step, own);
    const story = this.story(step);
    story.endedAt = this.runtime.now;
    const cause: CacheMissCause = disabled
      ? { kind: 'disabled' }
      : explain(this.before?.get(step), own, this.missedBefore(step));
    story.cause = cause;
    const cache: CacheExplanation = { hit: false, text: sentenceOf(cause), cause };
    this.tell(step, { state: 'done', cache, bytes });
  }

  /** The nearest earlier step in the stage that missed the cache. */
  private missedBefore(step: string): string | undefined {
    const stage = this.summary.stages.find(({ steps }) => steps.some(({ id }) => id === step));
    const steps = stage?.steps ?? [];
    const at = steps.findIndex(({ id }) => id === step);
    return steps.slice(0, at).findLast(({ id }) => this.stories.get(id)?.cause)?.id;
  }

  failed(step: string, error: string): void {
    if (!this.plans.has(step)) return;
    this.story(step).endedAt = this.runtime.now;
    this.tell(step, { state: 'failed', error });
  }

  canceled(step: string): void {
    if (this.plans.has(step)) this.tell(step, { state: 'canceled' });
  }

  private recordImage(image: string): void {
    const missed = Array.from(this.plans.values()).filter(({ id }) => this.stories.get(id)?.cause);
    const [first, ...later] = this.before ? missed : [];
    const rerun = later.find(({ instruction }) => instruction === 'RUN')?.text;
    const miss = first && {
      step: first.text,
      cause: this.stories.get(first.id)!.cause!,
      wasBuilt: this.before?.get(first.id)?.text === first.text,
      rerun,
    };
    const files = Array.from(this.now.values())
      .flatMap((step) => Array.from(step.files.keys()))
      .slice(0, FILES_MAX);
    recordEvidence(this.runtime, {
      kind: 'image-built',
      builder: this.summary.builder,
      tags: this.summary.tags,
      image,
      files,
      miss,
    });
  }

  end(ok: boolean, image: string): void {
    const stories = [...this.stories.values()];
    if (ok) {
      this.memory.remember(this.name, this.now);
      this.recordImage(image);
    }
    this.runtime.report({
      kind: 'build-end',
      build: this.build,
      ok,
      image,
      hits: stories.filter(({ hit }) => hit).length,
      misses: stories.filter(({ cause }) => cause).length,
      us: this.runtime.now - this.beganAt,
      hints: ok ? reorderHints(this.summary.stages, this.stories) : [],
    } as Parameters<Runtime['report']>[0]);
  }
}

function sentenceOf(cause: CacheMissCause): string {
  switch (cause.kind) {
    case 'first':
      return english`This step has not been built on this node before.`;
    case 'disabled':
      return english`The cache is disabled (--no-cache).`;
    case 'parent':
      return english`An earlier step was rebuilt.`;
    case 'base':
      return english`The base image has changed.`;
    case 'instruction':
      return english`The instruction has changed: it was ${JSON.stringify(cause.before)}.`;
    case 'argument':
      return english`${cause.name} has changed from ${shown(cause.before)} to ${shown(cause.now)}.`;
    case 'files': {
      const [first] = cause.files;
      if (!first) return english`Files have changed.`;
      const { path, change } = first;
      const more = cause.total - 1;
      if (change === 'added')
        return more > 0 ? english`${path} and ${more} more added.` : english`${path} added.`;
      if (change === 'removed')
        return more > 0 ? english`${path} and ${more} more removed.` : english`${path} removed.`;
      return more > 0 ? english`${path} and ${more} more changed.` : english`${path} changed.`;
    }
  }
}

function shown(value: string): string {
  return value === '' ? 'none' : JSON.stringify(value);
}
