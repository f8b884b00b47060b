/** Messages on their way, all on one canvas below the cards; where too many fly, their flow. */
import { useStore } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import type { Flight } from '../../../host';
import { useCluster, type ClusterState } from '../../state/cluster-store';
import { TRAIL_MS } from '../../state/causes';
import { lastChange } from '../../state/command-store';
import { virtualNow } from '../../state/virtual-time';
import { usePage } from '../../state/page-store';
import { useIsStill } from '../../theme/use-is-still';
import { zoomOf } from '../zoom';
import type { MachineNode } from './MachineCard';
import { strandsOf, type Strand } from './flow';
import { centreOf, type Point } from './layout';

const CHANNEL_COLOURS = {
  raft: '--indigo',
  gossip: '--violet',
  dispatcher: '--slate',
  control: '--indigo',
  request: '--teal',
} as const;
/** A message is shown at least this long in wall time, or nobody would see it. */
const SHOWN_MS = 420;
/** Above so many messages a second of wall time, dashes flow instead of dots. */
const FLOW_FROM = 200;
/** Dashes between fifty machines cost a browser without a graphics card half of each frame, and flow slowly. */
const FLOW_FRAME_MS = 50;
/** Labels of the learner's own messages are written beside them, a few at a time. */
const MAX_LABELS = 3;

/** Where messages stand now, for clicks on them. */
const drawn: { readonly flight: Flight; readonly at: Point }[] = [];
/** A click this near to a message means it. */
const NEAR_PX = 14;

/** The message that is drawn at a place of the picture. */
export function flightAt(place: Point): Flight | undefined {
  const far = ({ at }: (typeof drawn)[number]) => Math.hypot(at.x - place.x, at.y - place.y);
  const nearest = drawn.toSorted((a, b) => far(a) - far(b))[0];
  return nearest && far(nearest) <= NEAR_PX ? nearest.flight : undefined;
}

interface Scene {
  readonly nodes: readonly MachineNode[];
  readonly transform: readonly [number, number, number];
  readonly width: number;
  readonly height: number;
  /** Wall time at which each flight was first drawn. */
  readonly seen: Map<number, number>;
  readonly colours: ReadonlyMap<string, string>;
  readonly still: boolean;
}

export function FlightLayer({ nodes }: { readonly nodes: readonly MachineNode[] }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const transform = useStore((s) => s.transform);
  const width = useStore((s) => s.width);
  const height = useStore((s) => s.height);
  const theme = usePage((s) => s.theme);
  const still = useIsStill();
  const seen = useRef(new Map<number, number>());

  useEffect(() => {
    const element = canvas.current!;
    const context = element.getContext('2d')!;
    const ratio = (window.devicePixelRatio || 1) * zoomOf(element);
    element.width = width * ratio;
    element.height = height * ratio;
    const scene: Scene = {
      nodes,
      transform,
      width,
      height,
      seen: seen.current,
      colours: readColours(),
      still,
    };
    let frame = 0;
    let next = 0;
    const draw = () => {
      if (performance.now() < next) {
        frame = requestAnimationFrame(draw);
        return;
      }
      context.setTransform(ratio, 0, 0, ratio, 0, 0);
      context.clearRect(0, 0, width, height);
      const drew = drawFlights(context, scene);
      next = drew === 'flow' ? performance.now() + FLOW_FRAME_MS : 0;
      frame = drew === 'nothing' ? 0 : requestAnimationFrame(draw);
    };
    draw();
    // Where nothing flies nothing is drawn, until the cluster tells of something.
    const unsubscribe = useCluster.subscribe(() => {
      if (frame === 0 && useCluster.getState().flights.length > 0) draw();
    });
    return () => {
      unsubscribe();
      cancelAnimationFrame(frame);
    };
  }, [nodes, transform, width, height, theme, still]);

  return <canvas ref={canvas} className="flight-layer" aria-hidden style={{ width, height }} />;
}

function readColours(): ReadonlyMap<string, string> {
  const style = getComputedStyle(document.documentElement);
  const names = [...Object.values(CHANNEL_COLOURS), '--accent', '--ink-soft', '--ground'];
  return new Map(names.map((name) => [name, style.getPropertyValue(name).trim()]));
}

/** 'nothing' if there is nothing to draw, now or soon. */
function drawFlights(context: CanvasRenderingContext2D, scene: Scene): 'nothing' | 'dots' | 'flow' {
  const state = useCluster.getState();
  if (scene.still || state.flights.length === 0) return 'nothing';
  const places = placesOf(scene);
  const perSecond = Object.values(state.traffic).reduce((sum, n) => sum + n, 0);
  const speed = state.clock.paused ? 0 : state.clock.speed;
  const flows = perSecond * speed > FLOW_FROM;
  if (flows) drawFlow(context, scene, state, places);
  else drawDots(context, scene, state, places);
  context.globalAlpha = 1;
  context.setLineDash([]);
  return flows ? 'flow' : 'dots';
}

function placesOf(scene: Scene): ReadonlyMap<string, Point> {
  const [tx, ty, zoom] = scene.transform;
  return new Map(
    scene.nodes.map((node) => {
      const { x, y } = centreOf(node);
      return [node.id, { x: x * zoom + tx, y: y * zoom + ty }];
    }),
  );
}

