/** The layout inside a node. A node shows as much detail as its size on the screen allows. */
import type { ActiveFault } from '../../../api/index.ts';
import { markWidth } from '../faults/mark-size.ts';
import { faultText } from '../words/fault-words.ts';
import { whyWidth } from '../why/why-width.ts';
import { countOf } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import { fitText, textWidth } from '../../kit/measure-text.ts';
import { MIN_CHIP, fits, isBox, portSize, type Rect, type Size } from './layout.ts';
import { loadTiles } from './load-tiles.ts';
import type { NodeModel } from '../swarm/model.ts';
import type { Condition } from '../words/node-words.ts';
import { dots, faultsOn, placeTiles, withMarks, type PlacedTile } from './tile-layout.ts';
import { holds, shapeFor, type TileShape } from './tile-shape.ts';
import type { VolumeCount } from './use-volumes.ts';

export interface Badge {
  readonly text: string;
  readonly short?: string;
  readonly title: string;
  readonly tone: Condition['tone'] | 'label' | 'goal' | 'port' | 'count' | 'restart' | 'why';
  readonly port?: number;
  readonly mark?: ActiveFault;
}

/** The text next to a node's name: its role or, if it has no room for badges, its main condition. */
interface Caption {
  readonly text: string;
  readonly tone?: Condition['tone'];
  readonly place: 'beside' | 'below' | 'none';
}

export interface Interior {
  readonly detail: 'large' | 'box' | 'chip' | 'dot';
  readonly caption: Caption;
  /** The badges on the line of its name, and those above that line. */
  readonly beside: readonly Badge[];
  readonly badges: readonly Badge[];
  readonly tiles: readonly PlacedTile[];
  /** The lines for its timers. Without any, the next timer's ring is on its border. */
  readonly timerRoom?: Rect | undefined;
  /** The faults that have no room inside it. Their icons are on its border. */
  readonly rim: readonly ActiveFault[];
}

/** The layout that all nodes share. */
export interface Plan {
  readonly shape: TileShape;
  /** The distance from a node's top to its tiles, which requests cross. A node that needs the room takes it. */
  readonly head: number;
  readonly leastHead: number;
  /** The number of tiles on the busiest node. */
  readonly most: number;
  /** The height for tiles that show their load, if they do. */
  readonly loadHeight: number | undefined;
}

/** These sizes match overview.css. */
const BOXES = {
  large: { padding: 12, inset: 12, nameLine: 34, namePx: 17, rolePx: 13 },
  box: { padding: 8, inset: 6, nameLine: 25, namePx: 14, rolePx: 12 },
} as const;
const MIN_LARGE: Size = { width: 215, height: 150 };
const ROLE_LINE = 16;
const BADGE_LINE = 24;
const MAX_BADGE_LINES = 3;
const MAX_HEAD = 80;
export const TIMER_LINE = 22;
const MAX_TIMERS = 3;
const BADGE_GAP = 4;
const CROWN = 20;

const fitted = ({ text, short }: Pick<Condition, 'text' | 'short'>, width: number) =>
  textWidth(text) <= width ? text : fitText(short ?? text, width);

/** The parts of a node that come before its tiles: its name, its caption, and the badges that it always has. */
function frameOf(node: NodeModel, size: Size) {
  const detail: 'large' | 'box' = fits(size, MIN_LARGE) ? 'large' : 'box';
  const { padding, inset, nameLine, namePx, rolePx } = BOXES[detail];
  const width = size.width - 2 * padding;
  const beside = width - textWidth(node.name, namePx) - (node.rank === 'leader' ? CROWN : 0) - 6;
  const [condition] = node.conditions;
  const captions = [node.role, condition?.short ?? condition?.text ?? ''];
  const hasRoleLine =
    size.height >= 68 && captions.some((text) => textWidth(text, rolePx) > beside);
  const free = size.height - nameLine - (hasRoleLine ? ROLE_LINE : 0);
  const spare = free - inset - (node.tiles.length > 0 ? 14 : 0);
  const fixed = pack(fixedBadges(node), width, Math.floor(spare / BADGE_LINE));
  const bottom = free - fixed.lines * BADGE_LINE;
  return { detail, inset, rolePx, width, beside, hasRoleLine, fixed, bottom };
}
type Frame = ReturnType<typeof frameOf>;

const bottomOf = (tiles: readonly PlacedTile[], top: number) =>
  Math.max(top, ...tiles.map(({ y, height }) => y + height));

const areaOf = ({ inset, bottom }: Frame, size: Size, top: number) => ({
  x: inset,
  y: top,
  width: size.width - 2 * inset,
  height: bottom - top,
});

