/** The page's frame: the top bar, notices, the desktop or phone layout, and dialogs. */
import { useEffect, useState, type ComponentType } from 'react';
import { t, translated } from '../../i18n/index.ts';
import { isLarge } from '../../api/index.ts';
import './App.css';
import { PAGE_ACTIONS } from '../state/page-actions.ts';
import { DropTarget } from './drop/DropTarget.tsx';
import { TopBar } from './bar/TopBar.tsx';
import { Boundary } from '../errors/Boundary.tsx';
import { FaultLine } from '../errors/FaultLine.tsx';
import { fetchParts, lazyPart } from '../errors/lazy-part.tsx';
import { holdInputDuringSetup } from '../guide/solutions/hold-input.ts';
import { Why } from '../guide/why/Why.tsx';
import { Palette, PaletteList } from './search/Palette.tsx';
import { UpdateLine } from './offline/UpdateLine.tsx';
import { keepPage } from './offline/updates.ts';
import { Desktop } from './panes/Desktop.tsx';
import { AssignmentBar } from './panes/Guide.tsx';
import { isAssigned, showsPuzzle, useLab } from '../lab-state/lab-store.ts';
import { Cards } from './phone/Cards.tsx';
import { useShownNote } from '../kit/Note.tsx';
import { useClearance } from '../terminal/use-clearance.ts';
import { useIsPhone } from '../kit/use-is-phone.ts';
import { currentMode, host } from '../state/cluster.ts';
import { changeMode } from '../state/mode.ts';
import { announce, saveMyFiles } from '../terminal/editor/downloads.ts';
import { applyNotice, useCluster } from '../state/cluster-store.ts';
import { usePage } from '../state/page-store.ts';
import { copyText } from '../kit/clipboard.ts';
import { useRuns } from '../state/run/runs-state.ts';
import { useIsCalm } from '../state/screen-store.ts';
import { useSeek } from '../state/seek.ts';
import { ReplayProgress, StallNotice, WaitingNote, WayBack } from '../sharing/StallNotice.tsx';
import { RunLine } from '../runs/RunLine.tsx';
import { followWork } from '../workspace/follow-work.ts';
import { usePageKeys } from '../state/page-keys.ts';

/** Lazy-loaded code is prefetched after this delay, once the page has settled. */
const PREFETCH_AFTER_MS = 2500;
const Help = lazyPart(() => import('./help/Help.tsx').then((m) => m.Help));
const Classroom = lazyPart(() =>
  import('../class/real-mode/Classroom.tsx').then((m) => m.Classroom),
);
const Desk = lazyPart(() => import('../class/student/Desk.tsx').then((m) => m.Desk));
const Catalog = lazyPart(() => import('../catalog/Catalog.tsx').then((m) => m.Catalog));
const MyRuns = lazyPart(() => import('./RunList.tsx').then((m) => m.RunList));
const Share = lazyPart(() => import('../sharing/Share.tsx').then((m) => m.Share));
const RunBuild = lazyPart(() => import('../sharing/RunBuild.tsx').then((m) => m.RunBuild));
const Sizes = lazyPart(() => import('../views/large/Sizes.tsx').then((m) => m.SizesDialog));
const Starting = lazyPart(() => import('../views/large/Starting.tsx').then((m) => m.Starting));
const LabPuzzle = lazyPart(() => import('../guide/puzzles/LabPuzzle.tsx').then((m) => m.LabPuzzle));
const Stage = lazyPart(() => import('../demos/stage/Stage.tsx').then((m) => m.Stage));

function Notice({ text }: { readonly text: string }) {
  const isConnected = useCluster((s) => s.ready && !s.offline);
  const saves = isConnected && currentMode() === 'real' && host().can.own;
  return (
    <p className="app-notice" role="status">
      {text.split('\n').map(translated).join(' ')}
      {saves && (
        <button
          type="button"
          title={t`Download the home directories of all nodes as one archive`}
          onClick={() => announce(saveMyFiles())}
        >{t`Save my files`}</button>
      )}
      {isConnected && (
        <button type="button" onClick={() => applyNotice('', false)}>{t`Dismiss`}</button>
      )}
    </p>
  );
}

/** Whether a large cluster is starting. */
function useIsStarting(): boolean {
  // A resumed run has its own progress, which doesn't cover the page.
  const isResumed = useRuns((s) => !!s.wentOn);
  return useCluster(
    (s) => !s.failure && (s.ready ? !!s.forming : !isResumed && isLarge(s.model.nodes.length)),
  );
}

