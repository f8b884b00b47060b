/** UI state that isn't part of the cluster: theme, view, selection, active terminal and open dialogs. */
import { create } from 'zustand';
import type { Flight } from '../../host/index.ts';
import type { ViewName } from './view-names.ts';
import { firstShells, frontShell, showShell, type Shells } from './shells.ts';
import { ownKey } from '../kit/own-storage.ts';
import { urlWithoutHash } from '../kit/address.ts';

export type View = ViewName;
export type Theme = 'dark' | 'light';
export type ObjectKind =
  | 'container'
  | 'image'
  | 'network'
  | 'volume'
  | 'bind'
  | 'secret'
  | 'config';
/** An object on one node: a container or an image by its ID, the others by their name or path. */
export interface ObjectSelection {
  readonly kind: ObjectKind;
  readonly node: string;
  readonly id: string;
}
/** What the inspector shows. */
export type Selection =
  | ObjectSelection
  | { readonly kind: 'node'; readonly node: string }
  | { readonly kind: 'task'; readonly task: string }
  | { readonly kind: 'service'; readonly service: string }
  | {
      readonly kind: 'resource';
      readonly type: 'network' | 'secret' | 'config';
      readonly name: string;
    }
  | { readonly kind: 'link'; readonly from: string; readonly to: string }
  /** A command, by the id of its input. */
  | { readonly kind: 'cause'; readonly id: number }
  | { readonly kind: 'flight'; readonly flight: Flight }
  | { readonly kind: 'protocol'; readonly protocol: 'raft' | 'gossip' }
  | undefined;
/** The pane that fills a phone's screen. The guide shares it with the other two. */
export type Card = 'guide' | 'canvas' | 'terminal';
export type PanePart = 'view' | 'web' | 'inspector';

interface PageState {
  readonly theme: Theme;
  readonly view: View;
  /** False while the picture may follow the user's commands. */
  readonly isViewChosen: boolean;
  readonly selection: Selection;
  /** The node that the picture shows from inside, in a cluster of several. */
  readonly openNode: string | undefined;
  /** The node whose terminal is active. */
  readonly terminal: string;
  readonly shells: Shells;
  readonly guideOpen: boolean;
  /** What the guide shows. */
  readonly guide: 'lab' | 'failures';
  readonly paletteOpen: boolean;
  /** Whether the terminal's search field is open. */
  readonly finding: boolean;
  /** Whether the timeline is zoomed out. */
  readonly showsWholeRun: boolean;
  readonly isTerminalLarge: boolean;
  readonly card: Card;
  /** Whether a drag on the canvas cuts links instead of moving it. */
  readonly cutting: boolean;
  /** The error from the last action outside a terminal, or ''. */
  readonly errorMessage: string;
  /** Screen reader mode, in which xterm mirrors its text in the DOM. */
  readonly screenReader: boolean;
  readonly helpOpen: boolean;
  readonly shareOpen: boolean;
  readonly classOpen: boolean;
  /** The student's assignment dialog. Its code isn't running while this is undefined. */
  readonly desk: 'closed' | 'open' | 'join' | undefined;
  /** The dialog that a student returns to from the top bar. */
  readonly deskButton: LeftDesk['dialog'] | undefined;
  readonly runsOpen: boolean;
  readonly catalogOpen: boolean;
  /** The search that the catalog opens with. */
  readonly catalogQuery?: string;
  /** Whether the dialog that starts a large cluster is open. */
  readonly sizesOpen: boolean;
  /** Whether the page is in presentation mode. */
  readonly stageOpen: boolean;
  /** Whether the lab editor is open. */
  readonly workshopOpen: boolean;
  readonly whatIfOpen: boolean;
  /** Whether the result of Break it covers the picture. */
  readonly brokenRunOpen: boolean;
  /** The URL of the cluster's web page that is open, if any. */
  readonly web: string | undefined;
  /** The part that was asked for last. Beside the editor, there is room for only one. */
  readonly front: PanePart;
  /** Whether the timeline lists all events of the last command. */
  readonly isStoryOpen: boolean;
}

/** The URL fragment that opens the lab catalog. */
export const CATALOG_HASH = '#labs';

/** The storage key of a student's place in a live class. */
export const CLASS_SEAT = 'drydock.class';

