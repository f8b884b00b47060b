/**
 * The positions in a message diagram. Its times range from microseconds to seconds, so it's laid out by order, not
 * to scale. Time runs to the right, or down on a narrow screen.
 */
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { codeWidth, textWidth } from '../../kit/measure-text.ts';
import type { Size } from '../../kit/use-size.ts';
import {
  durationText,
  withShortLabels,
  type Arrow,
  type Diagram,
  type Fault,
  type Save,
} from './diagram.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A text, centered on its point. */
export interface Label extends Point {
  readonly text: string;
  readonly width: number;
}

interface Line {
  readonly start: Point;
  readonly end: Point;
}

export interface Layout extends Size {
  readonly isVertical: boolean;
  readonly lanes: readonly Line[];
  readonly arrows: readonly (Line & { readonly arrow: Arrow; readonly label: Label })[];
  readonly faults: readonly { fault: Fault; bands: readonly Line[]; label: Label }[];
  readonly saves: readonly { readonly save: Save; readonly label: Label }[];
  /** The long waits. */
  readonly pauses: readonly (Line & { readonly label: Label })[];
}

export const LABEL_PX = 13;
export const FILE_PX = 12;
export const CHIP_PX = 18;
/** The width of the lanes' names, at the left. */
export const NAMES_PX = 84;
/** Their height, when time runs down. This matches break-it.css. */
const NAMES_HEIGHT = 30;
const NARROW_PX = 560;
/** The least distance between lanes. Below it, the diagram scrolls. */
const MIN_SPACING = 44;
const MAX_SPACING = 84;
const MAX_STRETCH = 1.8;
/** The room outside the outer lanes. Below them are the clients' labels and those of the pauses. */
const MARGINS = { top: 30, bottom: 52, side: 34 };
const STEP = 9;
const SLANT = 16;
const PAD = 7;
const PILL_PAD = 9;
const ROW = 20;
/** The distance from a client's lane to its labels. */
const OUTSIDE = 17;
/** A message that arrives within this time, with nothing in between, is drawn as one step. */
const QUICK_US = 20_000;

type Moment = { readonly at: number } & (
  | { readonly kind: 'send' | 'arrive'; readonly arrow: Arrow }
  | { readonly kind: 'break' | 'heal'; readonly fault: Fault }
  | { readonly kind: 'save'; readonly save: Save }
);

/**
 * The moments in drawing order. An arrival follows its sending at once where that changes no lane's order, because
 * messages that are sent together would otherwise cross each other's labels.
 */
function momentsOf({ arrows, faults, saves }: Diagram): Moment[] {
  const sorted = [
    ...faults.map((fault): Moment => ({ kind: 'heal', at: fault.until, fault })),
    ...faults.map((fault): Moment => ({ kind: 'break', at: fault.from, fault })),
    ...arrows.flatMap((arrow): Moment[] => [
      { kind: 'send', at: arrow.sentAt, arrow },
      { kind: 'arrive', at: arrow.endedAt, arrow },
    ]),
    ...saves.map((save): Moment => ({ kind: 'save', at: save.at, save })),
  ].sort((a, b) => a.at - b.at);
  const ordered: Moment[] = [];
  for (const moment of sorted) {
    let index = ordered.length;
    if (moment.kind === 'arrive' && moment.at - moment.arrow.sentAt < QUICK_US) {
      const { arrow } = moment;
      const last = ordered.findLastIndex((each) =>
        'save' in each
          ? each.save.lane === arrow.to
          : 'fault' in each || each.arrow === arrow || mustPrecede(each, arrow),
      );
      index = last + 1;
    }
    ordered.splice(index, 0, moment);
  }
  return ordered;
}

/** Linearizability is about the order across clients, so that stays too. */
function mustPrecede({ kind, arrow }: Moment & { arrow: Arrow }, arriving: Arrow): boolean {
  const lane = kind === 'send' ? arrow.from : arrow.to;
  return lane === arriving.to || (lane === arrow.client && arriving.to === arriving.client);
}

const widthOf = ({ label, tone }: Arrow) =>
  textWidth(label, LABEL_PX) + (tone === 'wrong' ? 2 * PILL_PAD : 0);

const chipWidth = ({ label }: Save) => codeWidth(label, FILE_PX) + 2 * PAD;

/** The room above an arrow, when time runs down. */
const headroom = ({ label, tone }: Arrow) => (label ? ROW + (tone === 'wrong' ? 3 : -2) : PAD - 1);

/** The position across the lanes of the row that has an arrow's label, when time runs to the right. */
function rowOf({ from, to, client }: Arrow, { lanes }: Diagram): number {
  if (client === undefined) return from + Math.sign(to - from) / 2;
  return client + (client < lanes.findIndex(({ isClient }) => !isClient) ? -0.5 : 0.5);
}

