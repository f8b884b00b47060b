/** The layout of the host scene: the richest way to draw a host's objects that fits the canvas. */
import { t } from '../../../i18n/index.ts';
import {
  goalsIn,
  isRemoved,
  type HostModel,
  type HostRequest,
  type Item,
} from '../../../model/host/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import {
  countsOf,
  withFewPorts,
  withFewStored,
  withPiles,
  type Piling,
  type Shown,
} from './crowd.ts';
import { floorsOf, islandsOf, socketsOf, type Floor, type FloorPlan } from './floor.ts';
import { DOCKER_HUB } from './host-words.ts';
import { column, middleY, moved, row, single, type Block } from './pack.ts';
import { shelfBelow, shelfItems, stacksOf, type ShelfItem, type Stack } from './shelf.ts';
import {
  LINE,
  METRICS,
  deadEndText,
  pillSize,
  shortName,
  titleSize,
  type Box,
  type Detail,
  type Size,
} from './sizes.ts';

export interface Scene {
  readonly model: HostModel;
  /** The command's own request comes first. */
  readonly requests: readonly HostRequest[];
  /** The objects that a lab's step or an explanation is about, as `KIND:NAME`. */
  readonly highlight: readonly string[];
  readonly isRegistryDown?: boolean;
  readonly isPlain?: boolean;
  /** The port that a browser beside the host shows. */
  readonly browsedPort?: number | undefined;
}

export interface Layout extends FloorPlan, Pick<Floor, 'faces'> {
  readonly requests: readonly HostRequest[];
  /** The side of the host that has the published ports. `edge` is `left` without room for the client. */
  readonly wall: 'left' | 'edge' | 'top' | 'none';
  /** By image key. Undefined if images are one line high. */
  readonly stacks: ReadonlyMap<string, Stack> | undefined;
  /** The objects that are only counted. */
  readonly counts: readonly string[];
  /** By the object's key. Also `host`, `header`, `client`, `registry`, `failure`, and the parts of networks. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** More than the canvas's height if nothing fits. The scene then scrolls. */
  readonly height: number;
}

interface Level {
  readonly detail: Detail;
  readonly shelf: 'stacks' | 'chips' | 'few' | 'shared';
  readonly piling: Piling;
  readonly hasArrows: boolean;
  readonly hasLines: boolean;
  readonly hasWall: boolean;
  readonly isStacked: boolean;
}

const BROWSER: Size = { width: 250, height: 200 };
/** The height of the browser when it is below the host, with its margin. */
const BROWSER_ROW = 46;
/** The room beside the host. */
const sideOf = ({ browsedPort }: Scene) => (browsedPort ? BROWSER.width + 80 : 148);
/** Below this width, there is no room beside the host. */
const SIDE_FROM = 720;
/** Below this width, the header has two lines. */
const NARROW = 560;
const PADDING = 12;
/** The Overview's toolbar covers this much of the top right corner, except on an upright canvas. */
const TOOLBAR: Size = { width: 212, height: 34 };
/** A narrow host stacks its containers, unless it is lower than this. The toolbar has only icons there. */
const STACK_FROM = 240;
const NARROW_TOOLBAR = 92;
const FEW_CARDS = 4;
const MAX_WALL_PORTS = 5;

