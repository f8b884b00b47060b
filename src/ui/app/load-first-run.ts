/** Loading of the run that the page starts with, and the start of autosave. */
import { whileRunLoads } from '../guide/setup/lab-loading.ts';
import { goOn, keepRun } from '../runs/go-on.ts';
import { currentMode, host } from '../state/cluster.ts';
import { useCluster } from '../state/cluster-store.ts';
import { writeLab } from '../state/page-store.ts';
import { saveRunNow } from '../state/run/change-run.ts';
import type { TabRun } from '../state/run/tab-run.ts';

const LINK = '#run=';

/** `left`: the view that this tab saved with the run, which the page is already showing. */
export async function loadFirstRun(run: TabRun | undefined, left: unknown): Promise<void> {
  const isShared = !run && host().can.rewind && location.hash.startsWith(LINK);
  if (run) await whileRunLoads(() => goOn(run, left));
  else await whileRunLoads(isShared ? () => openShared(location.hash) : undefined);
  if (!run && host().can.rewind) await keepRun(isShared);
  // A finding's link has left the address bar, so a reload needs the stored run.
  if (isShared && location.hash === '') await saveRunNow();
  openEditorIfAsked();
  const isExample = new URLSearchParams(location.search).get('example') === 'layers';
  if (isExample && !run && !isShared && currentMode() === 'simulated')
    await (await import('./welcome/layers-example.ts')).openLayersExample();
}

/** `?write` applies once, or else the editor would cover each lab and run that is opened from here. */
function openEditorIfAsked(): void {
  const address = new URL(location.href);
  if (!address.searchParams.has('write')) return;
  address.searchParams.delete('write');
  history.replaceState(history.state, '', address);
  writeLab();
}

async function openShared(hash: string): Promise<void> {
  const { openLink } = await import('../sharing/open-run.ts');
  if (!useCluster.getState().ready) {
    await new Promise<void>((resolve) => {
      const stop = useCluster.subscribe(({ ready }) => {
        if (!ready) return;
        stop();
        resolve();
      });
    });
  }
  await openLink(hash);
}
