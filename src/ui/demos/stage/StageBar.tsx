/** The bar above the stage: title, progress, clock, and buttons for mouse and touch. */
import { showText } from './show-text.ts';
import {
  ChevronLeft,
  ChevronRight,
  Keyboard,
  List,
  NotebookText,
  RotateCcw,
  Share2,
  Split,
  X,
} from 'lucide-react';
import { formatNumber, t } from '../../../i18n/index.ts';
import { applicable } from '../../kit/controls/action.ts';
import { hostCan } from '../../state/page-actions.ts';
import { Clock } from '../../workspace/Clock.tsx';
import { looksPaused, useCluster } from '../../state/cluster-store.ts';
import { BeatTime } from './Beat.tsx';
import { endVideo, TITLE, useStage } from '../../lab-state/stage-store.ts';
import { STAGE_ACTIONS } from './actions.ts';
import { LanguageMenu } from '../../kit/translation/LanguageMenu.tsx';

const buttons = () => [
  { ...STAGE_ACTIONS.back, applies: hostCan('rewind'), Icon: ChevronLeft },
  { ...STAGE_ACTIONS.next, Icon: ChevronRight },
  { ...STAGE_ACTIONS.replay, Icon: RotateCcw },
  { ...STAGE_ACTIONS.choose, Icon: List },
  { ...STAGE_ACTIONS.share, Icon: Share2 },
  { ...STAGE_ACTIONS.whatIf, Icon: Split },
  { ...STAGE_ACTIONS.notes, Icon: NotebookText },
  { ...STAGE_ACTIONS.keys, Icon: Keyboard },
  { ...STAGE_ACTIONS.leave, Icon: X },
];

export function StageBar() {
  const { show, moment, isRecordingVideo, videoProgress, isTyping, curtain, isOffScript } =
    useStage();
  const speed = useCluster((s) => s.clock.speed);
  const isPaused = useCluster(looksPaused);
  const isHeld = useStage((s) => s.isHeld) && isPaused;
  const count = show?.moments.length ?? 0;
  const { heading, look } = show?.moments[moment] ?? {};
  const isDemo = (curtain ?? show?.moments[0]?.look) !== undefined;
  const pace = speed === 1 ? '' : Number.isFinite(speed) ? `${formatNumber(speed)}×` : t`fast`;
  return (
    <header className="stage-bar" data-demo={isDemo}>
      <h1 className="stage-name">
        {(moment !== TITLE && showText(show?.title)) || /* untranslated: a name */ 'Drydock'}
        {heading !== undefined && <span>{showText(heading)}</span>}
      </h1>
      <p className="stage-note" role="status">
        {isRecordingVideo && (
          <>
            {t`Exporting video…`}
            <progress aria-label={t`Export progress`} max={100} value={videoProgress} />
            <button type="button" onClick={endVideo}>{t`Cancel`}</button>
          </>
        )}
        {isTyping
          ? t`Typing in the terminal. Press F6 to stop.`
          : isOffScript && t`Press → or ← to return to the script.`}
      </p>
      {look && !isOffScript && <BeatTime look={look} />}
      {(!isDemo || isOffScript || isHeld) && (
        <p className="stage-time">
          <span data-paused={isPaused}>{isPaused ? t`Paused` : pace}</span> <Clock />
        </p>
      )}
      <div
        className="stage-buttons"
        inert={isRecordingVideo}
        onMouseDown={(event) => event.preventDefault()}
      >
        <LanguageMenu />
        {applicable(buttons()).map(({ label, Icon, run }) => (
          <button key={label} type="button" aria-label={label} title={label} onClick={run}>
            <Icon size={16} aria-hidden />
          </button>
        ))}
      </div>
      {count > 1 && <progress aria-label={t`Moments`} max={count} value={moment + 1} />}
    </header>
  );
}
