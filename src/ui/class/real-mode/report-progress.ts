/** Reports a real-mode student's progress in the open built-in lab, for the teacher's grid. */
import type { Lab } from '../../../labs/index.ts';
import { cellOf, PROGRESS_PATH, type LabReport } from '../../../labs/class/index.ts';
import { recordSteps, type LabRecord } from '../record-steps.ts';
import { sleep } from '../../state/cluster-waits.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { useCluster } from '../../state/cluster-store.ts';

const PAUSE_MS = 2000;
/** An unchanged report is repeated after this long, because a restarted backend has forgotten it. */
const REPEAT_MS = 15_000;

let open: (LabRecord & { readonly lab: Lab }) | undefined;

export async function reportProgress(): Promise<never> {
  recordSteps(({ lab, isForeign }) => {
    if (open?.lab !== lab) open = isForeign ? undefined : { lab, steps: {} };
    return open;
  });
  let sent = { body: '', at: 0 };
  for (;;) {
    await sleep(PAUSE_MS);
    const report = currentReport();
    const { ready, failure } = useCluster.getState();
    if (!report || !ready || failure !== undefined) continue;
    const body = JSON.stringify(report);
    // A hidden tab doesn't repeat itself, so that it can't overwrite the tab that the student works in.
    const isDue = body !== sent.body || (!document.hidden && Date.now() - sent.at > REPEAT_MS);
    if (isDue && (await post(body))) sent = { body, at: Date.now() };
  }
}

/** Undefined until the student starts a lab, so that a reload or a new tab doesn't erase the last report. */
function currentReport(): LabReport | undefined {
  const { progress, isStarted, isTouched, isLoading, isForeign } = useLab.getState();
  if (isForeign) return { lab: '', cells: [] };
  if (!open || isLoading || !(isStarted || isTouched)) return undefined;
  const { lab, steps } = open;
  const current = progress.finished ? -1 : progress.step;
  return { lab: lab.id, cells: lab.steps.map((step, i) => cellOf(step, steps[i], i === current)) };
}

async function post(body: string): Promise<boolean> {
  const headers = { 'Content-Type': 'application/json' };
  const request = { method: 'POST', headers, body, signal: AbortSignal.timeout(REPEAT_MS) };
  return (await fetch(PROGRESS_PATH, request).catch(() => undefined))?.ok ?? false;
}
