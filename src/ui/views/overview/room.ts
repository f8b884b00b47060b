/** The heights of the nodes and of the whole Overview, for a step that says what they will hold. */
import type { Room } from '../../state/screen-store.ts';

/** By the number of tiles: a name alone, one large card or two flat ones, and then a row more for each. */
const BOX_PX = [96, 160, 160, 220, 220, 220];
const MAX_BOX_PX = 260;
/** A gauge with its queue. */
const LOAD_BOX_PX = 180;
const SETTINGS_PX = 40;
/** The services and the routing mesh above the nodes, and the links below them. */
const FRAME_PX = 112;
const MIN_PX = 300;
/** The height at which a piece of advice fits below the nodes. */
const ADVICE_PX = 342;
const NETWORK_PX = 26;
const ISLANDS_PX = 80;

export function boxHeight({ tiles, hasLoad, hasSettings }: Room): number {
  if (hasLoad) return LOAD_BOX_PX;
  const height = BOX_PX[tiles] ?? MAX_BOX_PX;
  return Math.min(MAX_BOX_PX, height + (hasSettings && tiles > 0 ? SETTINGS_PX : 0));
}

/** `isAlone`: no timeline competes for the room. */
export function overviewHeight(room: Room, isAlone: boolean): number {
  const least = isAlone && room.tiles > 0 ? ADVICE_PX : MIN_PX;
  const below = room.networks * NETWORK_PX + (room.hasIslands ? ISLANDS_PX : 0);
  return Math.max(room.hasLoad ? 0 : least, FRAME_PX + boxHeight(room) + below);
}