/** Every way to save space, by how much a reader loses with it. */
function levelsFor(
  { model: { groups, containers, ports }, requests, browsedPort }: Scene,
  size: Size,
): Level[] {
  // The networks and dependencies of a project say more than its images.
  const isProject = groups.length > 0;
  const hasNeeds = containers.some(({ needs }) => needs.length > 0);
  const hasClient = browsedPort !== undefined || requests.some(({ from }) => from === undefined);
  let levels = [{ level: {} as Level, loss: 0 }];
  const vary = <K extends keyof Level>(
    key: K,
    values: readonly Level[K][],
    losses: readonly number[],
  ) => {
    levels = levels.flatMap(({ level, loss }) =>
      values.map((value, i) => ({ level: { ...level, [key]: value }, loss: loss + losses[i]! })),
    );
  };
  vary('detail', ['huge', 'full', 'card', 'tile', 'chip'], [0, 1, 3, 7, 12]);
  vary(
    'shelf',
    ['stacks', 'chips', 'few', 'shared'],
    isProject ? [0, 0.6, 0.5, 25] : [0, 3, 6, 25],
  );
  vary('piling', ['none', 'alike', 'loose'], [0, 10, 50]);
  vary('hasArrows', hasNeeds ? [true, false] : [true], [0, 7]);
  vary('hasLines', [false, true], [0, 10]);
  vary('hasWall', [true, false], [0, hasClient ? 8 : ports.length > 0 ? 3 : 1.5]);
  vary(
    'isStacked',
    size.width < NARROW && size.height >= STACK_FROM ? [true, false] : [false],
    [0, 9],
  );
  return levels.sort((a, b) => a.loss - b.loss).map(({ level }) => level);
}

const MAX_GAUGES = 6;

/** The keys of the objects that are never piled or counted. */
function keptIn({ model, requests, highlight }: Scene): Set<string> {
  const { containers, images, mounts, ports, subjects, transfer } = model;
  const isNamed = (name: string) =>
    highlight.some((object) =>
      [object, `${object}:latest`].some((each) => each.endsWith(`:${name}`)),
    );
  const loaded = containers.filter(({ hasLoad }) => hasLoad);
  const keys = [
    ...subjects,
    ...(loaded.length <= MAX_GAUGES ? loaded.map(({ key }) => key) : []),
    ...goalsIn(model).map(({ key }) => key),
    ...containers.filter(({ settings }) => settings?.length).map(({ key }) => key),
    ...[...containers, ...mounts, ...ports]
      .filter(({ name }) => isNamed(name))
      .map(({ key }) => key),
    ...images.filter(({ tags }) => tags.some(isNamed)).map(({ key }) => key),
    ...requests.flatMap(({ from, to, publishedPort }) => [from, to, `port:${publishedPort}`]),
    ...(transfer?.kind === 'push' ? [transfer.image, transfer.container] : []),
  ];
  return new Set(keys.filter((key) => key !== undefined));
}

/** Networks and mounts that came along with a container get no badge. A pushed image goes by its pushed name. */
function focused(model: HostModel): HostModel {
  const quiet = <T extends Item>(item: T): T =>
    isRemoved(item) || model.subjects.includes(item.key) ? item : { ...item, effect: undefined };
  const images = model.images.map((image) => {
    const name = image.tags.find((tag) => tag.startsWith(`${model.transfer?.registry}/`));
    return name && image.key === model.transfer?.image ? { ...image, name } : image;
  });
  return { ...model, images, networks: model.networks.map(quiet), mounts: model.mounts.map(quiet) };
}

/** The host's box, its header and its inside. Undefined if the pills don't fit on the wall. */
function frameOf(
  wall: Layout['wall'],
  pills: readonly Block[],
  { width, height }: Size,
  { toolbar, scene }: Search,
  isStacked: boolean,
) {
  if (wall !== 'none' && pills.length > MAX_WALL_PORTS) return undefined;
  if (wall !== 'top' && (width >= NARROW || isStacked)) {
    const ports = column(wall === 'none' ? [] : pills, 8);
    const x = wall === 'left' ? sideOf(scene) : Math.ceil(ports.width / 2);
    const left =
      x + (ports.width > 0 || wall === 'left' ? Math.max(38, ports.width / 2) + 16 : PADDING);
    const tools = Math.min(toolbar.width, isStacked ? NARROW_TOOLBAR : Infinity);
    if (ports.height > height - 100) return undefined;
    return {
      host: { x, y: 0, width: width - x, height },
      header: { x: x + 16, y: 6, width: width - x - 28 - tools, height: LINE },
      inside: { x: left, y: 36, width: width - left - PADDING, height: height - 44 },
    };
  }
  // The ports are on the top wall, so the header is at the bottom, where no wire crosses it.
  const ports = row(wall === 'top' ? pills : [], 6);
  if (ports.width > width - 2 * PADDING - toolbar.width) return undefined;
  const y = Math.max(ports.height / 2, toolbar.height);
  const top = y + ports.height / 2 + PADDING;
  return {
    host: { x: 0, y, width, height: height - y },
    header: { x: PADDING, y: height - 2 * LINE - 3, width: width - 2 * PADDING, height: 2 * LINE },
    inside: { x: 8, y: top, width: width - 16, height: height - top - 2 * LINE - 6 },
  };
}

