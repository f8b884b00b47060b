/** The stage's actions. Talks (keys.ts) use the same keys for the actions they share. */
import { inContext, localized, t } from '../../../i18n/index.ts';
import { applicable, plainKeys, type Action } from '../../kit/controls/action.ts';
import { PAGE_ACTIONS, TIME_ACTIONS, hostCan } from '../../state/page-actions.ts';
import { CLEAR_FAULTS } from '../../views/menu/actions.ts';
import { viewList } from '../../views/navigation/table.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { lastChange } from '../../state/command-store.ts';
import { showError, select, setShare, setStage, setView, usePage } from '../../state/page-store.ts';
import { seekBack, seeksFinished, seekToPresent } from '../../state/seek.ts';
import { chaos, leaderName } from '../../state/session.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';
import { openWhatIf } from '../../views/what-if/open.tsx';
import { surviveTranslation } from '../../kit/translation/survive.ts';
import { abandonDemo } from './scripted-show.ts';
import {
  TITLE,
  attachNotes,
  endTyping,
  goTo,
  holdMoment,
  improvise,
  isAtQuestion,
  isAtTitle,
  playAgain,
  putOn,
  resetStage,
  resizeText,
  showDemoPicture,
  showFullView,
  showPanel,
  showParts,
  startTyping,
  toggleBlank,
  turn,
  useStage,
  type StageState,
} from '../../lab-state/stage-store.ts';

const SPEEDS = [1, 10, 0.1];
// untranslated: values of KeyboardEvent.key
const HOME = ['Home'];
// untranslated: as above
const ENTER = ['Enter'];
// untranslated: as above
const ESCAPE = ['Escape'];
const PARTS = ['both', 'terminal', 'picture'] as const;

const after = <T>(all: readonly T[], one: T): T => all[(all.indexOf(one) + 1) % all.length]!;
const canRewind = hostCan('rewind');
const canPace = hostCan('pacing');
const canBreak = hostCan('own');
/** A demo is being rehearsed, which any input would spoil. */
const isPreparing = () => useStage.getState().curtain !== undefined;
const hasShow = () => isPreparing() || useStage.getState().show !== undefined;
const NOTICE_MS = 4000;
const VIEW_DIGITS = viewList.slice(0, 9).map((_view, i) => String(i + 1));

const playbackActions = () =>
  ({
    next: {
      label: t`Next`,
      shortcut: plainKeys(t`PageDown → Space`, ['PageDown', 'ArrowRight', ' ']),
      run: next,
    },
    back: { label: t`Back`, shortcut: plainKeys(t`PageUp ←`, ['PageUp', 'ArrowLeft']), run: back },
    replay: {
      label: t`Replay this moment`,
      shortcut: plainKeys('R'),
      applies: canRewind,
      run: replay,
    },
    title: {
      label: t`Go to the title`,
      // translators: The label on a keyboard.
      shortcut: plainKeys(inContext('key')`Home`, HOME),
      applies: () => canRewind() && hasShow(),
      run: () => {
        showPanel(undefined);
        goTo(TITLE);
      },
    },
    choose: {
      label: t`Choose what to show`,
      shortcut: plainKeys('L'),
      run: () => togglePanel('programme'),
    },
    pause: {
      ...TIME_ACTIONS.pause,
      label: t`Pause or resume`,
      shortcut: plainKeys('P'),
      run: togglePause,
      applies: () => canPace() && !isPreparing(),
    },
    speed: {
      label: t`Change speed: 1×, 10×, 0.1×`,
      shortcut: plainKeys('X'),
      applies: () => canPace() && !isPreparing(),
      run: changePace,
    },
    crash: {
      label: t`Crash the leader`,
      shortcut: plainKeys('K'),
      applies: canBreak,
      run: () => toLeader('crash'),
    },
    isolate: {
      label: t`Isolate the leader`,
      shortcut: plainKeys('I'),
      applies: canBreak,
      run: () => toLeader('partition'),
    },
    clearFaults: {
      ...CLEAR_FAULTS,
      shortcut: plainKeys('M'),
      run: () => inject(() => chaos('mend')),
    },
  }) satisfies Record<string, Action>;

const viewActions = () =>
  ({
    view: {
      label: t`Switch views`,
      shortcut: plainKeys(t`1 to ${VIEW_DIGITS.length}`, VIEW_DIGITS),
      run: (press) => {
        showFullView();
        setView(viewList[Number(press?.key ?? 1) - 1]![0]);
      },
    },
    app: {
      label: t`Switch to the App view`,
      shortcut: plainKeys('A'),
      run: () => {
        showFullView();
        setView('app');
      },
    },
    picture: {
      label: t`Return to the demo’s picture`,
      shortcut: plainKeys('0'),
      run: showDemoPicture,
    },
  }) satisfies Record<string, Action>;

