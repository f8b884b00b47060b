/** A shared moment: a time span of a run, the view that shows it, and a caption. */
import type { Beat } from '../../../host/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';

/** The description of a failure demo's picture. The stage, a link, an image and a video all draw from it. */
export interface BeatLook {
  /** Other releases may have other views. */
  readonly view: Beat['view'];
  /** The object that the scene is about, as `KIND:NAME`. */
  readonly subject: string;
  /** The object that is highlighted at the pause, or ''. */
  readonly highlight: string;
  readonly hasLoad: boolean;
  readonly hasTimers: boolean;
}

export interface SharedMoment {
  /** Virtual microseconds. */
  readonly from: number;
  readonly to: number;
  /** A view name. Other releases may have other views. */
  readonly view: string;
  /** The node whose terminal is shown, or '' for none. */
  readonly terminal: string;
  /** Plain text. */
  readonly caption: string;
  /** The title of its show. Links of earlier releases lack this and the following fields. */
  readonly title?: string;
  /** Set for a moment of a failure demo. */
  readonly look?: BeatLook;
  /** The presenter has replaced the demo's picture with `view`. */
  readonly isFullView?: true;
}

export const MAX_CAPTION = 240;
export const MAX_MOMENT_US = 300 * SECOND_US;
/** The longest playback, in wall time. Longer moments are sped up. */
const PLAYED_US = 20 * SECOND_US;

/** A beat's longer wait is fast-forwarded to this. */
const BEAT_US = 4 * SECOND_US;

export const speedOfBeat = ({ from, to }: Pick<SharedMoment, 'from' | 'to'>): number =>
  Math.max(1, Math.round((to - from) / BEAT_US));

export const speedOf = (moment: SharedMoment): number =>
  moment.look ? speedOfBeat(moment) : Math.max(1, Math.ceil((moment.to - moment.from) / PLAYED_US));

const fieldsOf = (value: unknown) => (value ?? {}) as Record<string, unknown>;

/** Validates the moment in a link. */
export function momentIn(value: unknown): SharedMoment | undefined {
  const { from, to, view, terminal, caption, title, isFullView } = fieldsOf(value);
  if (!isInstant(from) || !isInstant(to) || to < from || to - from > MAX_MOMENT_US)
    return undefined;
  if (typeof view !== 'string' || typeof terminal !== 'string' || typeof caption !== 'string')
    return undefined;
  const look = lookIn(fieldsOf(value)['look']);
  return {
    from,
    to,
    view,
    terminal,
    caption: caption.slice(0, MAX_CAPTION),
    ...(typeof title === 'string' && { title: title.slice(0, MAX_CAPTION) }),
    ...(look && { look }),
    ...(isFullView === true && { isFullView }),
  };
}

function lookIn(value: unknown): BeatLook | undefined {
  const { view, subject, highlight, hasLoad, hasTimers } = fieldsOf(value);
  if (typeof view !== 'string' || typeof subject !== 'string' || typeof highlight !== 'string')
    return undefined;
  return {
    view: view as BeatLook['view'],
    subject,
    highlight,
    hasLoad: hasLoad === true,
    hasTimers: hasTimers === true,
  };
}

const isInstant = (value: unknown): value is number =>
  Number.isSafeInteger(value) && (value as number) >= 0;