/** Whether another container is between a container and the left wall. */
function isBehind(container: string, boxes: ReadonlyMap<string, Box>): boolean {
  const own = boxes.get(container);
  return [...boxes].some(
    ([key, { x, y, height }]) =>
      own &&
      key.startsWith('container:') &&
      x < own.x &&
      y < own.y + own.height &&
      own.y < y + height,
  );
}

/** Puts each port level with its container. */
function placeOnLeftWall(
  boxes: Map<string, Box>,
  pills: readonly Block[],
  scene: Scene,
  height: number,
  lane: number,
): void {
  const { model, requests } = scene;
  const wanted = (pill: Block) => {
    const port = model.ports.find(({ key }) => pill.boxes.has(key));
    const member = (port ? port.members[0] : requests[0]?.from) ?? '';
    const card = boxes.get(member);
    if (!card) return height / 2.5;
    // The wire to a container further right passes below the ones before it.
    return isBehind(member, boxes) ? lane : middleY(card);
  };
  let y = 44;
  pills
    .toSorted((a, b) => wanted(a) - wanted(b))
    .forEach((pill, i) => {
      y = Math.max(
        y,
        Math.min(wanted(pill) - pill.height / 2, height - 56 - 36 * (pills.length - i)),
      );
      for (const [key, box] of moved(pill, boxes.get('host')!.x - pill.width / 2, y))
        boxes.set(key, box);
      y += 36;
    });
}

/** Puts the client or the browser level with the port that it asked for. */
function placeClient(boxes: Map<string, Box>, scene: Scene, height: number): void {
  const { requests, browsedPort } = scene;
  if (browsedPort) return placeBrowser(boxes, scene, height);
  const request = requests.find(({ from }) => from === undefined);
  if (!request) return;
  const entry =
    boxes.get(`port:${request.publishedPort}`) ??
    boxes.get('failure') ??
    boxes.get(request.to ?? '');
  const top = Math.min((entry ? middleY(entry) : height / 2) - 48, height - 156);
  boxes.set('client', { x: 0, y: Math.max(0, Math.round(top)), width: 84, height: 96 });
}

/**
 * The browser takes the client's place. Its arrow ends at its port or, without one, at the wall above the
 * others.
 */
function placeBrowser(boxes: Map<string, Box>, scene: Scene, height: number): void {
  const { model, browsedPort } = scene;
  const port = boxes.get(model.ports.find((each) => each.port === browsedPort)?.key ?? '');
  const others = model.ports.map(({ key }) => boxes.get(key)!.y - 20);
  const y = port ? middleY(port) : Math.min(height / 2, ...others);
  const top = Math.max(0, Math.min(y - BROWSER.height / 2, height - BROWSER.height - 60));
  const width = (port?.x ?? sideOf(scene)) - BROWSER.width - 6;
  boxes.set('browser', { x: 0, y: Math.round(top), ...BROWSER });
  boxes.set('browser-arrow', { x: BROWSER.width, y: Math.round(y) - 1, width, height: 2 });
}

type Contents = Pick<FloorPlan, 'model' | 'islands'>;

interface Search {
  readonly scene: Scene;
  readonly kept: ReadonlySet<string>;
  readonly toolbar: Size;
  /** Arrangements by the choices that they depend on, which don't include the shelf. */
  readonly floors: Map<string, Floor[]>;
}