function drawDots(
  context: CanvasRenderingContext2D,
  scene: Scene,
  state: ClusterState,
  places: ReadonlyMap<string, Point>,
): void {
  const now = virtualNow(state);
  const wall = performance.now();
  const mine = lastChange();
  const told = new Set<string>();
  drawn.length = 0;
  context.font = "12px 'Inter Variable', sans-serif";
  // Messages that leave together lie on each other: requests, which texts point at, come last and are seen.
  const rank = ({ channel }: Flight) => Number(channel === 'request');
  for (const flight of state.flights.toSorted((a, b) => rank(a) - rank(b))) {
    const progress = progressOf(flight, now, wall, scene.seen);
    const from = places.get(flight.from);
    const to = places.get(flight.to);
    if (progress === undefined || !from || !to) continue;
    const own = mine !== undefined && flight.cause === mine.id;
    const lost = flight.arrivesAt === undefined;
    const at = between(from, to, lost ? progress * 0.5 : progress);
    drawn.push({ flight, at });
    const colour = scene.colours.get(own ? '--accent' : CHANNEL_COLOURS[flight.channel])!;
    context.globalAlpha = lost ? 1 - progress : 1;
    if (own) drawTrail(context, from, at, colour);
    context.beginPath();
    context.fillStyle = colour;
    context.arc(at.x, at.y, own || flight.channel === 'request' ? 4 : 3, 0, 2 * Math.PI);
    context.fill();
    const wantsLabel =
      own && flight.label !== '' && told.size < MAX_LABELS && !told.has(flight.label);
    if (wantsLabel && isFree(at, context.measureText(flight.label).width, scene)) {
      told.add(flight.label);
      context.fillStyle = scene.colours.get('--ink-soft')!;
      context.fillText(flight.label, at.x + 10, at.y - 6);
    }
  }
}

/** Whether a label beside a message would stand on no card, whole. */
function isFree({ x, y }: Point, width: number, { nodes, transform }: Scene): boolean {
  const [tx, ty, zoom] = transform;
  return nodes.every(({ position, measured }) => {
    const [left, top] = [position.x * zoom + tx, position.y * zoom + ty];
    const right = left + (measured?.width ?? 0) * zoom;
    const bottom = top + (measured?.height ?? 0) * zoom;
    return x + 10 + width < left || x > right || y < top || y - 18 > bottom;
  });
}

function drawTrail(context: CanvasRenderingContext2D, from: Point, at: Point, colour: string) {
  const trail = context.createLinearGradient(from.x, from.y, at.x, at.y);
  trail.addColorStop(0, `${colour}00`);
  trail.addColorStop(1, colour);
  context.beginPath();
  context.strokeStyle = trail;
  context.lineWidth = 1.5;
  context.moveTo(from.x, from.y);
  context.lineTo(at.x, at.y);
  context.stroke();
}

/** The flow of the latest news, which many frames draw. */
let flow: {
  readonly flights: readonly Flight[];
  readonly own: number | undefined;
  readonly strands: readonly Strand<string>[];
} = { flights: [], own: undefined, strands: [] };

/** Moving dashed lines between those that talked in the last seconds. */
function drawFlow(
  context: CanvasRenderingContext2D,
  scene: Scene,
  { flights }: ClusterState,
  places: ReadonlyMap<string, Point>,
): void {
  const mine = lastChange();
  const own = mine && performance.now() - mine.wallAt < TRAIL_MS ? mine.id : undefined;
  if (flow.flights !== flights || flow.own !== own) {
    const colourOf = ({ cause, channel }: Flight) =>
      own !== undefined && cause === own ? '--accent' : CHANNEL_COLOURS[channel];
    flow = { flights, own, strands: strandsOf(flights, colourOf) };
  }
  context.globalAlpha = 0.7;
  context.setLineDash([4, 10]);
  context.lineDashOffset = -(performance.now() / 25) % 14;
  for (const { colour, width, lines } of flow.strands) {
    context.beginPath();
    context.strokeStyle = scene.colours.get(colour)!;
    context.lineWidth = width;
    for (const [a, b] of lines) {
      const from = places.get(a);
      const to = places.get(b);
      if (!from || !to) continue;
      context.moveTo(from.x, from.y);
      context.lineTo(to.x, to.y);
    }
    context.stroke();
  }
}

function between(from: Point, to: Point, part: number): Point {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** How far a message is, 0 to 1; undefined when it is not to be seen. */
function progressOf(
  flight: Flight,
  now: number,
  wall: number,
  seen: Map<number, number>,
): number | undefined {
  let first = seen.get(flight.id);
  if (first === undefined) {
    if (flight.sentAt > now) return undefined;
    first = wall;
    seen.set(flight.id, first);
    if (seen.size > 4000) seen.delete(seen.keys().next().value!);
  }
  const byWall = (wall - first) / SHOWN_MS;
  const span = (flight.arrivesAt ?? flight.sentAt + 1000) - flight.sentAt;
  const byTime = (now - flight.sentAt) / Math.max(span, 1);
  const progress = Math.min(byWall, byTime);
  return progress >= 1 ? undefined : Math.max(progress, 0);
}
