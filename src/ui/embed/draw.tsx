/** Renders an embed: a view, a terminal or both, with its own cluster. */
import { t } from '../../i18n';
import { isLarge } from '../../api';
import { Boundary } from '../errors/Boundary';
import { reloadWith } from '../errors/reload';
import { watchPage } from '../errors/watch-page';
import { startSession } from '../state/cluster';
import { setView, showTerminal } from '../state/page-store';
import { followBranches } from '../state/branches';
import { followSeeks } from '../state/seek';
import { reopen } from '../runs/way-back';
import { followLargeCluster } from '../views/large/follow-lazily';
import { Embedded } from './Embedded';
import { checkAttributes } from './mistakes';
import { embedOptions } from './options';
import { firstWanted, keepPace, watchSight } from './pace';
import { listenToPage } from './port';
import { begin } from './start-state';
import { listenToTerminals } from './wait-for';
import { renderPage } from '../kit/render';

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
      !(await import('../views/large/admit')).admit(place, session.nodes)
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