/** The lanes and the rows between them that an arrow touches. */
function crossedBy({ from, to }: Arrow): number[] {
  const count = 2 * Math.abs(to - from) + 1;
  return Array.from({ length: count }, (_, i) => Math.min(from, to) + i / 2);
}

interface Span {
  start: number;
  end: number;
  /** The point that a message's label follows. */
  anchor?: number;
}

/** The positions along the time axis. Each label reserves its room, so that nothing else is drawn there. */
class TimeAxis {
  private readonly diagram: Diagram;
  private readonly isVertical: boolean;
  readonly spans = new Map<Arrow | Fault | Save, Span>();
  readonly pauses: { along: number; text: string }[] = [];
  private readonly taken = new Map<number, number>();
  private along = 0;
  private lastPause = 0;
  private pauseEnd = 0;

  constructor(diagram: Diagram, isVertical: boolean) {
    this.diagram = diagram;
    this.isVertical = isVertical;
    let lastAt: number | undefined;
    for (const moment of momentsOf(diagram)) {
      if (moment.kind !== 'heal') {
        if (lastAt !== undefined && moment.at - lastAt >= SECOND_US) this.pause(moment.at - lastAt);
        lastAt = Math.max(lastAt ?? 0, moment.at);
      }
      if ('save' in moment) this.placeSave(moment.save);
      else if ('fault' in moment) this.placeFault(moment.fault);
      else this.placeArrow(moment.arrow);
    }
  }

  /** The position past everything that has been placed. */
  get end(): number {
    return this.past(this.along, [...this.taken.keys()]);
  }

  /** The first position from `least` on at which all of these rows are free. */
  private past(least: number, rows: readonly number[]): number {
    return Math.max(least, ...rows.map((row) => this.freeAt(row)));
  }

  private freeAt(row: number): number {
    return this.isVertical ? 0 : Math.max(this.lastPause, this.taken.get(row) ?? 0);
  }

  private take(row: number, until: number): void {
    this.taken.set(row, Math.max(this.freeAt(row), until));
  }

  private pause(us: number): void {
    const text = t`${durationText(us)} later`;
    const half = this.isVertical ? 0 : textWidth(text, LABEL_PX) / 2;
    const along = Math.max(this.end + (this.isVertical ? ROW - PAD : STEP), this.pauseEnd + half);
    this.pauses.push({ along, text });
    this.pauseEnd = along + half + PAD;
    this.along = along + STEP;
    this.lastPause = this.along;
  }

  private placeSave(save: Save): void {
    const start = this.past(this.along + 3, [save.lane]);
    const end = start + (this.isVertical ? CHIP_PX : chipWidth(save));
    this.spans.set(save, { start, end });
    this.take(save.lane, end + PAD);
    this.along = this.isVertical ? end - 2 : start;
  }

  /** The first call places its start, and the second its end. The same goes for an arrow. */
  private placeFault(fault: Fault): void {
    const along = (this.along = this.past(this.along + STEP, fault.places));
    const span = this.spans.get(fault);
    this.spans.set(fault, { start: span?.start ?? along, end: along });
    if (span) return;
    const end = along + textWidth(fault.label, LABEL_PX) + 3 * PAD;
    if (this.isVertical) this.along += ROW;
    else for (const place of fault.places) this.take(place, end);
  }

  private placeArrow(arrow: Arrow): void {
    const { isVertical } = this;
    const row = rowOf(arrow, this.diagram);
    const width = widthOf(arrow);
    const isAtEnd = arrow.to === arrow.client;
    const span = this.spans.get(arrow);
    if (span) {
      const free = isAtEnd ? this.freeAt(row) + width / 2 : this.freeAt(arrow.to);
      span.end = this.along = Math.max(this.along + (isVertical ? PAD : SLANT), free);
      if (isAtEnd) this.take(row, span.end + width / 2 + PAD);
      if (arrow.client !== undefined || width === 0) return;
      // A message that crosses this one may have taken the place.
      span.anchor = Math.max(crossingOf(arrow, span), this.freeAt(row) - PAD);
      return this.take(row, span.anchor + indentOf(arrow) + width + PAD);
    }
    this.along = this.past(this.along + (isVertical ? headroom(arrow) : STEP), crossedBy(arrow));
    if (arrow.client !== undefined && !isVertical) {
      this.along = Math.max(this.along, this.freeAt(row) + width / 2 - (isAtEnd ? SLANT : 0));
      if (!isAtEnd) this.take(row, this.along + width / 2 + PAD);
    }
    this.spans.set(arrow, { start: this.along, end: this.along });
  }
}

/** A message's label follows the point where it crosses the first row, or its cross if it's lost there. */
const crossingOf = ({ from, to }: Arrow, { start, end }: Span) =>
  start + (end - start) / (2 * Math.abs(to - from));