/** The URL fragment that lists a student's assignments. */
export const ASSIGNMENTS_HASH = '#assignments';

/** The dialog that the URL asks for: `#join`, an assignment's link, or the list of assignments. */
export const deskInUrl = () =>
  location.hash === '#join'
    ? 'join'
    : /^#assignment(=|s$)/.test(location.hash)
      ? 'open'
      : undefined;

/** The student's dialog, as the tab's history entry keeps it for a reload. `id` is its assignment's. */
export interface LeftDesk {
  readonly dialog: 'open' | 'join';
  readonly id: string | undefined;
  readonly isOpen: boolean;
}

export const leftDesk = () => (history.state as { desk?: LeftDesk } | null)?.desk;

function firstDesk(): PageState['desk'] {
  const left = leftDesk();
  if (left?.isOpen) return left.dialog;
  return left || readItem(ownKey(CLASS_SEAT)) ? 'closed' : undefined;
}

/** Whether this browser's student has opened an assignment. */
export function hasAssignments(): boolean {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(ownKey('drydock.assignment.')));
  } catch {
    return false;
  }
}

export const usePage = create<PageState>(() => ({
  theme: document.documentElement.dataset['theme'] === 'light' ? 'light' : 'dark',
  view: 'topology',
  isViewChosen: false,
  selection: undefined,
  openNode: undefined,
  terminal: 'node1',
  shells: firstShells('node1'),
  guideOpen: true,
  guide: 'lab',
  paletteOpen: false,
  finding: false,
  showsWholeRun: false,
  isTerminalLarge: false,
  card: 'guide',
  cutting: false,
  errorMessage: '',
  screenReader: readItem('drydock.screen-reader') === 'yes',
  helpOpen: false,
  shareOpen: false,
  classOpen: false,
  desk: deskInUrl() ?? firstDesk(),
  deskButton: leftDesk()?.dialog,
  runsOpen: false,
  sizesOpen: false,
  catalogOpen: location.hash === CATALOG_HASH,
  stageOpen: new URLSearchParams(location.search).has('stage'),
  workshopOpen: false,
  whatIfOpen: false,
  brokenRunOpen: false,
  web: undefined,
  front: 'view',
  isStoryOpen: false,
}));

function readItem(name: string): string | null {
  try {
    return localStorage.getItem(name);
  } catch {
    return null;
  }
}

/** Sets the theme without saving it. */
export function showTheme(theme: Theme): void {
  document.documentElement.dataset['theme'] = theme;
  usePage.setState({ theme });
}

export function setTheme(theme: Theme): void {
  showTheme(theme);
  const bar = getComputedStyle(document.documentElement).getPropertyValue('--surface');
  document.querySelector('meta[name="theme-color"]')?.setAttribute('content', bar);
  try {
    localStorage.setItem('drydock.theme', theme);
  } catch {
    // Without storage, the theme lasts until the page is closed.
  }
}
export const setView = (view: View): void =>
  usePage.setState({
    view,
    front: 'view',
    isViewChosen: true,
    brokenRunOpen: false,
    isTerminalLarge: false,
  });
export const suggestView = (view: View): void => usePage.setState({ view });
export const enlargeTerminal = (isTerminalLarge: boolean): void =>
  usePage.setState({ isTerminalLarge });
export const select = (selection: Selection): void =>
  usePage.setState(selection ? { selection, front: 'inspector' } : { selection });
export const lookInside = (openNode: string | undefined): void =>
  usePage.setState({ openNode, view: 'topology', selection: undefined, cutting: false });
export const setShells = (change: (shells: Shells) => Shells): void =>
  usePage.setState(({ shells: before }) => {
    const shells = change(before);
    return { shells, terminal: frontShell(shells).node };
  });
/** Activates the node's first terminal. */
export const showTerminal = (node: string): void =>
  setShells((shells) => showShell(shells, { node, slot: 0 }));
export const setGuide = (guide: PageState['guide']): void =>
  usePage.setState({ guide, guideOpen: true, card: 'guide' });
export const toggleGuide = (): void => usePage.setState((s) => ({ guideOpen: !s.guideOpen }));
export const zoomTimeline = (): void =>
  usePage.setState((s) => ({ showsWholeRun: !s.showsWholeRun }));