/** `held` is the plan from before an update. It stays as long as the tiles fit. */
export function planFor(
  nodes: readonly NodeModel[],
  size: Size,
  hasPorts: boolean,
  held?: Plan,
): Plan {
  const most = Math.max(0, ...nodes.map(({ tiles }) => tiles.length));
  if (!isBox(size) || nodes.length === 0)
    return { shape: { kind: 'counts' }, head: 0, leastHead: 0, most, loadHeight: undefined };
  const frames = nodes.map((node) => frameOf(node, size));
  const leastHead = Math.max(frames[0]!.inset, hasPorts ? portSize(size).height / 2 + 4 : 0);
  const areas = frames.map((frame) => areaOf(frame, size, leastHead));
  const needs = nodes.map(({ tiles }, i) => ({ tiles, height: areas[i]!.height }));
  const height = Math.min(...areas.map((area) => area.height));
  const loadHeight = nodes.some(({ hasLoad }) => hasLoad) ? height : undefined;
  if (held && holds(held.shape, needs))
    return { ...held, most: Math.max(most, held.most), loadHeight };
  const shape = shapeFor(needs, areas[0]!.width);
  const spares = nodes.map(
    ({ tiles }, i) => frames[i]!.bottom - bottomOf(placeTiles(tiles, areas[i]!, shape), leastHead),
  );
  const head = hasPorts ? Math.min(MAX_HEAD, leastHead + Math.min(...spares)) : 0;
  return { shape, head: Math.max(head, leastHead), leastHead, most, loadHeight };
}

/** Whatever goes wrong with a node takes only the room that its tiles leave, so that they keep their size. */
export function interiorOf(
  node: NodeModel,
  size: Size,
  plan: Plan,
  volumes?: VolumeCount,
): Interior {
  if (!isBox(size)) return chipOf(node, size, plan.most);
  const frame = frameOf(node, size);
  const { detail, width, fixed, bottom } = frame;
  const { shape, head, leastHead, most, loadHeight } = plan;
  const area = areaOf(frame, size, leastHead);
  const loaded =
    loadHeight === undefined
      ? undefined
      : loadTiles(node.tiles, { ...area, height: loadHeight }, most);
  // Nothing queues on a node without power, so its timers get that room.
  const lift = node.isOff && loaded?.[0] ? loaded[0].y - leastHead : 0;
  const tiles =
    loaded?.map((tile) => ({ ...tile, y: tile.y - lift })) ?? placeTiles(node.tiles, area, shape);
  const end = bottomOf(tiles, leastHead);
  const timers = Math.min(MAX_TIMERS, node.timers?.length ?? 0);
  // The next timer comes before further alerts.
  const spare = bottom - end - (timers > 0 && bottom - end >= TIMER_LINE ? TIMER_LINE : 0);
  const { lines, ...words } = wordsOf(node, frame, fixed.lines + Math.floor(spare / BADGE_LINE));
  const free = bottom - end - (lines - fixed.lines) * BADGE_LINE;
  const height = Math.min(timers, Math.floor(free / TIMER_LINE)) * TIMER_LINE;
  // The timers keep a little distance from the tiles, and from the line below.
  const air = height > 0 ? Math.min(8, free - height) : 0;
  const shift = loaded ? 0 : Math.max(0, Math.min(head - leastHead, free - height - air));
  const placed = tiles.map((tile) => withMarks({ ...tile, y: tile.y + shift }));
  // Counts are shown only where nothing else needs the room.
  const isCalm = timers + alertsOf(node).length === 0;
  const hasCounts = detail === 'large' && shape.kind === 'cards' && !loaded && isCalm;
  const counts = hasCounts ? countsOf(node, volumes) : [];
  const mostLines = lines + Math.max(0, Math.floor((free - shift) / BADGE_LINE));
  const { badges } = pack([...words.badges, ...counts], width, mostLines);
  const marked = [...words.beside, ...badges].map(({ mark }) => mark);
  const unmarked = faultsOn(placed.flatMap((tile) => (tile.marks ? [] : tile.tiles)));
  return {
    detail,
    ...words,
    badges,
    tiles: placed,
    timerRoom: height > 0 ? { ...area, y: end + shift + air / 2, height } : undefined,
    rim: [...(node.faults ?? []).filter((fault) => !marked.includes(fault)), ...unmarked],
  };
}

