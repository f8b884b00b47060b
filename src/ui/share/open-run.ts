/** Opens a run from a link, or from a file that contains one. */
import { whileRunLoads } from '../guide/lab-loading';
import { changeRun } from '../runs/go-on';
import { showView } from '../runs/view';
import { host } from '../state/cluster';
import { knowLines } from '../state/command-store';
import { showError } from '../state/page-store';
import { repeating, useSeek } from '../state/seek';
import { readRun } from './read-run';
import type { SharedRun } from './run-link';

export const openLink = (hash: string): Promise<void> => openRun(readRun(hash));

/** `shared`: the run, or the reason why it cannot be read. */
export async function openRun(shared: SharedRun | string): Promise<void> {
  if (typeof shared === 'string') return showError(shared);
  const { moment } = shared;
  let isLoaded = false;
  const load = async () => {
    knowLines(shared.lines);
    isLoaded = await repeating(host().loadRun(shared.run, moment?.from), moment?.from);
    // A run whose simulator build is missing can still be replayed on the current one.
    if (isLoaded || useSeek.getState().homeless) showView({ lab: shared.lab });
  };
  await whileRunLoads(() => changeRun(load));
  if (moment && isLoaded) (await import('../stage/shared-show')).showShared(moment);
}