/** Everything but the containers: the pills for the wall, and the items for the shelf. */
function surroundingsOf(
  { requests, isRegistryDown, isPlain }: Scene,
  model: Shown,
  wall: Layout['wall'],
  hasStacks: boolean,
) {
  const { transfer } = model;
  const attached = wall === 'none' ? model.ports.filter(({ members }) => members.length === 1) : [];
  const pills = model.ports
    .filter((port) => !attached.includes(port))
    .map(({ key, name, members }) => ({
      ...single(key, pillSize(`:${name}`, true)),
      users: members,
    }));
  const [request] = requests;
  if (request?.deadEnd) {
    const users = request.from ? [request.from] : [];
    pills.push({ ...single('failure', pillSize(deadEndText(request), true)), users });
  }
  const stacks = hasStacks ? stacksOf(model.images) : undefined;
  const items = [...shelfItems(model, stacks), ...(wall === 'none' ? pills : [])];
  const isRemote = !transfer?.container && model.images.some(({ key }) => key === transfer?.image);
  const hasRegistry =
    isRemote || isRegistryDown || (wall === 'left' && hasStacks && !transfer && !isPlain);
  if (hasRegistry && wall !== 'left') {
    const label = Math.max(110, textWidth(`${t`registry`} · ${t`down`}`) + 16);
    const width = textWidth(shortName(transfer?.registry ?? DOCKER_HUB)) + label;
    items.push({ ...single('registry', { width, height: LINE }), users: [] });
  }
  return { pills, items, stacks, hasRegistry, attachedPorts: attached.map(({ key }) => key) };
}

/** Centers the floor and its shelf, if they fit. `lane` is the y of the free strip between them. */
function placeInside(inside: Box, floor: Floor, items: readonly ShelfItem[], detail: Detail) {
  const { shelf, left } = shelfBelow(floor, items, inside.width);
  const centered = new Map(moved(floor, left, 0));
  const spare = inside.height - floor.height - shelf.height;
  const gap = Math.max(Math.min(18, METRICS[detail].gap + 2), Math.min(44, spare - 6));
  const all = column([{ ...floor, width: inside.width, boxes: centered }, shelf], gap);
  if (all.height > inside.height || all.width > inside.width) return undefined;
  const placed = moved(
    all,
    inside.x + (inside.width - all.width) / 2,
    inside.y + (inside.height - all.height) / 2,
  );
  return { placed, lane: (inside.height - all.height + gap) / 2 + inside.y + floor.height };
}

interface Outside {
  readonly wall: Layout['wall'];
  readonly pills: readonly Block[];
  readonly lane: number;
  /** The height of the browser's row below the host, or 0. */
  readonly below: number;
  readonly hasRegistry: boolean | undefined;
}

/** Adds what is on the host's wall and outside it. */
function placeOutside(boxes: Map<string, Box>, scene: Scene, size: Size, outside: Outside): void {
  const { wall, pills, lane, below, hasRegistry } = outside;
  const { y } = boxes.get('host')!;
  if (wall === 'top')
    for (const [key, box] of moved(row(pills, 6), PADDING, y - 14)) boxes.set(key, box);
  if (wall === 'left' || wall === 'edge')
    placeOnLeftWall(boxes, pills, scene, size.height - below, lane);
  if (wall === 'left') placeClient(boxes, scene, size.height);
  if (wall === 'left' && hasRegistry)
    boxes.set('registry', { x: 0, y: size.height - 54, width: 124, height: 46 });
  if (below) boxes.set('browser', { ...size, x: 0, y: size.height - below + 6, height: below - 6 });
}

const wiresWanted = (requests: readonly HostRequest[]) => ({
  hasRequests: requests.some(
    ({ from, to, refusal, barrier }) => to && !barrier && (from ?? refusal),
  ),
  hasBarrier: requests.some(({ barrier }) => barrier),
});

