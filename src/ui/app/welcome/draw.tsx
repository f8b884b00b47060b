/** Rendering of the first page, which the full page replaces when the visitor chooses to explore. */
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { hasBackend } from '../../state/mode.ts';
import { openTabRun, type TabRun } from '../../state/run/tab-run.ts';
import { host } from '../../state/cluster.ts';
import { select, showTerminal, startFreePlay } from '../../state/page-store.ts';
import { markHome, wasHome } from './is-home.ts';
import { nodeToPlayOn, startSwarm } from './living-swarm.ts';
import { Opening } from './Opening.tsx';
import { renderPage } from '../../kit/render.tsx';

/** Gives this tab the workspace's address, so that a reload resumes its run. */
function leaveHome(): void {
  const address = new URL(location.href);
  address.searchParams.delete('home');
  if (hasBackend()) address.searchParams.set('host', 'simulated');
  history.replaceState(null, '', address);
}

function resume(run: TabRun): void {
  history.pushState(null, '');
  leaveHome();
  openTabRun(run);
}

export async function draw(place: HTMLElement): Promise<void> {
  markHome();
  const formed = startSwarm();
  let isOver = false;
  const play = async () => {
    if (isOver) return;
    isOver = true;
    const whole = await import('../draw.tsx');
    // Back returns to the first page, and Forward to the workspace.
    history.pushState(null, '');
    leaveHome();
    history.replaceState({}, '');
    host().setSpeed(1);
    select(undefined);
    startFreePlay();
    const node = nodeToPlayOn();
    if (node) showTerminal(node);
    root.unmount();
    whole.draw(place);
  };
  // Forward leads to the run that this page resumed or played.
  addEventListener('popstate', () => !isOver && history.state && !wasHome() && location.reload());
  // A link that is pasted into the address bar may differ only in its fragment.
  addEventListener('hashchange', () => {
    if (isOver) return;
    leaveHome();
    location.reload();
  });
  // Only the full page takes dropped files.
  document.addEventListener('dragenter', ({ dataTransfer }) => {
    if (dataTransfer?.types.includes('Files')) void play();
  });
  const root = renderPage(place, () => (
    <Boundary name={t`The first page`}>
      <Opening formed={formed} play={() => void play()} resume={resume} />
    </Boundary>
  ));
  // If the setup fails, the full page shows the error.
  await formed.catch(play);
}
