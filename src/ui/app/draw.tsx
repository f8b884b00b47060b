/** Renders the page and opens the run in the URL, if any. */
import { flushSync } from 'react-dom';
import { t } from '../../i18n/index.ts';
import { App } from './App.tsx';
import { loadFirstRun } from './load-first-run.ts';
import { wasHome } from './welcome/is-home.ts';
import { Boundary } from '../errors/Boundary.tsx';
import { reloadWith } from '../errors/reload.ts';
import { watchPage } from '../errors/watch-page.ts';
import { viewLeft, type TabRun } from '../state/run/tab-run.ts';
import { showView } from '../runs/view.ts';
import { reopen as reloadWithRun } from '../runs/way-back.ts';
import { followLargeCluster } from '../views/large/follow-lazily.ts';
import { currentMode, host } from '../state/cluster.ts';
import { hasClass } from '../state/mode.ts';
import { CATALOG_HASH, deskInUrl, setCatalog, setDesk } from '../state/page-store.ts';
import { followBranches } from '../state/branches.ts';
import { followSeeks } from '../state/seek.ts';
import { frontTerminal } from '../terminal/terminal-session.ts';
import { renderPage } from '../kit/render.tsx';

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
    void import('../class/real-mode/report-progress.ts').then((m) => m.reportProgress());
}

/** Reloads when a link is pasted into the URL of an open page. The current run stays saved. */
function reopen(): void {
  if (/^#(run|lab)=/.test(location.hash)) location.reload();
  else if (location.hash === CATALOG_HASH) setCatalog(true);
  else if (deskInUrl()) setDesk(deskInUrl());
}
