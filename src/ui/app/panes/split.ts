/** The split between the picture and the terminals. What the user works in gets the room. Sizes are in pixels. */
import type { LabShow } from '../../../labs/index.ts';
import type { Divider, ScreenProgram } from '../../state/room-store.ts';
import type { Offer, Room } from '../../state/screen-store.ts';
import { overviewHeight } from '../../views/overview/room.ts';

export interface Frame {
  /** The height of the picture, the timeline and the terminals together. */
  readonly height: number;
  readonly rowPx: number;
  /** The terminals' tabs, padding and other bars. */
  readonly barsPx: number;
  readonly timelinePx: number;
  /** The height below which the view is unreadable, or 0. */
  readonly needed: number;
  /** The pane that a lab's step gives the spare height to. */
  readonly split?: LabShow['split'];
  /** The height that the picture and the timeline of a lab's step have use for, if that is known. */
  readonly fitted?: number | undefined;
  readonly divider?: Divider | undefined;
}

/** What the user works in: a program, or a file or a diagram above the terminals. */
export type Work = ScreenProgram | 'file' | 'diagram' | undefined;

export const ROWS = {
  least: 3,
  belowDiagram: 5,
  belowView: 7,
  belowFile: 10,
  usual: 12,
  program: 20,
};
/** A view is useful from this height. */
const USEFUL_PX = 260;
/** The picture and the timeline on a laptop. The height beyond them and the usual rows is spare. */
const LAPTOP_PICTURE_PX = 375;
/** An editor of 25 lines, with the timeline. The height beyond that goes to the terminals first. */
const TALL_FILE_PX = 550;
const SPARE_SHARES = { picture: 0, usual: 0.4, even: 0.6, terminal: 0.8 };
/** In a window that is lower than a laptop's, both panes shrink. */
const LOW_WINDOW_SHARE = 0.48;
/** These match timeline.css and canvas.css. */
const TIMELINE_PX = 33;
const STORY_LIST_PX = 62;
export const CHART_PX = 100;

export const heightOf = (rows: number, { barsPx, rowPx }: Frame): number => barsPx + rows * rowPx;

/** Rounds down, because part of a row is of no use. */
const inWholeRows = (px: number, frame: Frame) =>
  heightOf(Math.floor((px - frame.barsPx) / frame.rowPx), frame);

/** The height that a step's Overview and timeline have use for. */
export function fittedHeight(room: Room, offer: Offer): number {
  const hasClock = room.hasTraffic || offer.controls.some((name) => /clock|rewind/.test(name));
  const timeline =
    (offer.hasStory || hasClock ? TIMELINE_PX : 0) + (offer.listsStory ? STORY_LIST_PX : 0);
  return overviewHeight(room, timeline === 0) + (room.hasLoad ? CHART_PX : 0) + timeline;
}

function defaultHeight(frame: Frame): number {
  const { height, split, fitted } = frame;
  const usual = Math.min(heightOf(ROWS.usual, frame), height * LOW_WINDOW_SHARE);
  const spare = Math.max(0, height - usual - LAPTOP_PICTURE_PX);
  const shared = usual + spare * SPARE_SHARES[split ?? 'usual'];
  if (fitted === undefined || split === 'picture' || split === 'even') return shared;
  return Math.max(split === 'terminal' ? shared : usual, height - fitted);
}

/** In a smaller window, the terminals give way first, so that the picture stays useful. */
function draggedHeight({ terminals, picture }: Divider, frame: Frame): number {
  const left = frame.height - Math.min(picture, USEFUL_PX + frame.timelinePx);
  return Math.min(terminals, Math.max(left, frame.height * LOW_WINDOW_SHARE));
}

function restingHeight(frame: Frame): number {
  const { height, needed, timelinePx, divider } = frame;
  const wanted = divider ? draggedHeight(divider, frame) : inWholeRows(defaultHeight(frame), frame);
  if (needed <= (divider?.needed ?? 0)) return wanted;
  const left = inWholeRows(height - needed - timelinePx, frame);
  return Math.min(wanted, Math.max(left, heightOf(ROWS.belowView, frame)));
}

/** The most that the terminals can have beside a readable picture. */
const besidePicture = (frame: Frame) =>
  inWholeRows(frame.height - frame.timelinePx - Math.max(USEFUL_PX, frame.needed), frame);

/** Whether a full-screen program gets its rows only if the picture folds away. */
export const needsWholeHeight = (frame: Frame): boolean =>
  Math.max(restingHeight(frame), besidePicture(frame)) < heightOf(ROWS.program, frame);

export function terminalsHeight(frame: Frame, work?: Work): number {
  const resting = restingHeight(frame);
  if (work === undefined) return resting;
  // A tall window has room for both.
  const left = inWholeRows(frame.height - 2 * LAPTOP_PICTURE_PX, frame);
  if (work === 'diagram')
    return Math.min(resting, Math.max(left, heightOf(ROWS.belowDiagram, frame)));
  if (work === 'file') {
    // The file needs the height, whatever the view beside it would ask for.
    const usual = restingHeight({ ...frame, needed: 0, fitted: undefined });
    const spare = inWholeRows(frame.height - TALL_FILE_PX, frame);
    return Math.min(usual, Math.max(spare, heightOf(ROWS.belowFile, frame)));
  }
  return Math.max(resting, Math.min(heightOf(ROWS.program, frame), besidePicture(frame)));
}