const screenActions = () =>
  ({
    whatIf: {
      label: t`What if: compare two copies of the cluster`,
      shortcut: plainKeys('W'),
      applies: canRewind,
      run: askWhatIf,
    },
    notes: { label: t`Open the speaker notes`, shortcut: plainKeys('N'), run: openNotes },
    parts: {
      label: t`Show the view, the terminal or both`,
      shortcut: plainKeys('C'),
      run: () => showParts(after(PARTS, useStage.getState().parts)),
    },
    type: {
      label: t`Type in the terminal (F6 to stop)`,
      // translators: The label on a keyboard.
      shortcut: plainKeys(inContext('key')`Return`, ENTER),
      applies: () => !isPreparing(),
      run: startTyping,
    },
    share: {
      label: t`Share this moment as a link or video`,
      shortcut: plainKeys('S'),
      applies: () => canRewind() && !isPreparing(),
      run: () => setShare(true),
    },
    // A remote's start button sends F5.
    fullScreen: {
      label: t`Toggle full screen`,
      shortcut: plainKeys('F', ['F', 'F5']),
      run: fillScreen,
    },
    textSize: {
      label: t`Change the text size`,
      shortcut: plainKeys('+ −', ['+', '=', '-']),
      run: (press) => resizeText(press?.key === '-' ? -1 : 1),
    },
    theme: {
      ...PAGE_ACTIONS.theme,
      label: t`Switch between dark and light`,
      shortcut: plainKeys('T'),
    },
    blank: { label: t`Blank the screen`, shortcut: plainKeys('B', ['B', '.']), run: toggleBlank },
    keys: {
      label: t`Show the shortcuts`,
      shortcut: plainKeys('?'),
      run: () => togglePanel('keys'),
    },
    escape: {
      label: t`Close the panel, or leave the stage`,
      // translators: The label on a keyboard.
      shortcut: plainKeys(inContext('key')`Escape`, ESCAPE),
      run: escape,
    },
    leave: { label: t`Leave the stage`, run: leaveStage },
  }) satisfies Record<string, Action>;

export const STAGE_ACTIONS = localized(() => ({
  ...playbackActions(),
  ...viewActions(),
  ...screenActions(),
}));

export const shortcutActions = (): Action[] =>
  applicable<Action>(Object.values(STAGE_ACTIONS)).filter(({ shortcut }) => shortcut);

function togglePanel(panel: StageState['panel']): void {
  showPanel(useStage.getState().panel === panel ? undefined : panel);
}

function next(): void {
  showPanel(undefined);
  if (isAtQuestion()) askWhatIf();
  else if (hasShow()) turn(1);
  else if (useCluster.getState().knownUntil === undefined) showPanel('programme');
  else void seekToPresent();
}

/** Without a show, this undoes the last change. Going back from the very start opens the list. */
function back(): void {
  showPanel(undefined);
  if (hasShow() && !isAtTitle()) turn(-1);
  else if (!hasShow() && canRewind() && lastChange()) rewindChange();
  else showPanel('programme');
}

function rewindChange(): void {
  showError('');
  seekBack();
}

function replay(): void {
  if (hasShow()) return playAgain();
  // After a rewind, the change to play lies ahead.
  if (useCluster.getState().knownUntil === undefined || !useCluster.getState().clock.paused) {
    if (!lastChange()) return notice(t`There is nothing to replay yet.`);
    rewindChange();
  }
  void seeksFinished().then(() => host().resume());
}

/** Shows a message that is true only for now. */
function notice(message: string): void {
  showError(message);
  setTimeout(() => usePage.getState().errorMessage === message && showError(''), NOTICE_MS);
}

export function stopTyping(): void {
  frontTerminal().terminal.blur();
  endTyping();
}

/** The cluster resumes from its current state, without the rest of a demo. */
function leaveStage(): void {
  const { show } = useStage.getState();
  void putOn(undefined).then(async () => {
    resetStage();
    if (currentMode() !== 'simulated') return;
    await syncState();
    if (show?.script && useCluster.getState().play?.state === 'running') await abandonDemo();
    else host().resume();
  });
  setStage(false);
  if (document.fullscreenElement) void document.exitFullscreen();
}

function escape(): void {
  const { panel, isBlank } = useStage.getState();
  if (panel !== undefined || isBlank) showPanel(undefined);
  else if (usePage.getState().selection) select(undefined);
  else leaveStage();
}

/** Opens the demo's own what-if, or else forks the cluster at this moment. */
function askWhatIf(): void {
  const { show, curtain } = useStage.getState();
  const demo = (curtain ?? show)?.demo;
  if (demo?.whatIf) openWhatIf(demo.whatIf, demo);
  else openWhatIf();
}

function openNotes(): void {
  const notes = open('', 'drydock-notes', 'popup,width=720,height=640');
  if (!notes) return showError(t`The browser blocked the notes. Allow pop-ups for this page.`);
  surviveTranslation(notes);
  // untranslated: CSS
  notes.document.body.style.cssText =
    'margin: 24px; font: 20px/1.4 system-ui; overflow-wrap: anywhere';
  attachNotes(notes);
}

/** Running on from the end of a scripted moment leaves the script, which would inject its later faults unseen. */
function togglePause(): void {
  const { show, moment, isOffScript } = useStage.getState();
  const { now, paused } = useCluster.getState().clock;
  const hasEnded = paused && now >= (show?.spanOf(moment)?.to ?? 0);
  if (show?.script && !isOffScript && hasEnded) return inject(() => Promise.resolve());
  holdMoment(!paused);
  TIME_ACTIONS.pause.run();
}

function changePace(): void {
  host().setSpeed(after(SPEEDS, useCluster.getState().clock.speed));
}

/** Injects or repairs a fault, unless a card hides the cluster. */
function inject(action: () => Promise<void>): void {
  if (!hasShow() || !(isPreparing() || isAtTitle() || isAtQuestion())) improvise(action);
}

function toLeader(verb: string): void {
  const refuse = () => notice(t`There is no leader right now.`);
  if (leaderName() === undefined && !isPreparing()) return refuse();
  inject(async () => {
    await syncState();
    const leader = leaderName();
    if (leader === undefined) refuse();
    else await chaos(`${verb} ${leader}`);
  });
}

function fillScreen(): void {
  const asked = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen?.();
  void asked?.catch(() => showError(t`The browser blocked full screen. Try F11.`));
}
