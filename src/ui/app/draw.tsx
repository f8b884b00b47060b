/** Renders the page and opens the run in the URL, if any. */
import { flushSync } from 'react-dom';
import { t } from '../../i18n';
import { App } from './App';
import { loadFirstRun } from './load-first-run';
import { wasHome } from './welcome/is-home';
import { Boundary } from '../errors/Boundary';
import { reloadWith } from '../errors/reload';
import { watchPage } from '../errors/watch-page';
import { viewLeft, type TabRun } from '../state/run/tab-run';
import { showView } from '../runs/view';
import { reopen as reloadWithRun } from '../runs/way-back';
import { followLargeCluster } from '../views/large/follow-lazily';
import { currentMode, host } from '../state/cluster';
import { hasClass } from '../state/mode';
import { CATALOG_HASH, deskInUrl, setCatalog, setDesk } from '../state/page-store';
import { followBranches } from '../state/branches';
import { followSeeks } from '../state/seek';
import { frontTerminal } from '../terminal/terminal-session';
import { renderPage } from '../kit/render';

/** Opens a new cluster's first shell, so that it starts while the page renders. */
export async function startShell(): Promise<void> {
  if (currentMode() === 'simulated' && location.hash === '') frontTerminal().start();
  // The host sends its messages in a microtask.
  await Promise.resolve();
}

export function draw(place: HTMLElement, run?: TabRun): void {
  followSeeks();
  followBranches();
  // Restore the view before the first render, so that it can't override a click.
  const left = run && viewLeft(run.id);
  if (left !== undefined) showView(left);
  watchPage();
  reloadWith(reloadWithRun);
  followLargeCluster();
  // Render in the task that loaded this module, so that Chromium's code cache includes the code that renders.
  flushSync(() =>
    renderPage(place, () => (
      <Boundary name={t`The page`}>
        <App />
      </Boundary>
    )),
  );
  addEventListener('hashchange', reopen);
  // A resumed run shares its document with the first page, so Back alone loads nothing.
  addEventListener('popstate', () => wasHome() && location.reload());
  void loadFirstRun(run, left);
  if (currentMode() === 'real' && host().can.own && !hasClass())
    void import('../class/real-mode/report-progress').then((m) => m.reportProgress());
}

/** Reloads when a link is pasted into the URL of an open page. The current run stays saved. */
function reopen(): void {
  if (/^#(run|lab)=/.test(location.hash)) location.reload();
  else if (location.hash === CATALOG_HASH) setCatalog(true);
  else if (deskInUrl()) setDesk(deskInUrl());
}
