/** A task, a container or a group of them. A new task moves in from where it was waiting, or from its service. */
import { namedText } from '../words/terms.ts';
import { useLayoutEffect, useRef, type CSSProperties } from 'react';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { lookInside, select } from '../../state/page-store.ts';
import { ownerOf } from '../load/use-load.ts';
import { imageColor, imageLabel } from '../parts/image-look.ts';
import { SETTING_HEIGHT, settingsText } from '../settings/setting-lines.ts';
import { SettingLines } from '../settings/SettingLines.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { useHighlight } from '../swarm/highlight.ts';
import type { Rect } from './layout.ts';
import { openMenu } from '../menu/menu-store.ts';
import type { TileFace } from './tile-layout.ts';
import type { Tile } from '../swarm/tiles.ts';
import './tiles.css';

const Gauge = lazyPart(() => import('../load/Gauge.tsx').then((m) => m.Gauge));
const Timers = lazyPart(() => import('../marks/Timers.tsx').then((m) => m.Timers));

/** The marks of waiting requests take this much of the room above a tile. It matches load.css. */
const MARKS = 22;

interface Props {
  readonly face: TileFace;
  /** Its node, and its place in that node. A pending task has neither. */
  readonly node?: string;
  readonly place?: Rect;
}

const MAX_DESCRIBED = 12;

/** The browser animates `translate` without a layout. Unlike `left`, it isn't rounded to whole pixels. */
const placeStyle = ({ x, y, width, height }: Rect) => ({
  left: 0,
  top: 0,
  translate: `${Math.round(x)}px ${Math.round(y)}px`,
  width,
  height,
});

const describe = (
  { kind, name, image, state, longState, error, settings }: Tile,
  hasReasons: boolean,
) =>
  [
    namedText(kind, name),
    imageLabel(image, Infinity),
    longState ?? state,
    hasReasons && error,
    settingsText(settings),
  ]
    .filter(Boolean)
    .join(', ');

export function TileButton({ face, node, place }: Props) {
  const { tiles, detail, label, image, state, settingLines = 0, gauge, timerWidth } = face;
  const tile = tiles[0]!;
  const { kind, name, mark, selection, containerId } = tile;
  const element = useRef<HTMLButtonElement>(null);
  const highlight = useHighlight(tile.service, tile.id);
  const isPlaced = place !== undefined;
  useLayoutEffect(() => {
    const own = element.current!;
    if (isPlaced) moveIn(own, name);
    return () => noteDeparture(own, name);
  }, [name, isPlaced]);
  const isRest = detail === 'rest';
  const isGroup = tiles.length > 1;
  const hasReasons = useHelp('reasons');
  const members = tiles.slice(0, MAX_DESCRIBED).map((each) => describe(each, hasReasons));
  const description = (isGroup ? [label, ...members] : members).join('\n');
  const load = gauge && containerId && `load-${containerId}`;
  const inset = detail === 'large' ? 8 : 3;
  const below = inset + (settingLines && SETTING_HEIGHT * (tile.settings?.length ?? 0));
  return (
    <>
      <button
        ref={element}
        type="button"
        className="swarm-tile"
        style={
          { ...(place && placeStyle(place)), '--hue': imageColor(tile.image) } as CSSProperties
        }
        data-object={`${mark === 'past' ? 'past-task' : kind}:${name}`}
        data-count={tiles.length}
        data-detail={detail}
        data-card={image !== undefined && state !== undefined}
        data-disc={isRest ? undefined : tile.disc}
        data-mark={isRest ? undefined : mark}
        data-hung={isRest ? undefined : tile.isHung}
        data-timed={timerWidth !== undefined && detail !== 'row' && !gauge}
        data-old={tile.isOld}
        data-highlight={highlight && !isRest}
        data-gauge={gauge && true}
        aria-label={description}
        aria-describedby={timerWidth === undefined ? load : `timer-${tile.id}`}
        title={description}
        onClick={(event) => {
          event.stopPropagation();
          if (!isGroup) select(selection);
          else if (tile.service && !isRest) select({ kind: 'service', service: tile.service });
          else lookInside(node);
        }}
        onContextMenu={isGroup ? undefined : (event) => openMenu(event, selection)}
      >
        <Face face={face} />
      </button>
      {face.hasWhy && place && (
        <span
          className="tile-why"
          style={{ left: place.x + place.width - inset, top: place.y + place.height - below }}
        >
          <WhyButton subject={tile.why} />
        </span>
      )}
    </>
  );
}