function attempt(search: Search, contents: Contents, level: Level, size: Size): Layout | undefined {
  const { scene, kept, floors } = search;
  const { requests } = scene;
  const side = level.isStacked ? 'edge' : size.width < SIDE_FROM ? 'top' : 'left';
  const wall = level.hasWall ? side : 'none';
  const isCounted = level.shelf === 'few' || level.shelf === 'shared';
  const model = isCounted
    ? withFewStored(contents.model, kept, level.shelf === 'shared')
    : contents.model;
  const { pills, items, stacks, hasRegistry, attachedPorts } = surroundingsOf(
    scene,
    model,
    wall,
    level.shelf === 'stacks',
  );
  const below = scene.browsedPort && wall !== 'left' ? BROWSER_ROW : 0;
  const frame = frameOf(
    wall,
    pills,
    { ...size, height: size.height - below },
    search,
    level.isStacked,
  );
  if (!frame) return undefined;
  const { host, header, inside } = frame;
  const plan: FloorPlan = {
    ...level,
    model,
    attachedPorts,
    islands: contents.islands,
    sockets: socketsOf(requests).filter((s) =>
      model.containers.some(({ key }) => key === s.container),
    ),
    isTitled:
      model.groups.length === 1 &&
      contents.islands.length === 1 &&
      (level.isStacked || titleSize(model.groups[0]!).width < header.width / 2),
    ...wiresWanted(requests),
  };
  // Among many cards, a port on its container is clearer than a long wire, unless a request takes that wire.
  const avoidsDetours =
    wall !== 'none' && model.containers.length > FEW_CARDS && requests.every(({ from }) => from);
  const choices = JSON.stringify({ ...level, shelf: undefined, size });
  if (!floors.has(choices)) floors.set(choices, floorsOf(plan, inside.width, inside.height));
  for (const floor of floors.get(choices)!) {
    if (
      avoidsDetours &&
      model.ports.some(({ members }) => members.length === 1 && isBehind(members[0]!, floor.boxes))
    )
      continue;
    const found = placeInside(inside, floor, items, level.detail);
    if (!found) continue;
    const { placed, lane } = found;
    const boxes = new Map<string, Box>([['host', host], ['header', header], ...placed]);
    placeOutside(boxes, scene, size, { wall, pills, lane, below, hasRegistry });
    const counts = countsOf(scene.model, model);
    return {
      ...plan,
      requests,
      wall,
      stacks,
      boxes,
      counts,
      faces: floor.faces,
      height: size.height,
    };
  }
  return undefined;
}

const LAST: Level = {
  detail: 'chip',
  shelf: 'few',
  piling: 'loose',
  hasArrows: false,
  hasLines: true,
  hasWall: false,
  isStacked: false,
};

export function layOut(scene: Scene, size: Size): Layout {
  const kept = keptIn(scene);
  // The canvas is about 40 px wider than the scene.
  const toolbar =
    size.width + 40 > size.height && !scene.isPlain ? TOOLBAR : { width: 0, height: 0 };
  const search: Search = { scene, kept, toolbar, floors: new Map() };
  const whole = withFewPorts(focused(scene.model), kept);
  const known: Partial<Record<Piling, Contents>> = {};
  const contentsFor = (piling: Piling): Contents => {
    if (known[piling]) return known[piling];
    const model = withPiles(whole, piling, kept);
    return (known[piling] = { model, islands: islandsOf(model) });
  };
  for (const level of levelsFor(scene, size)) {
    const contents = contentsFor(level.piling);
    if (level.piling !== 'none' && contents.model === whole) continue;
    if (level.hasLines && contents.islands.every(({ zones }) => !zones || zones.length === 1))
      continue;
    const layout = attempt(search, contents, level, size);
    if (layout) return layout;
  }
  // Scrolling is better than leaving out a network or a container.
  for (let step = 1; ; step++) {
    const height = Math.round(size.height * 1.15 ** step);
    const width = size.width + 20 * Math.max(0, step - 12);
    const layout = attempt(search, contentsFor(LAST.piling), LAST, { width, height });
    if (layout) return layout;
  }
}
