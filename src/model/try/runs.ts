/** The runs of one failure, under each assumption that can make a difference. */
import type { Sandbox } from '../../host/index.ts';
import { variantLines, type Baseline } from './baseline.ts';
import { effectsOf } from './effects.ts';
import { inflict } from './failures.ts';
import { Recording } from './recording.ts';
import type { Failure, Run, Variant } from './report.ts';

export const SLOW: Variant = { start: 'slow', sigterm: 'graceful' };

/** A sandbox that has a snapshot of the deployed stack. */
export interface Stage {
  readonly sandbox: Sandbox;
  readonly baseline: Baseline;
}

export async function playRun(
  { sandbox, baseline }: Stage,
  failure: Failure,
  variant: Variant,
  replica = 0,
): Promise<{ run: Run; uses: Readonly<Record<keyof Variant, boolean>> }> {
  const services = baseline.states.map(({ service }) => service);
  const expected = baseline.states.map(({ working }) => working.length);
  const recording = new Recording(sandbox, services, baseline.targets, variant.start, expected);
  await recording.step({ restore: baseline.snapshot, chaos: variantLines(services, variant) });
  await inflict(recording, failure, replica);
  await recording.settle();
  const known = new Set(baseline.states.flatMap(({ facts }) => facts.history.map(({ id }) => id)));
  const times = recording.states
    .flatMap(({ working }) => working.filter(({ id }) => !known.has(id)))
    .map((task) => recording.runningAt(task) - baseline.at);
  const start = recording.states.some(({ facts }) =>
    facts.history.some(({ id, node }) => node && !known.has(id)),
  );
  return {
    run: {
      variant,
      replica,
      effects: effectsOf(recording, baseline, failure),
      recoveryUs: times.length > 0 ? Math.max(...times) : undefined,
    },
    uses: { start, sigterm: mayHaveSignaled(recording, failure, replica) },
  };
}

/** Whether an app with unknown SIGTERM handling has stopped, other than by SIGKILL or a loss of power. */
function mayHaveSignaled({ frames, states }: Recording, failure: Failure, replica: number) {
  const isLost = failure.kind === 'node-lost' || failure.kind === 'leader-lost';
  return states.some(({ service, working }, i) => {
    if (!service.isPlaceholder || service.sigterm) return false;
    const isVictim =
      (failure.kind === 'killed' || failure.kind === 'hung') && failure.service === service.name;
    const victim = isVictim ? frames[0]!.states[i]!.working[replica] : undefined;
    return frames
      .flatMap((frame) => frame.states[i]!.wanted)
      .filter(({ id, node }) => node && id !== victim?.id && !(isLost && node === failure.node))
      .some(({ id }) => !working.some((task) => task.id === id));
  });
}

/**
 * Yields a run for each variant, slow starts first. Runs are deterministic, so a run that never used an assumption
 * is also the run for its opposite.
 */
export async function* runsOf(stage: Stage, failure: Failure): AsyncGenerator<Run> {
  const played: Awaited<ReturnType<typeof playRun>>[] = [];
  for (const start of ['slow', 'fast'] as const) {
    for (const sigterm of ['graceful', 'ignore'] as const) {
      const variant = { start, sigterm };
      const same = played.find(
        ({ run, uses }) =>
          (!uses.start || run.variant.start === start) &&
          (!uses.sigterm || run.variant.sigterm === sigterm),
      );
      if (!same) played.push(await playRun(stage, failure, variant));
      yield { ...(same ?? played.at(-1)!).run, variant };
    }
  }
  if (failure.kind !== 'killed' && failure.kind !== 'hung') return;
  // Replicas differ only in their nodes.
  const { working } = stage.baseline.states.find((s) => s.service.name === failure.service)!;
  for (const [replica, { node }] of working.entries()) {
    if (replica > 0 && working.findIndex((task) => task.node === node) === replica)
      yield (await playRun(stage, failure, SLOW, replica)).run;
  }
}
