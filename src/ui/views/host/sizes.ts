/** The labels and sizes of the objects in the host scene, at each level of detail. */
import { whyWidth } from '../why/why-width.ts';
import { t } from '../../../i18n/index.ts';
import {
  hasProblem,
  isOneOff,
  isRemoved,
  type HostGroup,
  type HostNetwork,
  type HostRequest,
  type Item,
} from '../../../model/host/index.ts';
import { codeWidth, fitText, textWidth, unbreakable } from '../../kit/measure-text.ts';
import { imageLabel } from '../parts/image-look.ts';
import { SETTING_HEIGHT, lineWidth, linesOf } from '../settings/setting-lines.ts';
import type { Card } from './crowd.ts';
import { GROUP_KINDS, effectText, needsText, stateText } from './host-words.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Size {
  readonly x: number;
  readonly y: number;
}

/**
 * The parts of a container that are drawn. A 'chip' has its name, and its state unless it is running. Each
 * larger level adds one part: the state, the image, the writable layer, and the command.
 */
export type Detail = 'chip' | 'tile' | 'card' | 'full' | 'huge';

/**
 * A card's least size, its padding, its two font sizes, and the space around it. host.css has the line heights.
 */
export const METRICS = {
  huge: { width: 236, height: 132, padding: 14, title: 22, text: 14, gap: 24 },
  full: { width: 184, height: 102, padding: 12, title: 18, text: 13, gap: 20 },
  card: { width: 116, height: 74, padding: 10, title: 17, text: 13, gap: 16 },
  tile: { width: 80, height: 46, padding: 7, title: 14, text: 12, gap: 14 },
  chip: { width: 52, height: 28, padding: 6, title: 12, text: 12, gap: 12 },
} as const;

export const isLarge = (detail: Detail): boolean => detail === 'full' || detail === 'huge';
export const isSmall = (detail: Detail): boolean => detail === 'tile' || detail === 'chip';

/** The height of a one-line object. */
export const LINE = 24;
const NOTE_HEIGHT = 15;
const DOT_WIDTH = 15;
const MAX_SETTING_WIDTH = 260;
/** The room of the writable layer, which a removed container no longer has. */
const WRITABLE_HEIGHT = 24;

/** The height of a gauge's bar and caption, which matches load.css. */
const GAUGE_HEIGHT = 28;

/** A gauge's least width and the height of its queue's words. A pile has none, because its loads differ. */
export function gaugeOf({ hasLoad, pile }: Card, detail: Detail) {
  if (!hasLoad || pile) return undefined;
  if (isSmall(detail)) return { width: 110, queue: 0 };
  return { width: 170, queue: 18 };
}

/** Only a name can make a state too long. */
const shortState = (state: Card['state']) =>
  stateText('on' in state ? { ...state, on: shortName(state.on, 12) } : state);

/** Shortens a name in the middle, because names often differ only at the end. */
export function shortName(name: string, length = 24): string {
  if (name.length <= length) return name;
  const end = Math.floor(length / 2);
  return `${name.slice(0, length - end - 1)}…${name.slice(-end)}`;
}

