/** Starts a ready-made failure and turns the page to where it is seen best. */
import type { Demonstration } from '../../host';
import { setGuide, setView, usePage } from '../state/page-store';
import { chaos } from '../state/session';

export async function startDemo({ name, view }: Demonstration): Promise<void> {
  await chaos(`demo ${name}`);
  if (usePage.getState().errorMessage !== '') return;
  setGuide('failures');
  setView(view);
}
