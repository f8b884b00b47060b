/** The page's frame: bar, guide, canvas, terminals, inspector, timeline (visual guide, "Layout"). */
import { useEffect, useRef, type ComponentType } from 'react';
import { Group, Panel, type GroupImperativeHandle } from 'react-resizable-panels';
import './App.css';
import { DropTarget } from './archive/DropTarget';
import { TopBar } from './bar/TopBar';
import { Canvas } from './canvas/Canvas';
import { First } from './canvas/First';
import { Boundary } from './faults/Boundary';
import { FaultLine } from './faults/FaultLine';
import { fetchParts, lazyPart } from './faults/lazy-part';
import { Guide } from './guide/Guide';
import { LazyInspector } from './inspector/LazyInspector';
import { Palette, PaletteList } from './palette/Palette';
import { UpdateLine } from './offline/UpdateLine';
import { keepPage } from './offline/updates';
import { PaneSeparator } from './panes/PaneSeparator';
import { Cards } from './phone/Cards';
import { useIsPhone } from './phone/use-is-phone';
import { currentMode, host } from './state/cluster';
import { aboutCluster, changeMode } from './state/mode';
import { useCluster } from './state/cluster-store';
import { usePage } from './state/page-store';
import { copyText } from './share/clipboard';
import { RunMachines } from './share/RunMachines';
import { StallNotice, WaitingNote, WayBack } from './share/StallNotice';
import { RunLine } from './runs/RunLine';
import { usePageKeys } from './state/page-keys';
import { TerminalPanel } from './terminal/TerminalPanel';
import { Timeline } from './timeline/Timeline';

/** The palette's commands come once the page stands still. */
const PALETTE_AFTER_MS = 2500;
const Help = lazyPart(() => import('./help/Help').then((m) => m.Help));
const Classroom = lazyPart(() => import('./classroom/Classroom').then((m) => m.Classroom));
const LabMap = lazyPart(() => import('./map/LabMap').then((m) => m.LabMap));
const MyRuns = lazyPart(() => import('./runs/MyRuns').then((m) => m.MyRuns));
const Share = lazyPart(() => import('./share/Share').then((m) => m.Share));
const Stage = lazyPart(() => import('./stage/Stage').then((m) => m.Stage));

function Notice({ text }: { readonly text: string }) {
  const isConnected = useCluster((s) => s.ready && !s.offline);
  const saves = isConnected && currentMode() === 'real' && host().can.own;
  return (
    <p className="app-notice" role="status">
      {text}
      {saves && (
        <a href={aboutCluster('/files')} title="The home folders of all nodes, in one archive">
          Save my files
        </a>
      )}
    </p>
  );
}

export function App() {
  const guideOpen = usePage((s) => s.guideOpen);
  const paletteOpen = usePage((s) => s.paletteOpen);
  const helpOpen = usePage((s) => s.helpOpen);
  const shareOpen = usePage((s) => s.shareOpen);
  const classOpen = usePage((s) => s.classOpen);
  const runsOpen = usePage((s) => s.runsOpen);
  const mapOpen = usePage((s) => s.mapOpen && host().can.own);
  const stageOpen = usePage((s) => s.stageOpen);
  const failure = useCluster((s) => s.failure);
  const notice = useCluster((s) => s.notice);
  const ready = useCluster((s) => s.ready);
  const phone = useIsPhone();
  usePageKeys();
  useEffect(() => {
    const timer = setTimeout(() => void PaletteList.fetch(), PALETTE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    if (!ready) return;
    const timer = setTimeout(() => void fetchParts().then(keepPage), PALETTE_AFTER_MS);
    return () => clearTimeout(timer);
  }, [ready]);
  return (
    <div className="app" data-guide={guideOpen ? 'open' : 'folded'} data-phone={phone}>
      {!stageOpen && <TopBar phone={phone} />}
      {failure !== undefined && <Failure message={failure} />}
      {failure === undefined && notice !== '' && <Notice text={notice} />}
      {failure === undefined && notice === '' && <StallNotice />}
      {stageOpen && (
        <Boundary name="The stage">
          <Stage />
        </Boundary>
      )}
      {!stageOpen && (phone ? <Cards /> : <Desk />)}
      <FaultLine />
      {!phone && !stageOpen && (
        <Boundary name="The timeline">
          <Timeline />
        </Boundary>
      )}
      <RunMachines />
      <div className="app-corner">
        {failure === undefined && <WaitingNote />}
        <RunLine />
        <UpdateLine />
        <DropTarget />
      </div>
      <Overlay name="The command palette" open={paletteOpen} Part={Palette} />
      <Overlay name="The help" open={helpOpen} Part={Help} />
      <Overlay name="The sharing of runs" open={shareOpen} Part={Share} />
      <Overlay name="The list of runs" open={runsOpen} Part={MyRuns} />
      <Overlay name="The map of the labs" open={mapOpen} Part={LabMap} />
      <Overlay name="The class" open={classOpen} Part={Classroom} />
    </div>
  );
}

interface OverlayProps {
  readonly name: string;
  readonly open: boolean;
  readonly Part: ComponentType;
}

/** What lies over the page while it is open, and is drawn anew when it is opened again. */
function Overlay({ name, open, Part }: OverlayProps) {
  if (!open) return null;
  return (
    <Boundary name={name} isHidden>
      <Part />
    </Boundary>
  );
}

function Desk() {
  const group = useRef<GroupImperativeHandle>(null);
  return (
    <main className="app-middle">
      <Boundary name="The guide">
        <Guide />
      </Boundary>
      <div className="app-centre">
        <Group orientation="vertical" groupRef={group}>
          <Panel defaultSize="72%" minSize="15%" className="app-canvas">
            <Canvas first={<First />} />
            <LazyInspector />
          </Panel>
          <PaneSeparator
            group={group}
            winner="terminals"
            label="Height of the terminals"
            className="app-separator"
          />
          <Panel id="terminals" defaultSize="28%" minSize="15%" className="app-terminals">
            <Boundary name="The terminals">
              <TerminalPanel />
            </Boundary>
          </Panel>
        </Group>
      </div>
    </main>
  );
}

function Failure({ message }: { readonly message: string }) {
  if (currentMode() === 'real') {
    return (
      <div className="app-failure" role="alert">
        <strong>No real cluster is here.</strong> {message}.
        <button type="button" onClick={() => location.reload()}>
          Ask for one again
        </button>
        <button type="button" onClick={() => changeMode('simulated')}>
          Use the simulator
        </button>
      </div>
    );
  }
  return (
    <div className="app-failure" role="alert">
      <strong>The cluster stopped.</strong> {message}. Reload the page for a new one; the report
      holds the seed and the instant.
      <button type="button" onClick={() => void copyText(message)}>
        Copy the report
      </button>
      <WayBack />
    </div>
  );
}
