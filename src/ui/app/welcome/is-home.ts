/**
 * The choice of the first page: `?home`, a history entry that showed it, or a plain address
 * with no work to resume.
 */
import { LAST_LAB, stored } from '../../lab-state/lab-records.ts';
import { hasBackend } from '../../state/mode.ts';
import { CLASS_SEAT } from '../../state/page-store.ts';
import { unfinishedRun } from '../../state/run/tab-run.ts';
import { ownKey } from '../../kit/own-storage.ts';

export const wasHome = () => (history.state as { isHome?: true } | null)?.isHome === true;

/** Marks the history entry, so that Back returns to the first page instead of resuming the lab. */
export const markHome = (): void => history.replaceState({ isHome: true }, '');

export function isHome(): boolean {
  if ('drydockPackage' in window) return false;
  if (wasHome() || new URLSearchParams(location.search).has('home')) return true;
  const query = location.search.replace(/^\?lang=[^&]*$/, '');
  if (hasBackend() || query + location.hash !== '' || history.state) return false;
  return !unfinishedRun() && !stored(LAST_LAB) && !stored(ownKey(CLASS_SEAT));
}