function Face({ face }: Pick<Props, 'face'>) {
  const { tiles, detail, label, image, state, settingLines = 0, gauge, timerWidth } = face;
  const tile = tiles[0]!;
  const { containerId } = tile;
  const isRest = detail === 'rest';
  return (
    <>
      {detail !== 'dot' && !isRest && <i />}
      {label && <b translate={isRest ? 'yes' : 'no'}>{label}</b>}
      {image && <small translate="no">{image}</small>}
      {timerWidth === undefined ? (
        state && <span>{state}</span>
      ) : (
        <span id={`timer-${tile.id}`}>
          <Timers
            timers={[tile.timer!]}
            width={timerWidth}
            px={12}
            rowHeight={detail === 'row' || gauge ? 16 : 18}
          />
        </span>
      )}
      {settingLines > 0 && <SettingLines settings={tile.settings} />}
      {gauge && containerId && (
        <Gauge
          id={containerId}
          owner={ownerOf(tile)}
          {...gauge}
          queueHeight={gauge.queueHeight - MARKS}
        />
      )}
    </>
  );
}

/** Where tiles were when they left the scene, by name. */
const departures = new Map<string, DOMRect>();

/** The element's scene, if tiles move in it. Measuring a tile takes a layout. */
const sceneOf = (element: Element) => element.closest('.swarm[data-animate="true"]');

function noteDeparture(element: HTMLElement, name: string): void {
  if (!sceneOf(element)) return;
  departures.set(name, element.getBoundingClientRect());
  // React Flow renders its nodes a moment after the rest of the scene.
  setTimeout(() => departures.delete(name), 300);
}

/** The tiles that have just entered the scene, with their names. */
const arrivals = new Map<HTMLElement, string>();

function moveIn(element: HTMLElement, name: string): void {
  if (!sceneOf(element) || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  if (arrivals.size === 0) queueMicrotask(moveArrivals);
  arrivals.set(element, name);
}

/** Measures all tiles before any moves. Otherwise each tile would take a layout of its own. */
function moveArrivals(): void {
  const tiles = [...arrivals].filter(([element]) => sceneOf(element));
  arrivals.clear();
  const moves = tiles.map(([element, name]) => ({ element, ...entranceOf(element, name) }));
  for (const { element, start, duration } of moves) {
    element.toggleAttribute('data-moving', true);
    element.animate([{ ...start, offset: 0 }], { duration, easing: 'ease-in-out' }).onfinish = () =>
      element.removeAttribute('data-moving');
  }
}

function entranceOf(element: HTMLElement, name: string) {
  const find = (object: string) =>
    [...sceneOf(element)!.querySelectorAll(`[data-object="${CSS.escape(object)}"]`)]
      .find((other) => other !== element)
      ?.getBoundingClientRect();
  const service = name.slice(0, name.lastIndexOf('.'));
  const from = departures.get(name) ?? find(`task:${name}`) ?? find(`service:${service}`);
  if (!from) return { start: { scale: 0.6, opacity: 0 }, duration: 200 };
  const to = element.getBoundingClientRect();
  const scale = to.width / element.offsetWidth;
  const transform = `translate(${(from.x - to.x) / scale}px, ${(from.y - to.y) / scale}px)`;
  return { start: { transform, opacity: 0.5 }, duration: 600 };
}
