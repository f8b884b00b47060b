/** The choice of the saved run that a page starts with. It comes before the cluster, so it imports little. */
import {
  labInAddress,
  runOfLab,
  savedLabId,
  untieRun,
  type LabKey,
} from '../lab-state/lab-runs.ts';
import { asksForRun, runToGoOn, showInTab, type TabRun } from '../state/run/tab-run.ts';
import type { KeptRun } from './kept-run.ts';

/** The tab's own run, that of the lab in the address, or the last one. A promise only if it needs a look-up. */
export function firstRun(): TabRun | undefined | Promise<TabRun | undefined> {
  const lab = asksForRun() ? undefined : labInAddress();
  const run = lab && runOfLab(lab);
  return run ? resume(lab, run) : runToGoOn();
}

async function resume(lab: LabKey, run: TabRun): Promise<TabRun | undefined> {
  let kept: KeptRun | undefined;
  try {
    kept = await (await import('./open-store.ts')).openRunStore().then((runs) => runs.get(run.id));
  } catch {
    // Storage is unavailable, which the page reports. The run may be there next time.
    return undefined;
  }
  // In earlier releases, a run went on into the lab's sequel.
  const saved = (kept?.view as { lab?: unknown } | undefined)?.lab;
  if (!kept || !(lab.isExternal || savedLabId(saved) === lab.id)) return void untieRun(run.id, lab);
  const found = { id: kept.id, nodes: kept.picture.length || run.nodes };
  showInTab(found);
  return found;
}
