/** The strips beside a place: the requests that wait there, and the badges of those that failed. */
import { BADGE_US, HANDFUL } from '../../../api/index.ts';
import { formatNumber } from '../../../i18n/index.ts';
import { groupBy } from '../../../model/index.ts';
import type { FailureBadge, InFlightFacts, RequestPlace } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { badgeSentence, badgeText, waitingSentence } from '../words/timer-words.ts';
import { waitsFrom } from './lives.ts';
import { RADIUS, type Sprite } from './sprites.ts';
import type { Point, Rect, Ways } from './ways.ts';

export const TEXT_PX = 13;
const GAP = 3;
const PITCH = 2 * RADIUS + GAP;
const BADGE_HEIGHT = 22;
/** A badge's room for its cross, and after its text. */
export const BADGE_LEAD = 20;
const BADGE_TAIL = 7;
const FADE_US = 1_500_000;

/** The requests that wait in one strip. Its point is the left end of the number. */
export interface Queue extends Point {
  readonly key: string;
  readonly rings: readonly Sprite[];
  /** Empty while each request has a ring. */
  readonly number: string;
  readonly sentence: string;
  /** The area of its rings and number, and the request that a click there follows. */
  readonly area: Rect;
  readonly request: string | undefined;
}

export interface Badge extends Rect {
  readonly key: string;
  readonly text: string;
  readonly hasCross: boolean;
  readonly sentence: string;
  readonly opacity: number;
  /** The name of the subject for Why?. */
  readonly why: string;
}

function byStrip<T extends { readonly place: RequestPlace }>(
  items: readonly T[],
  stripOf: (place: RequestPlace) => Rect | undefined,
) {
  const placed = items.flatMap((item) => {
    const strip = stripOf(item.place);
    return strip ? { item, strip } : [];
  });
  return [...groupBy(placed, ({ strip }) => `${strip.x} ${strip.y}`)].map(([key, group]) => ({
    key,
    strip: group[0]!.strip,
    items: group.map(({ item }) => item),
  }));
}

const total = (items: readonly { readonly count: number }[]) =>
  items.reduce((sum, { count }) => sum + count, 0);

/** A request joins its queue next to the way, and moves on as it ages. `now` decides which have arrived. */
export function queuesOf({ waiting, lives }: InFlightFacts, ways: Ways, now: number): Queue[] {
  const { unit } = ways;
  return byStrip(waiting, (place) => ways.waiting(place)).map(({ key, strip, items }) => {
    const places = new Set(items.map(({ place }) => place.key));
    const open = lives.filter(
      ({ place, endedAt }) => endedAt === undefined && places.has(place.key),
    );
    const known = [...items.flatMap(({ oldest }) => oldest), ...open];
    const arrived = [...new Map(known.map((life) => [life.id, life])).values()]
      .filter((life) => waitsFrom(life) <= now)
      .toSorted((a, b) => b.sentAt - a.sentAt);
    const count = total(items);
    const slotsIn = (width: number) => Math.min(HANDFUL, Math.floor((width + GAP) / PITCH));
    const width = strip.width / unit;
    const number = count > slotsIn(width) ? formatNumber(count) : '';
    const room = number ? width - textWidth(number.padEnd(2, '0'), TEXT_PX) - GAP : width;
    const least = Number(PITCH + textWidth(number, TEXT_PX) <= width + GAP);
    const shown = Math.min(arrived.length, Math.max(least, slotsIn(room)));
    const y = strip.y + strip.height / 2;
    const rings = Array.from({ length: shown }, (_, i): Sprite => {
      // Too many are shown by a sample of all ages, which ends with the oldest.
      const { id, sentAt, deadline } = arrived[Math.ceil(((i + 1) * arrived.length) / shown) - 1]!;
      const route = [{ x: strip.x + (RADIUS + i * PITCH) * unit, y }];
      const to = deadline ?? Infinity;
      return { key: `${id} ${key} ${i}`, look: 'waiting', route, from: sentAt, to };
    });
    const sentence = items.map(waitingSentence).join(' ');
    const area = { ...strip, width: (shown * PITCH + textWidth(number, TEXT_PX)) * unit };
    const x = strip.x + shown * PITCH * unit;
    return { key, rings, number, sentence, x, y, area, request: arrived[0]?.id };
  });
}

/** Badges that have no room lose their crosses or their words, and then merge. */
export function badgesOf({ failures, waiting }: InFlightFacts, ways: Ways, now: number): Badge[] {
  const { unit } = ways;
  const shown = failures.filter(({ lastAt }) => now < lastAt + BADGE_US);
  return byStrip(shown, (place) => ways.failures(place)).flatMap(({ key, strip: own, items }) => {
    const causes = [...groupBy(items, ({ reason }) => reason).values()];
    const counted = (group: readonly FailureBadge[]) => formatNumber(total(group));
    const worded = (group: readonly FailureBadge[]) =>
      badgeText({ ...group[0]!, count: total(group) });
    const forms = [
      causes.map((group) => ({ group, text: worded(group), hasCross: true })),
      causes.map((group) => ({ group, text: worded(group), hasCross: false })),
      causes.map((group) => ({ group, text: counted(group), hasCross: true })),
      [{ group: items, text: counted(items), hasCross: true }],
      [{ group: items, text: counted(items), hasCross: false }],
    ];
    const widthOf = ({ text, hasCross }: (typeof forms)[number][number]) =>
      ((hasCross ? BADGE_LEAD : BADGE_TAIL) + textWidth(text, TEXT_PX) + BADGE_TAIL) * unit;
    const lengthOf = (form: (typeof forms)[number]) =>
      form.reduce((sum, one) => sum + widthOf(one) + GAP * unit, -GAP * unit);
    const hasQueue = waiting.some(({ place }) => ways.failures(place)?.x === own.x);
    const wide = ways.wideFailures?.(items[0]!.place, hasQueue) ?? own;
    const strip = lengthOf(forms[0]!) > own.width && lengthOf(forms[1]!) <= wide.width ? wide : own;
    const form = forms.find((each) => lengthOf(each) <= strip.width) ?? forms.at(-1)!;
    const height = Math.min(BADGE_HEIGHT * unit, strip.height);
    let right = Math.max(own.x + own.width, strip.x + Math.min(strip.width, lengthOf(form)));
    return form.map((one): Badge => {
      const { group, text, hasCross } = one;
      const latest = group.reduce((a, b) => (b.lastAt > a.lastAt ? b : a));
      const width = widthOf(one);
      const x = right - width;
      right = x - GAP * unit;
      return {
        key: `${key} ${group[0]!.reason}`,
        x,
        y: strip.y + (strip.height - height) / 2,
        width,
        height,
        text,
        hasCross,
        sentence: group.map(badgeSentence).join(' '),
        opacity: Math.min(1, Math.ceil((4 * (latest.lastAt + BADGE_US - now)) / FADE_US) / 4),
        why: latest.why,
      };
    });
  });
}

/** A badge with the cause of a single failure. Its words matter more than the strip's width. */
export function labelBadge(strip: Rect, text: string): Badge {
  const width = BADGE_LEAD + textWidth(text, TEXT_PX) + BADGE_TAIL;
  const x = Math.max(0, strip.x + strip.width - width);
  return {
    ...strip,
    x,
    width,
    key: text,
    text,
    sentence: text,
    hasCross: true,
    opacity: 1,
    why: '',
  };
}
