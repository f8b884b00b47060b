/** The actions on the page and its clock. Shortcuts avoid those of a shell, such as Ctrl-K. */
import { localized, t } from '../../i18n/index.ts';
import { chord, plainKeys, type Action } from '../kit/controls/action.ts';
import { currentMode, host } from './cluster.ts';
import { useCluster } from './cluster-store.ts';
import { useCommands } from './command-store.ts';
import { focusNextRegion, isMac } from './page-keys.ts';
import {
  enlargeTerminal,
  setCatalog,
  setDesk,
  setFinding,
  setGuide,
  setHelp,
  setPalette,
  setRuns,
  setShells,
  setSizes,
  setTheme,
  takeStage,
  toggleGuide,
  usePage,
  zoomTimeline,
} from './page-store.ts';
import { offerAll, useScreen } from './screen-store.ts';
import { seekBack } from './seek.ts';
import { addShell } from './shells.ts';

const page = usePage.getState;
const isPaused = () => useCluster.getState().clock.paused;
export const isSimulated = (): boolean => currentMode() === 'simulated';
/** The condition of an action that needs a capability of the host. */
export const hostCan = (capability: 'pacing' | 'rewind' | 'own' | 'change') => (): boolean =>
  host().can[capability];

export const PAGE_ACTIONS = localized(
  () =>
    ({
      search: {
        label: t`Search`,
        // untranslated: key names
        shortcut: chord(isMac ? 'Meta' : 'Control+Shift', 'K'),
        run: () => setPalette(!page().paletteOpen),
      },
      nextRegion: {
        label: t`Move to the next part of the page, even from a terminal`,
        shortcut: plainKeys('F6'),
        run: (press) => focusNextRegion(press?.shiftKey ? -1 : 1),
      },
      find: {
        label: t`Find in the terminal`,
        shortcut: chord('Control+Shift', 'F'),
        run: () => setFinding(true),
      },
      newTerminal: {
        get label() {
          return t`New terminal on ${page().terminal}`;
        },
        run: () => setShells((shells) => addShell(shells, false)),
      },
      splitTerminal: {
        label: t`Split the terminal`,
        run: () => setShells((shells) => addShell(shells, true)),
      },
      enlargeTerminal: {
        get label() {
          return page().isTerminalLarge ? t`Shrink the terminal` : t`Enlarge the terminal`;
        },
        shortcut: chord('Control+Shift', 'X'),
        run: () => enlargeTerminal(!page().isTerminalLarge),
      },
      assignments: { label: t`My assignments`, applies: isSimulated, run: () => setDesk('open') },
      theme: {
        get label() {
          return page().theme === 'dark' ? t`Switch to light theme` : t`Switch to dark theme`;
        },
        run: () => setTheme(page().theme === 'dark' ? 'light' : 'dark'),
      },
      guide: {
        get label() {
          return page().guideOpen ? t`Hide the guide` : t`Show the guide`;
        },
        run: toggleGuide,
      },
      showAll: {
        label: t`Show all views and controls`,
        applies: () => !useScreen.getState().offersAll,
        run: () => offerAll(true),
      },
      present: { label: t`Present on the stage`, run: takeStage },
      labs: { label: t`All labs`, applies: hostCan('own'), run: () => setCatalog(true) },
      demos: { label: t`Failure demos`, applies: hostCan('own'), run: () => setGuide('failures') },
      runs: { label: t`My runs`, applies: isSimulated, run: () => setRuns(true) },
      largeCluster: {
        label: t`Start a large cluster`,
        applies: isSimulated,
        run: () => setSizes(true),
      },
      help: { label: t`Help`, keywords: t`legend and shortcuts`, run: () => setHelp(true) },
    }) satisfies Record<string, Action>,
);

export const TIME_ACTIONS = localized(
  () =>
    ({
      pause: {
        get label() {
          return isPaused() ? t`Resume time` : t`Pause time`;
        },
        applies: hostCan('pacing'),
        run: () => (isPaused() ? host().resume() : host().pause()),
      },
      step: { label: t`Step one event`, applies: isPaused, run: () => host().stepEvent() },
      rewind: {
        label: t`Rewind to before your last command`,
        applies: () => host().can.rewind && useCommands.getState().commands.length > 0,
        run: seekBack,
      },
      zoom: {
        get label() {
          return page().showsWholeRun ? t`Show the latest story` : t`Show the whole run`;
        },
        keywords: t`Timeline`,
        run: zoomTimeline,
      },
    }) satisfies Record<string, Action>,
);
