/** Opens a run that came as a link, or as a file with one in it. */
import { changeRun } from '../runs/go-on';
import { host } from '../state/cluster';
import { knowLines } from '../state/command-store';
import { complain } from '../state/page-store';
import { repeating } from '../state/travel';
import { readRun } from './read-run';

export async function openRun(text: string): Promise<void> {
  const shared = readRun(text);
  if (typeof shared === 'string') return complain(shared);
  const { moment } = shared;
  let isLoaded = false;
  await changeRun(async () => {
    knowLines(shared.lines);
    isLoaded = await repeating(host().loadRun(shared.run, moment?.from), moment?.from);
  });
  if (moment && isLoaded) (await import('../stage/shared-show')).showShared(moment);
}
