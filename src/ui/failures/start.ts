/** Starts a failure demo and switches to the view that shows it best. */
import type { Demo } from '../../host';
import { setGuide, setView, usePage } from '../state/page-store';
import { chaos } from '../state/session';

export async function startDemo({ name, beats }: Demo): Promise<void> {
  await chaos(`demo ${name}`);
  if (usePage.getState().errorMessage !== '') return;
  setGuide('failures');
  setView(beats[0]!.view === 'raft' ? 'raft' : 'topology');
}