function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const piece of unbreakable(text)) {
    const longer = lines.at(-1) + piece;
    if (lines.length > 0 && textWidth(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(fitText(piece.trim(), width));
  }
  return lines;
}

/** An error names its cause last, after the layers that passed it on. */
function endOf(error: string, width: number): string[] {
  const parts = error
    .split('\n')
    .at(-1)!
    .slice(-200)
    .split(/(?<=:) /);
  while (parts.length > 1 && wrap(parts.join(' '), width).length > 2) parts.shift();
  const [first, ...rest] = wrap(parts.join(' '), width);
  return [first ?? '', fitText(rest.join(' '), width)].filter(Boolean);
}

/** The texts on a card, and the size that they need. */
export interface Face extends Size {
  readonly title: string;
  readonly image: string;
  readonly state: string;
  /** Lines below the state: its dependencies, and its error. */
  readonly notes: readonly string[];
  /** The image is beside the title. */
  readonly isFlat?: boolean;
}

export function faceOf(card: Card, detail: Detail, listsNeeds: boolean): Face {
  const { padding, text, ...metrics } = METRICS[detail];
  const title = shortName(card.label, 20);
  const isPlain = card.tone === 'running' && card.state.kind !== 'placeholder' && !isRemoved(card);
  const full = isRemoved(card) ? effectText(card.effect) : shortState(card.state);
  const state = detail === 'chip' && isPlain ? '' : full;
  // A rolling update is told by the versions of the tasks, and a pile has no other name.
  const hasImage = !isSmall(detail) || card.kind === 'task' || card.pile !== undefined;
  const image = hasImage ? imageLabel(card.image, 22) : '';
  const needs =
    listsNeeds && !isRemoved(card) ? card.needs.map(({ service }) => shortName(service, 20)) : [];
  const list = needs.length > 0 ? needsText(needs) : '';
  const hasReason = !isSmall(detail) && (!isRemoved(card) || isOneOff(card));
  const reason = hasReason ? (card.reason ?? '') : '';
  const settings = linesOf(card.settings);
  const gauge = gaugeOf(card, detail);
  const titleWidth =
    textWidth(title, metrics.title) + (hasProblem(card) ? whyWidth() - padding + 4 : 0);
  const inner = Math.max(
    metrics.width - 2 * padding,
    titleWidth + (detail === 'chip' ? DOT_WIDTH : 0),
    textWidth(state, text) + (detail === 'chip' ? 0 : DOT_WIDTH),
    codeWidth(image, text),
    gauge?.width ?? 0,
    Math.min(210, textWidth(reason)),
    Math.min(
      210,
      Math.ceil(textWidth(list) * (detail === 'chip' ? 0.6 : needs.length > 1 ? 0.7 : 1)),
    ),
    ...needs.map((name) => textWidth(`${name},`)),
    ...settings.map((line) => Math.min(MAX_SETTING_WIDTH, lineWidth(line) - 10)),
  );
  const notes = [...wrap(list, inner), ...endOf(reason, inner)];
  const extra = [...notes, isSmall(detail) && image, detail === 'chip' && state].filter(Boolean);
  return {
    title,
    image,
    state,
    notes,
    width: inner + 2 * padding + 2,
    height:
      metrics.height +
      NOTE_HEIGHT * extra.length +
      SETTING_HEIGHT * settings.length +
      (gauge ? GAUGE_HEIGHT + gauge.queue : 0) -
      ((isOneOff(card) || gauge) && isLarge(detail) ? WRITABLE_HEIGHT : 0),
  };
}

/** `hasButton`: with the button that sends traffic. */
export const pillSize = (text: string, hasButton = false): Size => ({
  width: codeWidth(text) + (hasButton ? 40 : 14),
  height: hasButton ? 28 : LINE,
});

/** The closed port, or the DNS server with the name that a container asked it for. */
export function deadEndText({ deadEnd, from, target }: HostRequest): string {
  if (deadEnd !== 'DNS') return `:${deadEnd}`;
  return from === undefined ? deadEnd : `${deadEnd}: ${shortName(target, 12)}?`;
}

export const effectWidth = ({ effect }: Item) => (effect ? textWidth(effectText(effect)) + 18 : 0);

/** An anonymous volume's name has 64 digits. */
export const itemLabel = ({ name }: Pick<Item, 'name'>): string =>
  /^[\da-f]{64}$/.test(name) ? name.slice(0, 12) : shortName(name, 28);

/** A one-line image or mount: a symbol, a word for its kind if any, and its name. */
export const chipSize = (item: Item, kind = ''): Size => ({
  width:
    36 + (kind === '' ? 0 : textWidth(kind) + 5) + codeWidth(itemLabel(item)) + effectWidth(item),
  height: LINE,
});

/** The label of a line has no room for the word "network". */
export const networkLabel = (network: HostNetwork, isLine: boolean): string =>
  isLine ? shortName(network.name, 18) : t`network ${itemLabel(network)}`;

export const networkSize = (network: HostNetwork, isLine: boolean): Size => ({
  width: textWidth(networkLabel(network, isLine), isLine ? 12 : 13) + 6 + effectWidth(network),
  height: 18,
});

export const titleSize = ({ name, kind }: HostGroup): Size => ({
  width: textWidth(shortName(name), 13) + textWidth(GROUP_KINDS[kind]) + 20,
  height: LINE,
});
