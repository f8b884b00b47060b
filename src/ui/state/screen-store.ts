/** The screen as a lab directs it: the views and controls on offer, the split, and the highlighted objects. */
import { create } from 'zustand';
import type { GoalObject, LabShow, LabStep } from '../../labs/index.ts';
import type { Topic } from '../../model/host/topics.ts';
import { usePage, type View } from './page-store.ts';

/** The views and controls that a lab needs. The controls are from `CONTROL_NAMES`. */
export interface Offer {
  readonly views: readonly View[];
  readonly controls: readonly string[];
  /** Whether the page's tools are in the menu, and the screen shows only what the current step uses. */
  readonly isCalm?: boolean;
  /** Whether to also leave out the details that a beginner has no use for. */
  readonly isPlain?: boolean;
  readonly hasStory?: boolean;
  /** Whether the step opens the story's list. */
  readonly listsStory?: boolean;
}

/** What the Overview must have room for during a step. */
export interface Room {
  /** The most tasks and containers on one node. */
  readonly tiles: number;
  readonly hasLoad: boolean;
  readonly hasSettings: boolean;
  readonly networks: number;
  readonly hasIslands: boolean;
  readonly hasTraffic: boolean;
}

/** What a browser would show at a port of a node. */
export interface DrawnPage {
  readonly node: string;
  readonly port: number;
  /** Its heading or text, or why it didn't load. */
  readonly text: string;
  /** The whole page for a frame, with the site's styles and images inlined. */
  readonly html?: string;
  readonly isError: boolean;
}

interface ScreenState {
  /** True if the user didn't choose a lab, or asked for all views and controls. */
  readonly offersAll: boolean;
  readonly offer: Offer;
  /** The step that last directed the screen, or 'restored' if a saved run has just set the view. */
  readonly directedBy: LabStep | 'restored' | undefined;
  readonly split: LabShow['split'];
  /** Objects in the picture, as `KIND:NAME`. */
  readonly highlight: readonly string[];
  readonly goals: readonly GoalObject[];
  readonly page?: DrawnPage | undefined;
  /** The container settings that the step is about. */
  readonly topics: readonly Topic[];
  /** Beside a store with a majority of its own, Swarm's leader and quorum would mislead. */
  readonly hidesRoles: boolean;
  /** The service whose replicas are charted with the requests. */
  readonly chart?: string | undefined;
  readonly room?: Room | undefined;
  /** The virtual time at which the step started. */
  readonly stepStart: number;
}

const query = new URLSearchParams(location.search);

export const useScreen = create<ScreenState>(() => ({
  offersAll: query.has('embed') || !(query.has('lab') || location.hash.startsWith('#lab=')),
  // Empty until the lab's text has loaded, so that tabs don't appear and then vanish.
  offer: { views: [], controls: [], isCalm: true, hasStory: false },
  directedBy: undefined,
  split: undefined,
  highlight: [],
  goals: [],
  topics: [],
  hidesRoles: query.get('roles') === 'off',
  stepStart: 0,
}));

/** The lab's offer, or undefined if the page shows all views and controls. */
export function useOffer(): Offer | undefined {
  const isInLab = usePage(
    (s) => s.guide === 'lab' && s.guideOpen && !s.stageOpen && !s.workshopOpen,
  );
  return useScreen((s) => (isInLab && !s.offersAll ? s.offer : undefined));
}

export function useOffers(control: 'clock' | 'rewind' | 'faults' | 'nodes'): boolean {
  return useOffer()?.controls.includes(control) ?? true;
}

export const useIsCalm = (): boolean => useOffer()?.isCalm ?? false;
export const useIsPlain = (): boolean => useOffer()?.isPlain ?? false;
export const useHasStory = (): boolean => useOffer()?.hasStory ?? true;

/** The room of a calm screen's step. */
export function useRoom(): Room | undefined {
  const isCalm = useIsCalm();
  return useScreen((s) => (isCalm ? s.room : undefined));
}

/** The time from which the timeline counts requests and tells stories. On a calm screen, the step's start. */
export function useCountedFrom(): number {
  const isCalm = useIsCalm();
  return useScreen((s) => (isCalm ? s.stepStart : 0));
}

/** Keeps the current step from overriding a saved run's view. Earlier releases didn't save `offersAll`. */
export function restoreScreen(offersAll: unknown): void {
  useScreen.setState({
    directedBy: 'restored',
    ...(typeof offersAll === 'boolean' && { offersAll }),
  });
}

export const offerAll = (offersAll: boolean): void => useScreen.setState({ offersAll });
export const offerOnly = (offer: Offer): void => useScreen.setState({ offer });
export const drawGoals = (goals: readonly GoalObject[]): void => useScreen.setState({ goals });
export const drawPage = (page: DrawnPage | undefined): void => useScreen.setState({ page });
export const drawTopics = (topics: readonly Topic[]): void => useScreen.setState({ topics });
export const drawChart = (chart: string | undefined): void => useScreen.setState({ chart });
export const hideRoles = (hidesRoles: boolean): void => useScreen.setState({ hidesRoles });
export const keepRoom = (room: Room | undefined): void => useScreen.setState({ room });
export const countFrom = (stepStart: number): void => useScreen.setState({ stepStart });
export const enlargePicture = (): void => useScreen.setState({ split: 'picture' });
export const highlightObjects = (highlight: readonly string[]): void =>
  useScreen.setState({ highlight });

export function followStep(step: LabStep, split: LabShow['split'], highlight: readonly string[]) {
  useScreen.setState({ directedBy: step, split, highlight });
}

export const releaseScreen = (): void =>
  useScreen.setState({ directedBy: undefined, split: undefined, topics: [] });
