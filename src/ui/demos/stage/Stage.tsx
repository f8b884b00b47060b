/**
 * The stage: the main page in presentation mode, with one view, a terminal and a caption. A remote steps through a
 * show.
 */
import { showText } from './show-text.ts';
import { useEffect, useLayoutEffect, type CSSProperties } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Demo } from '../../../host/index.ts';
import { Canvas } from '../../workspace/Canvas.tsx';
import { Timeline } from '../../workspace/timeline/Timeline.tsx';
import { Boundary } from '../../errors/Boundary.tsx';
import { LazyInspector } from '../../views/inspector/LazyInspector.tsx';
import { usePreparedWhatIf } from '../../views/what-if/use-prepared.ts';
import { usePage } from '../../state/page-store.ts';
import { frontTerminal, sizeTerminals } from '../../terminal/terminal-session.ts';
import { TerminalPanel } from '../../terminal/TerminalPanel.tsx';
import { useFoldsPicture } from '../../terminal/use-work.ts';
import { whatIfQuestion } from '../what-if-question.ts';
import { shortcutActions, stopTyping } from './actions.ts';
import { BeatCaption, BeatPicture } from './Beat.tsx';
import { Caption } from './Caption.tsx';
import './main-stage.css';
import { Programme } from './Programme.tsx';
import { SpeakerNotes } from './SpeakerNotes.tsx';
import { StageBar } from './StageBar.tsx';
import { TITLE, startTyping, useStage } from '../../lab-state/stage-store.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { showsPuzzle, useLab } from '../../lab-state/lab-store.ts';
import { useAddress } from './use-address.ts';
import { useStageZoom } from './use-stage-zoom.ts';
import { useStageKeys } from './use-stage-keys.ts';

const LabPuzzle = lazyPart(() =>
  import('../../guide/puzzles/LabPuzzle.tsx').then((m) => m.LabPuzzle),
);

/** The view's zoom factor for each layout. Without a terminal, a 12 px label is 28 px at 1920x1080. */
const VIEW = { picture: 1.46, both: 0.85, terminal: 1 };
const TERMINAL_PX = 14;

export function Stage() {
  const { show, moment, curtain, panel, isTyping, isBlank, isSimple, size, notes } = useStage();
  const hasPuzzle = useLab(showsPuzzle) && !show?.moments[0]?.look && !curtain;
  const isFolded = useFoldsPicture();
  const parts = useStage(({ parts }) =>
    hasPuzzle ? 'picture' : isFolded && parts === 'both' ? 'terminal' : parts,
  );
  const hasError = usePage((s) => s.errorMessage !== '');
  const isExporting = useStage((s) => s.isRecordingVideo);
  const isOffScript = useStage((s) => s.isOffScript);
  const current = show?.moments[moment];
  const look = current?.look;
  const hasScene = isSimple && (curtain ?? show?.moments[0]?.look) !== undefined;
  const zoom = useStageZoom() * size;
  const viewZoom = zoom === size ? size : Math.max(size, VIEW[hasPuzzle ? 'both' : parts] * zoom);
  const card = curtain ?? (moment === TITLE && show?.title ? show : undefined);
  useStageKeys();
  useAddress();
  const demo = show?.demo;
  usePreparedWhatIf(demo?.whatIf ? demo : undefined);
  useLayoutEffect(() => sizeTerminals(Math.round(TERMINAL_PX * zoom)), [zoom]);
  useLayoutEffect(() => () => sizeTerminals(undefined), []);
  useEffect(() => {
    if (isTyping) frontTerminal().terminal.focus();
  }, [isTyping]);
  const asked = useStage((s) => (s.isAsking ? demo : undefined));
  const isCovered = (card ?? asked) !== undefined || panel === 'programme' || isExporting;
  return (
    <main
      className="stage"
      data-parts={parts}
      data-blank={isBlank}
      style={{ '--zoom': zoom, '--view-zoom': viewZoom } as CSSProperties}
    >
      <StageBar />
      {parts !== 'terminal' && (
        <div className="stage-view" inert={isCovered} onPointerDown={stopTyping}>
          {look && isSimple && <BeatPicture look={look} />}
          {hasPuzzle && <LabPuzzle isOnStage />}
          {!hasPuzzle && !hasScene && (
            <Canvas>
              <Timeline first={null} isFixed />
            </Canvas>
          )}
          <LazyInspector />
        </div>
      )}
      {parts !== 'picture' && <Terminals />}
      {look && !hasError && !isOffScript ? (
        <BeatCaption look={look} moment={current} />
      ) : (
        <Caption />
      )}
      {notes && <SpeakerNotes target={notes} />}
      {card && (
        <section className="stage-title" aria-label={t`Title`}>
          <h2>{showText(card.title)}</h2>
          {card.about !== '' && <p>{showText(card.about)}</p>}
          <p role="status">{curtain ? t`Preparing the swarm…` : t`Press → to start.`}</p>
        </section>
      )}
      {asked && <Question demo={asked} />}
      {panel === 'programme' && <Programme />}
      {panel === 'keys' && <Keys />}
    </main>
  );
}

function Terminals() {
  const { isTyping, isRecordingVideo } = useStage();
  return (
    <div
      className="stage-terminals"
      data-typing={isTyping}
      inert={isRecordingVideo}
      onClick={startTyping}
    >
      {/* Otherwise a newly active terminal would take keyboard focus. */}
      <div inert={!isTyping}>
        <Boundary name={t`The terminals`}>
          <TerminalPanel />
        </Boundary>
      </div>
    </div>
  );
}

/** The card after a demo's last beat. */
function Question({ demo }: { readonly demo: Demo }) {
  return (
    <section className="stage-title" aria-label={t`What if`}>
      <h2>{whatIfQuestion(demo)}</h2>
      <p role="status">{t`Press → to compare.`}</p>
    </section>
  );
}

function Keys() {
  return (
    <dl className="stage-keys" aria-label={t`Keys`}>
      {shortcutActions().map(({ shortcut, label }) => (
        <div key={label}>
          <dt translate="no">{shortcut?.text}</dt>
          <dd>{label}</dd>
        </div>
      ))}
    </dl>
  );
}
