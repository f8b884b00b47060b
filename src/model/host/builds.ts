/** Builds assembled from their records (api/build-xray.ts), newest first. */
import type {
  BuildEndRecord,
  BuildRecord,
  BuildStepPlan,
  BuildStepRecord,
} from '../../api/index.ts';
import type { XrayEvent } from '../../host/index.ts';

export interface BuildView {
  readonly node: string;
  readonly at: number;
  readonly plan: BuildRecord;
  readonly steps: ReadonlyMap<string, BuildStepRecord>;
  readonly end: BuildEndRecord | undefined;
  /** No later build has its first tag or, if it has no tag, there is no later build. */
  readonly isLatest: boolean;
}

export function buildsOf(events: readonly XrayEvent[], node: string): readonly BuildView[] {
  const builds = new Map<
    string,
    { plan: BuildRecord; at: number; steps: Map<string, BuildStepRecord>; end?: BuildEndRecord }
  >();
  for (const { at, node: on, record } of events) {
    if (on !== node) continue;
    if (record.kind === 'build') builds.set(record.build, { plan: record, at, steps: new Map() });
    else if (record.kind === 'build-step') {
      builds.get(record.build)?.steps.set(record.step, record);
    } else if (record.kind === 'build-end') {
      const build = builds.get(record.build);
      if (build) build.end = record;
    }
  }
  return [...builds.values()].reverse().map(({ end, ...rest }, i, all) => {
    const [tag] = rest.plan.tags;
    const isLatest = all.findIndex(({ plan }) => !tag || plan.tags.includes(tag)) === i;
    return { node, ...rest, end, isLatest };
  });
}

/** The stages that a step copies files from. */
export function stagesOf(step: BuildStepPlan): readonly string[] {
  return step.from.flatMap((edge) => (edge.kind === 'stage' ? [edge.name] : []));
}

/** The steps that missed the cache for a reason of their own, rather than because an earlier step did. */
export function firstMisses({ plan, steps }: BuildView): readonly BuildStepPlan[] {
  return plan.stages.flatMap((stage) => {
    const miss = stage.steps.find(({ id }) => steps.get(id)?.cache?.hit === false);
    return miss && steps.get(miss.id)!.cache!.cause?.kind !== 'parent' ? [miss] : [];
  });
}

export type StepState =
  | 'waiting'
  | 'running'
  | 'hit'
  | 'miss'
  | 'done'
  | 'failed'
  | 'canceled'
  | 'skipped';

export function stepState({ steps, end }: BuildView, step: BuildStepPlan): StepState {
  const record = steps.get(step.id);
  // BuildKit doesn't report steps that only change the image config.
  if (!record) return !end ? 'waiting' : end.ok && !step.makesLayer ? 'done' : 'skipped';
  if (record.state === 'cached') return 'hit';
  if (record.state !== 'done') return record.state;
  return record.cache ? (record.cache.hit ? 'hit' : 'miss') : 'done';
}

/** Whether the cache had nothing to do with the build, because none of its steps was ever built before. */
export const isFirstBuild = ({ steps }: BuildView): boolean =>
  [...steps.values()].every(
    ({ cache }) => !cache || cache.cause?.kind === 'first' || cache.cause?.kind === 'parent',
  );