/** A node's caption and badges. Its alerts start beside its name, and go on in at most `most` lines. */
function wordsOf(node: NodeModel, frame: Frame, most: number) {
  const { width, rolePx, hasRoleLine, fixed } = frame;
  const captionOf = (own: Omit<Caption, 'place'> & { short?: string }, room: number): Caption => {
    if (hasRoleLine) return { ...own, text: fitted(own, width), place: 'below' };
    const text = [own.text, own.short].find((one) => one && textWidth(one, rolePx) <= room);
    return { ...own, text: text ?? '', place: text ? 'beside' : 'none' };
  };
  const alerts = alertsOf(node);
  const room = hasRoleLine ? 0 : frame.beside;
  const beside = alerts.filter((_, i) => lineWidth(alerts.slice(0, i + 1)) <= room + BADGE_GAP);
  const rest = pack([...fixed.badges, ...alerts.slice(beside.length)], width, most);
  const shown = beside.length + rest.badges.length - fixed.badges.length;
  if (shown === 0 && node.conditions[0])
    return { caption: captionOf(node.conditions[0], room), beside, ...fixed };
  return { caption: captionOf({ text: node.role }, room - lineWidth(beside)), beside, ...rest };
}

function chipOf(
  { conditions, role, tiles, faults = [] }: NodeModel,
  size: Size,
  most: number,
): Interior {
  const own = conditions[0] ?? { text: role };
  const place = size.height >= 50 && size.width >= 66 ? 'below' : 'none';
  const area = {
    x: 5,
    y: 4,
    width: size.width - 10,
    height: size.height - (place === 'below' ? 34 : 20),
  };
  const isChip = fits(size, MIN_CHIP);
  const real = tiles.filter(({ mark }) => mark !== 'goal');
  return {
    detail: isChip ? 'chip' : 'dot',
    caption: { ...own, text: fitted(own, size.width - 8), place },
    beside: [],
    badges: [],
    tiles: isChip ? dots(real, area, most) : [],
    rim: [...faults, ...faultsOn(tiles)],
  };
}

const badge = (tone: Badge['tone'], text: string, title = text): Badge => ({ tone, text, title });

/** The most important first: the node's main condition, which may be a fault, and then its other faults. */
function alertsOf({ conditions, hasWhy, faults = [] }: NodeModel): Badge[] {
  const markOf = (mark: ActiveFault): Badge => ({
    ...badge('broken', faultText(mark), mark.mend),
    mark,
  });
  const [main, ...others] = conditions
    .filter(({ isImplied }) => !isImplied)
    .map((condition): Badge => {
      const mark = faults.find(({ detail }) => detail.kind === condition.fault);
      return mark ? { ...condition, ...markOf(mark) } : { ...condition, title: condition.text };
    });
  const marks = faults.filter((fault) => fault !== main?.mark).map(markOf);
  return [...(main ? [main] : []), ...marks, ...(hasWhy ? [badge('why', '')] : []), ...others];
}

const fixedBadges = ({ labels, ports, isCrashed, goals = [] }: NodeModel): Badge[] => [
  ...(isCrashed ? [badge('restart', t`Power on`)] : []),
  ...ports.map((port) => ({ ...badge('port', `:${port}`), port })),
  ...labels.map((label) => badge('label', label, t`Label ${label}`)),
  ...goals.map((goal) => badge('goal', t`goal: ${goal}`, t`Your goal: ${goal}`)),
];

function countsOf({ images, networks }: NodeModel, volumes: VolumeCount | undefined): Badge[] {
  return [
    ...(images > 0 ? [countOf(images, 'image')] : []),
    ...(volumes ? [volumes === 'unknown' ? t`volumes unknown` : countOf(volumes, 'volume')] : []),
    ...(networks.length > 1 ? [countOf(networks.length, 'network')] : []),
    ...(networks.length === 1 ? [t`network ${networks[0]}`] : []),
  ].map((text) => badge('count', text));
}

const EXTRA_WIDTH: Partial<Record<Badge['tone'], number>> = {
  port: 42,
  label: 26,
  restart: 24,
};

const extraOf = ({ tone, text, mark }: Badge) => {
  if (mark) return markWidth(text) - textWidth(text);
  return tone === 'why' ? whyWidth() : (EXTRA_WIDTH[tone] ?? 12);
};
const lineWidth = (badges: readonly Badge[]) =>
  badges.reduce((sum, one) => sum + textWidth(one.text) + extraOf(one) + BADGE_GAP, 0);

/** The badges that fit into this many lines. */
function pack(wanted: readonly Badge[], width: number, most: number) {
  const badges: Badge[] = [];
  let lines = 0;
  let used = Infinity;
  for (const one of wanted) {
    const extra = extraOf(one);
    const text = one.tone === 'port' ? one.text : fitted(one, width - extra);
    const own = textWidth(text) + extra;
    if (used + own > width) {
      if (lines >= Math.min(most, MAX_BADGE_LINES)) break;
      [lines, used] = [lines + 1, 0];
    }
    used += own + BADGE_GAP;
    badges.push({ ...one, text });
  }
  return { badges, lines };
}
