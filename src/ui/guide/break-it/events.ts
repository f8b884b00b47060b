/** The events of a message diagram that a user can choose, each with its moment and its place. */
import { t } from '../../../i18n/index.ts';
import { CHIP_PX, type Label, type Layout, type Point } from './layout.ts';

export interface DiagramEvent {
  /** The same in every layout of a run. */
  readonly id: string;
  /** The time at which it starts. */
  readonly order: number;
  /** The time by which it has had its effect. */
  readonly at: number;
  readonly text: string;
  readonly label: Label;
  /** The point at which its drawing ends. */
  readonly end: Point;
}

/** A file that a replica writes this soon after a message is that message's effect. */
const EFFECT_US = 20_000;

const named = (event: Omit<DiagramEvent, 'id'>): DiagramEvent => ({
  ...event,
  id: `${event.order} ${event.text}`,
});

/** `arrows` and `saves` match those of the layout, and `all` is in the order of time. */
export function eventsOf(layout: Layout) {
  const saves = layout.saves.map(({ save: { at, text }, label }) => {
    const end = { x: label.x + label.width / 2, y: label.y + CHIP_PX / 2 };
    return named({ order: at, at, text, label, end });
  });
  const arrows = layout.arrows.map(({ arrow, label, end }) => {
    const { to, sentAt, endedAt, tone } = arrow;
    const nextSend = layout.arrows.find(
      (each) => each.arrow.from === to && each.arrow.sentAt > endedAt,
    );
    const until = Math.min(endedAt + EFFECT_US, nextSend?.arrow.sentAt ?? Infinity);
    const effect = saves.find(
      ({ at }, i) => layout.saves[i]!.save.lane === to && at >= endedAt && at <= until,
    );
    const text =
      tone === 'wrong' ? `${arrow.text} ${t`This answer is part of the failure.`}` : arrow.text;
    return named({
      order: sentAt,
      at: effect?.at ?? endedAt,
      text,
      label,
      end: effect?.end ?? end,
    });
  });
  const faults = layout.faults.flatMap(({ fault: { from, until, ...words }, label, bands }) => [
    named({ order: from, at: from, text: words.text, label, end: bands[0]?.start ?? label }),
    named({
      order: until,
      at: until,
      text: t`The fault ends: ${words.label}.`,
      label,
      end: bands[0]?.end ?? label,
    }),
  ]);
  return { arrows, saves, all: [...faults, ...arrows, ...saves].sort((a, b) => a.order - b.order) };
}
