/** The images and mounts below the containers. Images that share layers stand together on those layers. */
import { groupBy } from '../../../model/index.ts';
import { commonLayers, isRemoved, type HostImage } from '../../../model/host/index.ts';
import { codeWidth, textWidth } from '../../kit/measure-text.ts';
import type { Shown } from './crowd.ts';
import { TAGS_SHOWN, imageFacts, mountText } from './host-words.ts';
import { flow, middleX, moved, row, single, type Block } from './pack.ts';
import { chipSize, effectWidth, shortName, type Box } from './sizes.ts';

/** A stack of layers. A layer that the images to its right have too is drawn here, wide enough for them all. */
export interface Stack {
  readonly thickness: number;
  /** From the bottom up. The width is 0 if an image to the left draws the layer. */
  readonly layers: readonly { readonly width: number; readonly isShared: boolean }[];
}

export interface ShelfItem extends Block {
  /** The keys of the containers that it should be near. */
  readonly users: readonly string[];
  /** The key of a stack that may grow as wide as its containers. */
  readonly stretches?: string | undefined;
}

const COLUMN_GAP = 6;
const GAP = 16;
const STACK_HEIGHT = 54;

export const imageLabels = ({ name, tags }: HostImage): string[] =>
  (tags.length > 0 ? tags.slice(0, TAGS_SHOWN) : [name]).map((tag) => shortName(tag, 30));

function familiesOf(images: readonly HostImage[]): HostImage[][] {
  const families = groupBy(images, (image) => (!isRemoved(image) && image.layers[0]) || image.key);
  // In this order, the images that share a layer are adjacent.
  return [...families.values()].map((family) =>
    family.sort((a, b) => (a.layers.join() < b.layers.join() ? -1 : 1)),
  );
}

const widthOf = (image: HostImage) =>
  Math.max(
    140,
    textWidth(imageFacts(image)) + effectWidth(image) + 4,
    ...imageLabels(image).map((label) => codeWidth(label, 13) + 8),
  );

export function stacksOf(images: readonly HostImage[]): Map<string, Stack> {
  const stacks = new Map<string, Stack>();
  for (const family of familiesOf(images)) {
    const tallest = Math.max(...family.map(({ layers }) => layers.length));
    const thickness = Math.max(3, Math.min(14, Math.floor(STACK_HEIGHT / tallest)));
    for (const image of family) {
      const layers = image.layers.map((_, level) => {
        const users = family.filter((other) => commonLayers(image.layers, other.layers) > level);
        const width = users.reduce((sum, user) => sum + widthOf(user) + COLUMN_GAP, -COLUMN_GAP);
        return { width: users[0] === image ? width : 0, isShared: users.length > 1 };
      });
      stacks.set(image.key, { thickness, layers });
    }
  }
  return stacks;
}

/** Without `stacks`, images are one line high. */
export function shelfItems(
  model: Shown,
  stacks: ReadonlyMap<string, Stack> | undefined,
): ShelfItem[] {
  const families = stacks ? familiesOf(model.images) : model.images.map((image) => [image]);
  const images = families.map((family) => {
    const lines = 1 + Math.max(...family.map((image) => imageLabels(image).length));
    const blocks = family.map((image) => {
      const stack = stacks?.get(image.key);
      if (!stack) return single(image.key, chipSize(image));
      const height = stack.thickness * Math.max(1, stack.layers.length) + 3 + 17 * lines;
      return single(image.key, { width: widthOf(image), height });
    });
    const users = model.containers.filter(({ imageId }) => family.some(({ id }) => id === imageId));
    return {
      ...row(blocks, COLUMN_GAP, 1),
      stretches: stacks && family.length === 1 ? family[0]!.key : undefined,
      users: users.map(({ key }) => key),
    };
  });
  const mounts = model.mounts.map((mount) => {
    const size = chipSize(mount, mountText(mount));
    return {
      ...single(mount.key, stacks ? { width: size.width + 12, height: 40 } : size),
      users: mount.members,
    };
  });
  return [...images, ...mounts];
}

/** Puts each item below its containers, as far as one row allows. */
function shelfBlock(
  items: readonly ShelfItem[],
  floor: ReadonlyMap<string, Box>,
  width: number,
): Block {
  const wanted = (item: ShelfItem) => {
    const xs = item.users.flatMap((key) => (floor.has(key) ? middleX(floor.get(key)!) : []));
    return xs.length === 0 ? width : (Math.min(...xs) + Math.max(...xs)) / 2;
  };
  const sorted = items.toSorted((a, b) => wanted(a) - wanted(b));
  const packed = row(sorted, GAP);
  if (packed.width > width) return flow(sorted, width, 12, 0.5);
  if (sorted.every((item) => wanted(item) === width)) return packed;
  let x = 0;
  let rest = packed.width;
  const boxes = sorted.flatMap((item) => {
    const left = Math.max(x, Math.min(wanted(item) - item.width / 2, width - rest));
    x = left + item.width + GAP;
    rest -= item.width + GAP;
    return moved(item, left, 0);
  });
  return { width, height: packed.height, boxes: new Map(boxes) };
}

/** The shelf, and the floor's distance from the left at which its containers are above their images. */
export function shelfBelow(floor: Block, items: readonly ShelfItem[], width: number) {
  const margin = (width - floor.width) / 2;
  const centered = new Map(moved(floor, margin, 0));
  const xsOf = ({ users }: ShelfItem) =>
    users.flatMap((key) => (centered.has(key) ? middleX(centered.get(key)!) : []));
  const stretched = items.map((item) => {
    const span = Math.round(Math.max(...xsOf(item)) - Math.min(...xsOf(item))) + 48;
    return item.stretches && span > item.width
      ? { ...item, ...single(item.stretches, { width: span, height: item.height }) }
      : item;
  });
  const shelf = shelfBlock(row(stretched, GAP).width <= width ? stretched : items, centered, width);
  const anchor = items.find((item) => item.stretches && item.users.length > 0);
  if (!anchor || shelf.width !== width) return { shelf, left: margin };
  const shift =
    middleX(shelf.boxes.get(anchor.stretches!)!) -
    (Math.min(...xsOf(anchor)) + Math.max(...xsOf(anchor))) / 2;
  return { shelf, left: margin + Math.max(-margin, Math.min(margin, shift)) };
}