export function App() {
  const guideOpen = usePage((s) => s.guideOpen);
  const paletteOpen = usePage((s) => s.paletteOpen);
  const helpOpen = usePage((s) => s.helpOpen);
  const shareOpen = usePage((s) => s.shareOpen);
  const classOpen = usePage((s) => s.classOpen);
  const runsOpen = usePage((s) => s.runsOpen);
  const catalogOpen = usePage((s) => s.catalogOpen && host().can.own);
  const stageOpen = usePage((s) => s.stageOpen);
  const failure = useCluster((s) => s.failure);
  const notice = useCluster((s) => s.notice);
  const ready = useCluster((s) => s.ready);
  const sizesOpen = usePage((s) => s.sizesOpen);
  const isStarting = useIsStarting();
  const phone = useIsPhone();
  const isCalm = useIsCalm();
  usePageKeys(PAGE_ACTIONS);
  useEffect(holdInputDuringSetup, []);
  useEffect(followWork, []);
  useEffect(() => {
    const timer = setTimeout(() => void PaletteList.fetch(), PREFETCH_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    if (!ready) return;
    const timer = setTimeout(() => void fetchParts().then(keepPage), PREFETCH_AFTER_MS);
    return () => clearTimeout(timer);
  }, [ready]);
  return (
    <div
      className="app"
      data-guide={guideOpen ? 'open' : 'folded'}
      data-phone={phone}
      data-calm={isCalm}
    >
      {!stageOpen && <TopBar phone={phone} />}
      {failure !== undefined && <Failure message={failure} />}
      {failure === undefined && notice !== '' && <Notice text={notice} />}
      {failure === undefined && notice === '' && <StallNotice />}
      {stageOpen && (
        <Boundary name={t`The stage`}>
          <Stage />
        </Boundary>
      )}
      {!stageOpen && <Workspace phone={phone} />}
      {stageOpen && <Why isFloating />}
      <BuildNotice />
      <Corner isWaitingShown={failure === undefined && !isStarting} />
      <Overlay name={t`The search dialog`} open={paletteOpen} Part={Palette} />
      <Overlay name={t`The help`} open={helpOpen} Part={Help} />
      <Overlay name={t`The Share dialog`} open={shareOpen} Part={Share} />
      <Overlay name={t`The list of runs`} open={runsOpen} Part={MyRuns} />
      <Overlay name={t`The lab catalog`} open={catalogOpen} Part={Catalog} />
      <Overlay name={t`The list of sizes`} open={sizesOpen} Part={Sizes} />
      <Overlay name={t`The progress`} open={isStarting && !stageOpen} Part={Starting} />
      <Overlay name={t`The class list`} open={classOpen} Part={Classroom} />
    </div>
  );
}

/** The place of the page's notes. */
function Corner({ isWaitingShown }: { readonly isWaitingShown: boolean }) {
  const hasDesk = usePage((s) => s.desk !== undefined);
  const isOnStage = usePage((s) => s.stageOpen);
  const [place, setPlace] = useState<HTMLElement | null>(null);
  useClearance(useShownNote() === undefined || isOnStage ? null : place);
  return (
    <div className="app-corner" ref={setPlace}>
      <FaultLine />
      {isWaitingShown && <WaitingNote />}
      <RunLine progress={<ReplayProgress />} />
      <UpdateLine />
      <DropTarget />
      <Overlay name={t`The assignment`} open={hasDesk} Part={Desk} />
    </div>
  );
}

function Workspace({ phone }: { readonly phone: boolean }) {
  const isInAssignment = useLab(isAssigned);
  const isInLab = usePage((s) => s.guide === 'lab');
  if (!useLab(showsPuzzle) || !isInLab) return phone ? <Cards /> : <Desktop />;
  return (
    <Boundary name={t`The puzzle`}>
      <LabPuzzle>{isInAssignment && <AssignmentBar />}</LabPuzzle>
    </Boundary>
  );
}

function BuildNotice() {
  const applies = useSeek((s) => s.isOlder || (s.homeless ?? s.strayedAt) !== undefined);
  return <Overlay name={t`The version notice`} open={applies} Part={RunBuild} />;
}

interface OverlayProps {
  readonly name: string;
  readonly open: boolean;
  readonly Part: ComponentType;
}

/** A dialog with its own error boundary. It is mounted only while it is open. */
function Overlay({ name, open, Part }: OverlayProps) {
  if (!open) return null;
  return (
    <Boundary name={name} isHidden>
      <Part />
    </Boundary>
  );
}

function Failure({ message }: { readonly message: string }) {
  if (currentMode() === 'real') {
    return (
      <div className="app-failure" role="alert">
        <strong>{t`No real cluster is available.`}</strong> {translated(message)}.
        <button type="button" onClick={() => location.reload()}>{t`Try again`}</button>
        <button
          type="button"
          onClick={() => changeMode('simulated')}
        >{t`Use the simulator`}</button>
      </div>
    );
  }
  return (
    <div className="app-failure" role="alert">
      <strong>{t`The cluster stopped.`}</strong> {translated(message)}.{' '}
      {t`Reload the page to start a new one. The report includes the seed and the time.`}
      <button type="button" onClick={() => void copyText(message)}>{t`Copy the report`}</button>
      <WayBack />
    </div>
  );
}
