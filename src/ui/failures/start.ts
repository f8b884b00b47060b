/** Starts a failure scenario and switches to the view that shows it best. */
import type { Demonstration } from '../../host';
import { setGuide, setView, usePage } from '../state/page-store';
import { chaos } from '../state/session';

export async function startDemo({ name, view }: Demonstration): Promise<void> {
  await chaos(`demo ${name}`);
  if (usePage.getState().errorMessage !== '') return;
  setGuide('failures');
  setView(view);
}
