/** Starts a failure demo and switches to the view that shows it best. */
import { isLarge } from '../../../api/index.ts';
import type { Demo } from '../../../host/index.ts';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { setGuide, setView, usePage } from '../../state/page-store.ts';
import { chaos } from '../../state/session.ts';
import { viewNamed } from '../../state/view-names.ts';

export async function startDemo(demo: Demo): Promise<void> {
  const { name, beats, managers, workers } = demo;
  // The stage gives a demo a new cluster of the right size.
  if (host().can.rewind && isLarge(managers + workers) !== isLarge(currentModel().nodes.length))
    return (await import('../../lab-state/stage-store.ts')).presentDemo(demo);
  // untranslated: a command
  await chaos(`demo ${name}`);
  if (usePage.getState().errorMessage !== '') return;
  setGuide('failures');
  setView(viewNamed(beats[0]!.view)!);
}
