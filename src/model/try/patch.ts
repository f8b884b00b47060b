/** All the fixes for a stack as one patch, and what that patch makes worse. */
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { isEqual } from '../cluster/share.ts';
import type { StackEdit, StackPlan } from '../stack/plan.ts';
import { earlierRuns, replanned, worseEffect } from './advice.ts';
import { findingOf } from './findings.ts';
import type { Advice, Change, Patch, Report } from './report.ts';

const CONTEXT_LINES = 2;

/** Undefined if there is nothing to change. Of two fixes that disagree about a setting, the earlier one wins. */
export function combine(
  plan: StackPlan,
  advice: readonly Advice[],
): { changes: Change[]; plan: StackPlan } | undefined {
  // No played failure shows two servers on one folder, so only the warning can ask for this change.
  const safeOrders = plan.warnings
    .filter(({ kind }) => kind === 'start-first-database')
    .map(({ service }) => {
      const { spec } = plan.services.find(({ name }) => name === service)!;
      const configs = { update_config: spec.UpdateConfig, rollback_config: spec.RollbackConfig };
      return {
        changes: [{ kind: 'stop-first', service } as const],
        edits: Object.entries(configs)
          .filter(([, config]) => config?.Order === 'start-first')
          .map(([key]) => ({
            path: ['services', service, 'deploy', key, 'order'],
            value: 'stop-first',
          })),
      };
    });
  const changes: Change[] = [];
  const edits: StackEdit[] = [];
  let patched = plan;
  for (const fix of [...safeOrders, ...advice.flatMap((each) => each.fix ?? [])]) {
    const added = fix.edits.filter((edit) => !edits.some((other) => isEqual(edit, other)));
    if (added.some(({ path }) => edits.some((other) => isEqual(path, other.path)))) continue;
    const next = replanned(patched, added);
    if (!next) continue;
    patched = next;
    edits.push(...added);
    changes.push(...fix.changes.filter((change) => !changes.some((c) => isEqual(c, change))));
  }
  return changes.length > 0 ? { changes, plan: patched } : undefined;
}

/** For each service and kind of failure, the worst finding that the original file didn't have. */
export function worseAfter(before: Report, after: Report): Patch['worse'] {
  const worse = new Map<string, Patch['worse'][number]>();
  for (const { failure, runs } of after.findings) {
    const earlier = earlierRuns(before, failure);
    for (const effect of runs.flatMap(({ effects }) => effects)) {
      const isNew = failure.kind === 'deploy' && earlier.length === 0;
      const verdict = isNew ? 'unaffected' : worseEffect(effect, earlier);
      const key = `${effect.service} ${effect.cause.kind}`;
      if (verdict && !worse.has(key))
        worse.set(key, { before: verdict, after: findingOf(failure, runs, effect.service) });
    }
  }
  return [...worse.values()];
}

/** The patch in the format of `diff -u`, which `patch` and `git apply` read. */
export function unifiedDiff({ input }: StackPlan, patched: StackPlan): string {
  const { main, files } = input;
  return createTwoFilesPatch(
    main,
    main,
    files[main]!,
    patched.input.files[main]!,
    undefined,
    undefined,
    {
      context: CONTEXT_LINES,
      headerOptions: FILE_HEADERS_ONLY,
    },
  );
}