export const setPalette = (paletteOpen: boolean): void => usePage.setState({ paletteOpen });
export const setFinding = (finding: boolean): void => usePage.setState({ finding });
export const showCard = (card: Card): void => usePage.setState({ card });
export const setCutting = (cutting: boolean): void => usePage.setState({ cutting });
export const showError = (problem: string): void => usePage.setState({ errorMessage: problem });
export const setShare = (shareOpen: boolean): void => usePage.setState({ shareOpen });
export const setClass = (classOpen: boolean): void => usePage.setState({ classOpen });
export const setDesk = (desk: PageState['desk']): void => usePage.setState({ desk });
export const setDeskButton = (deskButton: PageState['deskButton']): void =>
  usePage.setState({ deskButton });
export const noteWhatIf = (whatIfOpen: boolean): void => usePage.setState({ whatIfOpen });
export const setBrokenRun = (brokenRunOpen: boolean): void =>
  usePage.setState(brokenRunOpen ? { brokenRunOpen, isTerminalLarge: false } : { brokenRunOpen });
export const setWorkshop = (workshopOpen: boolean): void => usePage.setState({ workshopOpen });
/** Opens the lab editor in place of the picture. */
export function writeLab(): void {
  usePage.setState({ workshopOpen: true, guideOpen: true, card: 'canvas', isTerminalLarge: false });
}
export const setRuns = (runsOpen: boolean): void => usePage.setState({ runsOpen });
export const setSizes = (sizesOpen: boolean): void => usePage.setState({ sizesOpen });
export function setCatalog(catalogOpen: boolean): void {
  // Otherwise a reload would open the catalog again.
  if (!catalogOpen && location.hash === CATALOG_HASH)
    history.replaceState(history.state, '', urlWithoutHash());
  usePage.setState({ catalogOpen, catalogQuery: '' });
}
export const searchCatalog = (catalogQuery: string): void =>
  usePage.setState({ catalogOpen: true, catalogQuery });
export const setStage = (stageOpen: boolean): void => usePage.setState({ stageOpen });
/** Opens the stage in full screen. Browsers allow that only in response to a click or a key, and some never do. */
export function takeStage(): void {
  setStage(true);
  void document.documentElement.requestFullscreen?.().catch(() => undefined);
}
/** A page takes the inspector's place, because the picture has no room beside both. */
export const openWeb = (web: string | undefined): void =>
  usePage.setState(
    web === undefined
      ? { web }
      : { web, front: 'web', brokenRunOpen: false, isTerminalLarge: false, selection: undefined },
  );
/** The part that the pane beside the editor shows. */
export function paneOf({ front, web, selection }: PageState): PanePart {
  const isOpen = front === 'web' ? web !== undefined : selection !== undefined;
  return isOpen ? front : 'view';
}
export const openStory = (isStoryOpen: boolean): void => usePage.setState({ isStoryOpen });
export const setHelp = (helpOpen: boolean): void => usePage.setState({ helpOpen });
export function setScreenReader(screenReader: boolean): void {
  try {
    localStorage.setItem('drydock.screen-reader', screenReader ? 'yes' : 'no');
  } catch {
    // Without storage, the setting lasts until the page is closed.
  }
  usePage.setState({ screenReader });
}

/** Selects what the guide shows, without opening it. */
export const selectGuideTab = (guide: PageState['guide']): void => usePage.setState({ guide });
export const startFreePlay = (): void =>
  usePage.setState({ guide: 'failures', guideOpen: false, card: 'canvas' });
export const uncoverPicture = (): void =>
  usePage.setState({ selection: undefined, web: undefined, cutting: false });
/** Like `lookInside`, but keeps the view and the selection. */
export const setOpenNode = (openNode: string | undefined): void => usePage.setState({ openNode });

/** Opens a node until the returned function is called, unless the user has moved on by then. */
export function visitNode(node: string): () => void {
  const { openNode } = usePage.getState();
  setOpenNode(node);
  return () => usePage.setState((s) => (s.openNode === node ? { openNode } : s));
}

/** Restores the layout that was saved with a run or with a moment of a show. */
export function restoreLayout(saved: Partial<PageState>): void {
  usePage.setState(saved);
  // Also updates the active node.
  setShells((shells) => shells);
}
