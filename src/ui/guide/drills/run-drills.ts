/** A run of the open step's drills, on a copy that takes turns with the learner's cluster. */
import { create } from 'zustand';
import type { BackgroundCopy, DrillOrder } from '../../../host/index.ts';
import { DrillSeries, resultOf, type DrillVerdict } from '../../../labs/checks/drills.ts';
import { NOT_YET, textOf, type CheckResult, type LabStep } from '../../../labs/index.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { recordProgress, useLab } from '../../lab-state/lab-store.ts';
import { simulated } from '../../state/cluster.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { showError } from '../../state/page-store.ts';
import { noteGuideInput } from '../progress/lab-tie.ts';
import { readStamp } from '../project/follow-project.ts';

export interface DrillStop {
  /** The drill's index among the step's goals. */
  readonly index: number;
  readonly verdict: Exclude<DrillVerdict, { kind: 'passed' }>;
  readonly stamp: string;
  /** It stays as the drill left it, for Why?. */
  readonly copy: BackgroundCopy;
}

interface DrillState {
  /** `share` is the part of the drill's lines that have been played. */
  readonly running?: { readonly index: number; readonly line: string; readonly share: number };
  readonly stop?: DrillStop;
}

export const useDrills = create<DrillState>(() => ({}));

let latest: AbortController | undefined;

/** Also closes the copy of the last run. */
export function cancelDrills(): void {
  latest?.abort();
  useDrills.setState({}, true);
}

useLab.subscribe((state, before) => {
  const isReset = state.starts !== before.starts || state.assisted !== before.assisted;
  if (state.lab !== before.lab || state.progress.step !== before.progress.step || isReset)
    cancelDrills();
});

const inBackground = (copy: BackgroundCopy) => async (drill: DrillOrder) =>
  (await copy.step({ node: 'node1', drill })).drill;

function setResults(step: LabStep, change: (index: number) => CheckResult | undefined): void {
  const { progress } = useLab.getState();
  const results = progress.results.map((old, i) => (step.checks[i]!.drill && change(i)) || old);
  recordProgress({ ...progress, results });
}

/** Plays the drills in order, and stops at the first that doesn't pass. */
export async function runDrills(): Promise<void> {
  cancelDrills();
  const { signal } = (latest = new AbortController());
  const { lab, progress } = useLab.getState();
  const step = lab.steps[progress.step]!;
  const drills = step.checks.flatMap(({ drill }, index) => (drill ? { drill, index } : []));
  useDrills.setState({ running: { index: drills[0]!.index, line: '', share: 0 } });
  noteGuideInput();
  try {
    await syncState();
    const [copy, stamp] = await Promise.all([simulated().background(signal), readStamp()]);
    const series = new DrillSeries(
      inBackground(copy),
      drills.map(({ drill }) => drill),
    );
    for (const { drill, index } of drills) {
      let line = '';
      const verdict = await series.play(drill, (at) => {
        const next = drill[at]!;
        if (next.kind === 'command' || next.kind === 'chaos') line = textOf(next);
        useDrills.setState({ running: { index, line, share: at / drill.length } });
      });
      const { reason, ...bare } = resultOf(verdict);
      const result = { ...bare, stamp, ...(reason && allowsHelp('observation') && { reason }) };
      const earlier = useLab.getState().progress.results[index]?.stamp;
      // If this run is canceled or has no verdict, the last one's stand, unless they are stale.
      const keepsRest = verdict.kind !== 'failed' && earlier === stamp;
      if (verdict.kind !== 'unknown' || !keepsRest)
        setResults(step, (i) =>
          i === index ? result : i > index && !keepsRest ? NOT_YET : undefined,
        );
      if (verdict.kind !== 'passed')
        return useDrills.setState({ stop: { index, verdict, stamp, copy } }, true);
    }
    cancelDrills();
  } catch (error) {
    if (signal.aborted) return;
    cancelDrills();
    showError((error as Error).message);
  }
}

/** The sentences that explain a failure. There are none unless Why? establishes its cause on the drill's copy. */
export async function causeOf({ copy, verdict }: DrillStop): Promise<string[]> {
  if (verdict.kind !== 'failed' || !verdict.subject) return [];
  const { explainDrill } = await import('../../../labs/checks/drill-cause.ts');
  return explainDrill(verdict.subject, inBackground(copy), async (node, { path }) => {
    const { answer } = await copy.step({ node, look: path });
    return answer!;
  });
}
