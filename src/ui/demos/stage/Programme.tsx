/** The stage's menu: the current lab, the failure demos and the puzzles. It works with a presenter's remote. */
import { demoText, labText } from '../../../labs/index.ts';
import { t } from '../../../i18n/index.ts';
import { demoGroups } from '../../../host/index.ts';
import { SERIES } from '../../../labs/built-in/puzzle-labs.ts';
import { seriesWords } from '../../../model/puzzles/index.ts';
import { hasManual } from '../../kit/manual/links.ts';
import { puzzleUrl } from '../../guide/puzzles/links.ts';
import { startOver } from '../../guide/setup/open-lab.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setCatalog } from '../../state/page-store.ts';
import { showDemo } from './demo-show.ts';
import { showLab } from './lab-show.ts';
import { showText } from './show-text.ts';
import { putOn, showPanel, useStage } from '../../lab-state/stage-store.ts';

const focusFirst = (list: HTMLElement | null) => list?.querySelector('button')?.focus();

export function Programme() {
  const isReady = useCluster((s) => s.ready);
  const hasText = useLab((s) => s.lab.steps.length > 0);
  const title = useStage((s) => (s.curtain ?? s.show)?.title);
  if (!isReady) return null;
  return (
    <nav
      key={String(hasText)}
      className="stage-programme"
      aria-label={t`What to show`}
      ref={focusFirst}
    >
      <section>
        <h2>{t`Step by step`}</h2>
        {title !== undefined && (
          <button type="button" onClick={() => showPanel(undefined)}>
            {title === '' ? t`Return to the shared moment` : t`Return to “${showText(title)}”`}
          </button>
        )}
        {hasText && host().can.own && <LabChoice />}
        {host().can.own && (
          <button type="button" onClick={() => setCatalog(true)}>{t`Another lab`}</button>
        )}
        <button
          type="button"
          onClick={() => void showCluster()}
        >{t`Show the current cluster`}</button>
      </section>
      {currentMode() === 'simulated' &&
        demoGroups().map(([title, demos]) => (
          <section key={title}>
            <h2>{demoText(title)}</h2>
            {demos.map((demo) => (
              <button key={demo.name} type="button" onClick={() => void showDemo(demo)}>
                {demoText(demo.title)}
              </button>
            ))}
          </section>
        ))}
      {currentMode() === 'simulated' && hasManual() && (
        <section>
          <h2>{t`Puzzles`}</h2>
          {SERIES.map(({ protocol, puzzles }) => (
            <button
              key={protocol}
              type="button"
              onClick={() => window.open(`${puzzleUrl(puzzles[0]!)}&stage`)}
            >
              {seriesWords(protocol).title}
            </button>
          ))}
        </section>
      )}
    </nav>
  );
}

/** The cluster runs on from where the show has left it, without the rest of its script. */
async function showCluster(): Promise<void> {
  const script = useStage.getState().show?.script;
  await putOn(undefined);
  await script?.abandon();
}

function LabChoice() {
  const { lab, progress, isForeign } = useLab();
  const isUsed = useCluster((s) => s.play !== undefined) || progress.finished;
  // The remote would run unreviewed commands on real nodes.
  if (isForeign && currentMode() === 'real') return null;
  const isRestart = isUsed && !isForeign;
  return (
    <button
      type="button"
      className="stage-lab"
      onClick={() => (isRestart ? startOver() : void showLab())}
    >
      {labText(lab.title)}
      <small>
        {isRestart ? t`on a new cluster` : t`from step ${progress.step + 1} of ${lab.steps.length}`}
      </small>
    </button>
  );
}
