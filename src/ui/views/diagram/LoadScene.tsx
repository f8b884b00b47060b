/** The load on the stage: tasks with their CPU bars, and the clients' time to answer. */
import { inContext, t } from '../../../i18n/index.ts';
import type { Scene, SceneLoad } from '../../../model/index.ts';
import { fitText, textWidth } from '../../kit/measure-text.ts';
import * as words from '../load/load-words.ts';
import { timePaths } from '../load/shapes.ts';
import type { Layout } from './columns.ts';
import type { IsLit } from './highlight.ts';
import { Box, Label, Ring } from './marks.tsx';
import { centered, FULL_CARD, GAP, STRIP, timersAt, type Plan, type TaskPlan } from './plan.ts';
import { SceneTimer } from './SceneTimer.tsx';

type Clients = NonNullable<SceneLoad['clients']>;

const SIZE = 30;
/** Beside other cards, the badge of the timeouts says enough about clients that gave up. */
const WIDE_CARD = 600;

const firstWithin = (width: number, texts: readonly string[], size = SIZE) =>
  texts.find((text) => textWidth(text, size) <= width) ?? '';

/**
 * The task that gets the words, while the others show by comparison: one with a queue, or else with a limit. Among
 * those, it is the one with the most room.
 */
export function labeledTask({ tasks }: SceneLoad, { columns }: Layout) {
  const all = columns
    .toSorted((a, b) => a.node.tasks.length - b.node.tasks.length)
    .flatMap(({ node }) => node.tasks.flatMap(({ id }) => tasks[id] ?? []));
  return (
    all.find(({ load }) => words.queueOf(load)) ?? all.find(({ load }) => load.limit) ?? all[0]
  );
}

interface TaskProps {
  readonly task: SceneLoad['tasks'][string];
  readonly scene: Scene;
  readonly isLabeled: boolean;
  readonly cell: TaskPlan;
  readonly isLit: IsLit;
}

export function LoadedTask({ task, scene, isLabeled, cell, isLit }: TaskProps) {
  const { name, owner, load } = task;
  // The header names a single service.
  const isNamed =
    Object.values(scene.load!.tasks).some((other) => other.owner !== owner) || name === owner;
  const card = centered(cell.tile);
  const isFull = card.height === FULL_CARD;
  const pad = card.width > 400 ? 24 : 14;
  const left = cell.tile.x + pad;
  const room = card.width - 2 * pad;
  const top = cell.tile.y;
  const isDrawn = !!scene.inFlight?.waiting.some(({ place }) => place.id === cell.id);
  const [timer] = isFull ? timersAt(scene, cell.id) : [];
  const size = isFull && room > 400 ? 38 : SIZE;
  const [stem = '', slot = ''] = name.split(/(?=\.[^.]+$)/);
  const label = isNamed ? fitText(stem, room, (text) => textWidth(text + slot, size)) + slot : '';
  const beside = room - textWidth(label, size) - GAP;
  const nameY = top + (isFull ? 38 : 0.38 * card.height);
  const thickness = isFull ? 22 : 0.16 * card.height;
  const bar = { x: left, y: isFull ? top + 70 : top + 0.7 * card.height, height: thickness, rx: 8 };
  const tone = load.limit ? 'pending' : 'good';
  return (
    <g data-object="task:running">
      {isLit('task', 'running') && (
        <Ring {...card} width={card.width - 8} height={card.height - 8} />
      )}
      <g data-object={`load:${owner}`}>
        {isLit('load', owner) && <Ring {...card} width={card.width - 8} height={card.height - 8} />}
        <g data-tone={tone}>
          <Box {...card} className="scene-card" />
          <rect {...bar} className="scene-track" width={room} />
          <rect {...bar} className="scene-dot" width={room * load.busy} />
        </g>
        <Label x={left} y={nameY} size={size} anchor="start" isName>
          {label}
        </Label>
        <Label
          x={isNamed ? left + room : left}
          y={nameY}
          size={isNamed ? SIZE : size}
          anchor={isNamed ? 'end' : 'start'}
          tone="quiet"
        >
          {firstWithin(
            beside,
            words.workTexts(load).slice(isLabeled ? -2 : -1),
            isNamed ? SIZE : size,
          )}
        </Label>
        {timer && <SceneTimer timer={timer} now={scene.now!} x={left} y={top + 124} width={room} />}
        {isFull && isLabeled && !timer && (
          <Label
            x={left}
            y={top + 124}
            size={SIZE}
            anchor="start"
            tone={load.limit ? tone : 'quiet'}
          >
            {firstWithin(room, words.cpuTexts(load).slice(-2))}
          </Label>
        )}
        {isLabeled && <QueueWords load={load} cell={cell} isDrawn={isDrawn} />}
      </g>
    </g>
  );
}

interface QueueProps {
  readonly load: TaskProps['task']['load'];
  readonly cell: TaskPlan;
  /** Its waiting requests are drawn, and need no words. */
  readonly isDrawn: boolean;
}

/** The server's own view of its queue, which includes the requests of clients that have given up. */
function QueueWords({ load, cell: { tile, above }, isDrawn }: QueueProps) {
  const queue = words.queueOf(load);
  if (!queue || above < SIZE + (isDrawn ? STRIP : 6)) return null;
  const y = tile.y - SIZE / 2 - 6 - (above < SIZE + STRIP ? 0 : STRIP);
  const place = { y, size: SIZE };
  const fitting = (text: string) => firstWithin(tile.width / 2 - GAP, [text]);
  return (
    <>
      {!isDrawn && (
        <Label {...place} x={tile.x} anchor="start" tone="pending">
          {fitting(words.waitText(queue))}
        </Label>
      )}
      <Label {...place} x={tile.x + tile.width} anchor="end" tone="broken">
        {tile.width >= WIDE_CARD ? fitting(words.gaveUpText(queue)) : ''}
      </Label>
    </>
  );
}

/** The clients' retries, right of their rate. */
export function Retries({ clients, plan }: { readonly clients: Clients; readonly plan: Plan }) {
  const { x, y, width } = centered(plan.clients);
  return (
    <Label x={x + width / 2 + GAP} y={y} size={width > 200 ? 38 : 32} anchor="start" tone="pending">
      {words.retriesText(clients)}
    </Label>
  );
}

interface ChartProps extends Record<'left' | 'start' | 'step' | 'end' | 'top' | 'height', number> {
  readonly clients: Clients;
}

/** The figure is at `left`, and the chart reaches from `start` to `end`, with `step` for each second. */
export function TimeChart({ clients, left, start, step, end, top, height }: ChartProps) {
  const { text, tone } = words.latestTime(clients);
  const xOf = (second: number) => start + (second - clients.from) * step;
  const { line, retries } = timePaths(clients, xOf, height);
  const room = start - left - 16;
  return (
    <g transform={`translate(0 ${top})`}>
      <Label x={left} y={-8} size={SIZE} room={room} anchor="start" tone="quiet">
        {t`Time to answer`}
      </Label>
      <Label x={left} y={46} size={60} room={room} anchor="start" tone={tone}>
        {text}
      </Label>
      <path className="scene-retries" d={retries} />
      <path className="scene-timeout" data-tone="broken" d={`M${start} 0H${end}`} />
      <Label x={start} y={-24} size={SIZE} anchor="start" tone="broken">
        {inContext('request')`timeout`}
      </Label>
      {retries && (
        <Label x={end} y={-24} size={SIZE} anchor="end" tone="pending">{t`retries`}</Label>
      )}
      <path className="scene-time" d={line} />
    </g>
  );
}
