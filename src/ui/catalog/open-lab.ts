/** Opens a lab from the catalog, and resumes its saved run if there is one. */
import { restartLab, savedLabId } from '../guide/setup/lab-loading';
import { useLab } from '../lab-state/lab-store';
import { readRecords } from '../lab-state/lab-records';
import { openRunStore } from '../runs/go-on';
import { openTabRun } from '../state/run/tab-run';
import { labIn } from '../runs/view';
import { setGuide, setCatalog } from '../state/page-store';
import type { KeptRun } from '../runs/kept-run';

/** The ID of the open built-in lab. Undefined if the guide only shows a lab by default, on any cluster. */
export function chosenLab(): string | undefined {
  const { lab, isForeign, isStarted, progress } = useLab.getState();
  const isChosen = progress.step > 0 || new URLSearchParams(location.search).has('lab');
  return isChosen && isStarted && !isForeign ? lab.id : undefined;
}

export async function openLab(id: string): Promise<void> {
  setCatalog(false);
  setGuide('lab');
  if (id === chosenLab()) return;
  const { run, isDone } = readRecords()[id] ?? {};
  const kept = run && !isDone ? await keptRun(run.id) : undefined;
  // The user may have switched labs within the same run.
  if (kept && savedLabId(labIn(kept.view)) === id)
    openTabRun({ id: kept.id, nodes: kept.picture.length });
  else restartLab(id);
}

async function keptRun(id: string): Promise<KeptRun | undefined> {
  try {
    return await (await openRunStore()).get(id);
  } catch {
    // Storage is unavailable.
    return undefined;
  }
}