const indentOf = ({ from, to }: Arrow) => (Math.abs(to - from) < 1 ? PAD + 4 : PAD);

/** The drawing's size, and the mapping to it from a position along the time axis and one across the lanes. */
function frameOf(gaps: number, length: number, room: Size, isVertical: boolean) {
  const before = isVertical ? MARGINS.side : MARGINS.top;
  const after = isVertical ? MARGINS.side : MARGINS.bottom;
  const fitted = ((isVertical ? room.width : room.height) - before - after) / gaps;
  const spacing = Math.max(MIN_SPACING, isVertical ? fitted : Math.min(fitted, MAX_SPACING));
  const origin = isVertical ? 0 : NAMES_PX;
  const available = isVertical ? 0 : room.width - origin - 2 * PAD;
  const stretch = Math.min(MAX_STRETCH, Math.max(1, available / length));
  const extent = Math.max(available, length * stretch);
  const across = before + gaps * spacing + after;
  return {
    width: isVertical ? across : origin + extent,
    height: isVertical ? extent + ROW : across,
    last: extent / stretch,
    /** The ends of a line across all lanes. */
    edges: [(PAD - before) / spacing, gaps + (after - (isVertical ? PAD : ROW)) / spacing] as const,
    point: (along: number, place: number): Point => {
      const time = origin + along * stretch;
      const lane = before + place * spacing;
      return isVertical ? { x: lane, y: time } : { x: time, y: lane };
    },
  };
}

/** The failure is at the end, so a diagram that doesn't fit leaves out the labels that it can spare. */
export function layOut(diagram: Diagram, room: Size): Layout {
  const full = arrange(diagram, room);
  const fits = full.isVertical
    ? full.height + NAMES_HEIGHT <= room.height
    : full.width <= room.width;
  return fits ? full : arrange(withShortLabels(diagram), room);
}

function arrange(diagram: Diagram, room: Size): Layout {
  const isVertical = room.width < NARROW_PX;
  const axis = new TimeAxis(diagram, isVertical);
  const { spans, pauses } = axis;
  const frame = frameOf(diagram.lanes.length - 1, axis.end + STEP, room, isVertical);
  const { width, height, last, edges, point } = frame;
  const labelAt = ({ x, y }: Point, text: string, size = textWidth(text, LABEL_PX)): Label => ({
    x: Math.max(size / 2 + 2, Math.min(x, width - size / 2 - 2)),
    y,
    text,
    width: size,
  });
  const spanOf = (item: Arrow | Fault | Save) => spans.get(item) ?? { start: 0, end: 0 };

  const arrowLabel = (arrow: Arrow, span: Span): Point => {
    const { from, to, client } = arrow;
    const row = rowOf(arrow, diagram);
    if (isVertical) {
      const { x, y } = point(span.start, (from + to) / 2);
      return { x, y: y - ROW / 2 };
    }
    if (client === undefined) {
      const { x, y } = point(span.anchor ?? crossingOf(arrow, span), row);
      return { x: x + indentOf(arrow) + widthOf(arrow) / 2, y };
    }
    const { x, y } = point(to === client ? span.end : span.start, client);
    return { x, y: y + 2 * (row - client) * OUTSIDE };
  };

  return {
    isVertical,
    width,
    height,
    lanes: diagram.lanes.map((_, i) => ({ start: point(0, i), end: point(last, i) })),
    arrows: diagram.arrows.map((arrow) => {
      const span = spanOf(arrow);
      const end = point(span.end, arrow.to);
      return {
        arrow,
        start: arrow.from === arrow.to ? end : point(span.start, arrow.from),
        end,
        label: labelAt(arrowLabel(arrow, span), arrow.label, widthOf(arrow)),
      };
    }),
    faults: diagram.faults.map((fault) => {
      const { start, end } = spanOf(fault);
      const { x, y } = point(start, fault.places[0] ?? 0);
      const indent = PAD + textWidth(fault.label, LABEL_PX) / 2;
      return {
        fault,
        bands: fault.places.map((place) => ({
          start: point(start, place),
          end: point(end, place),
        })),
        label: labelAt(isVertical ? { x, y: y + ROW / 2 } : { x: x + indent, y }, fault.label),
      };
    }),
    saves: diagram.saves.map((save) => {
      const middle = point((spanOf(save).start + spanOf(save).end) / 2, save.lane);
      return { save, label: labelAt(middle, save.label, chipWidth(save)) };
    }),
    pauses: pauses.map(({ along, text }) => {
      const start = point(along, edges[0]);
      const end = point(along, edges[1]);
      const middle = isVertical ? { x: width, y: end.y } : { x: end.x, y: end.y + ROW / 2 };
      return { start, end, label: labelAt(middle, text) };
    }),
  };
}
