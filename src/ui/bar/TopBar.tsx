/** The slim bar at the top: name, scene, time controls, commands, theme, help. */
import {
  CircleQuestionMark,
  Command,
  History,
  Moon,
  PanelLeft,
  Presentation,
  Share2,
  Sun,
  Users,
} from 'lucide-react';
import { currentMode, host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import {
  setClass,
  setHelp,
  setPalette,
  setRuns,
  setShare,
  setTheme,
  takeStage,
  toggleGuide,
  usePage,
} from '../state/page-store';
import { hasClass } from '../state/mode';
import { PALETTE_KEY } from '../state/page-keys';
import './bar.css';
import { ModeSwitch } from './ModeSwitch';
import { TimeControls } from './TimeControls';

export function TopBar({ phone }: { readonly phone: boolean }) {
  return (
    <header className="bar">
      <div className="bar-name">
        <img src="./icon.svg" width={22} height={22} alt="" />
        <strong>Drydock</strong>
        <ModeSwitch />
      </div>
      <TimeControls phone={phone} />
      <div className="bar-end">
        {!phone && <GuideButton />}
        {!phone && currentMode() === 'simulated' && <RunsButton />}
        {hasClass() && currentMode() === 'real' ? <ClassButton /> : <ShareButton />}
        <button
          type="button"
          className="bar-button"
          aria-label="Commands"
          aria-keyshortcuts={PALETTE_KEY.name}
          onClick={() => setPalette(true)}
        >
          <Command size={14} aria-hidden /> <span>Commands</span> <kbd>{PALETTE_KEY.text}</kbd>
        </button>
        {!phone && <StageButton />}
        <ThemeButton />
        <HelpButton />
      </div>
    </header>
  );
}

function GuideButton() {
  const open = usePage((s) => s.guideOpen);
  const label = open ? 'Fold the guide' : 'Unfold the guide';
  return (
    <button
      type="button"
      className="bar-button"
      onClick={toggleGuide}
      aria-label={label}
      aria-expanded={open}
      title={label}
    >
      <PanelLeft size={16} aria-hidden />
    </button>
  );
}

/** A run of real engines cannot be shared: the teacher's list of clusters stands in its place. */
function ClassButton() {
  const open = usePage((s) => s.classOpen);
  return (
    <button
      type="button"
      className="bar-button"
      aria-label="Class"
      aria-expanded={open}
      title="The clusters of your class"
      onClick={() => setClass(!open)}
    >
      <Users size={14} aria-hidden /> <span>Class</span>
    </button>
  );
}

function RunsButton() {
  const open = usePage((s) => s.runsOpen);
  return (
    <button
      type="button"
      className="bar-button"
      aria-expanded={open}
      title="The runs that this browser keeps"
      onClick={() => setRuns(!open)}
    >
      <History size={14} aria-hidden /> <span>My runs</span>
    </button>
  );
}

function ShareButton() {
  const open = usePage((s) => s.shareOpen);
  const can = useCluster((s) => s.ready && host().can.rewind);
  return (
    <button
      type="button"
      className="bar-button"
      aria-label="Share"
      aria-expanded={open}
      title={can ? 'A link to this run, as it stands' : 'A run of real engines cannot be repeated'}
      disabled={!can}
      onClick={() => setShare(!open)}
    >
      <Share2 size={14} aria-hidden /> <span>Share</span>
    </button>
  );
}

function StageButton() {
  return (
    <button
      type="button"
      className="bar-button"
      aria-label="Stage"
      title="Stage: full screen, large type, a presenter's remote"
      onClick={takeStage}
    >
      <Presentation size={16} aria-hidden />
    </button>
  );
}

function ThemeButton() {
  const theme = usePage((s) => s.theme);
  const other = theme === 'dark' ? 'light' : 'dark';
  return (
    <button
      type="button"
      className="bar-button bar-theme"
      aria-label={`Change to ${other}`}
      title={`Change to ${other}`}
      onClick={() => setTheme(other)}
    >
      {theme === 'dark' ? <Sun size={16} aria-hidden /> : <Moon size={16} aria-hidden />}
    </button>
  );
}

function HelpButton() {
  const open = usePage((s) => s.helpOpen);
  return (
    <button
      type="button"
      className="bar-button"
      aria-label="Help"
      aria-expanded={open}
      title="Help: signs and keys"
      onClick={() => setHelp(!open)}
    >
      <CircleQuestionMark size={16} aria-hidden />
    </button>
  );
}
