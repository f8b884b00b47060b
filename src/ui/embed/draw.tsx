/** Renders an embed: a view, a terminal or both, with its own cluster. */
import { t } from '../../i18n/index.ts';
import { isLarge } from '../../api/index.ts';
import { Boundary } from '../errors/Boundary.tsx';
import { reloadWith } from '../errors/reload.ts';
import { watchPage } from '../errors/watch-page.ts';
import { startSession } from '../state/cluster.ts';
import { setView, showTerminal } from '../state/page-store.ts';
import { followBranches } from '../state/branches.ts';
import { followSeeks } from '../state/seek.ts';
import { reopen } from '../runs/way-back.ts';
import { followLargeCluster } from '../views/large/follow-lazily.ts';
import { Embedded } from './Embedded.tsx';
import { checkAttributes } from './mistakes.ts';
import { embedOptions } from './options.ts';
import { firstWanted, keepPace, watchSight } from './pace.ts';
import { listenToPage } from './port.ts';
import { begin } from './start-state.ts';
import { listenToTerminals } from './wait-for.ts';
import { renderPage } from '../kit/render.tsx';

export function draw(place: HTMLElement): void {
  const options = embedOptions(location);
  if (options.view) setView(options.view);
  showTerminal(options.node);
  const hasRun = typeof options.run === 'object';
  checkAttributes(new URLSearchParams(location.search), hasRun ? Infinity : options.session.nodes);
  watchPage();
  watchSight();
  const started = firstWanted().then(async () => {
    const { run, session } = options;
    if (
      isLarge(session.nodes) &&
      !(await import('../views/large/admit.tsx')).admit(place, session.nodes)
    )
      // untranslated: an error of the embed API
      throw new Error('This cluster is too large for this device.');
    void startSession(session, typeof run === 'object' ? session.nodes : undefined);
    followSeeks();
    followBranches();
    reloadWith(reopen);
    followLargeCluster();
    listenToTerminals();
    renderPage(place, () => (
      <Boundary name={t`The cluster`}>
        <Embedded options={options} />
      </Boundary>
    ));
    await begin(options);
    keepPace();
  });
  listenToPage(started);
}
