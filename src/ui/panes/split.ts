/** The default split between the picture and the terminals. */

const TOP_BAR_PX = 44;
/** The tab row and padding around the terminal's rows. */
const FRAME_PX = 42;
const ROW_PX = 21;
const [MIN_ROWS, MAX_ROWS] = [7, 15];
/** The terminal grows beyond its minimum only once the picture is this tall. */
const PICTURE_PX = 485;

/** Returns the terminals' share of the height, in percent. */
export function terminalShare(windowHeight: number): number {
  const height = Math.max(1, windowHeight - TOP_BAR_PX);
  const spare = Math.floor((height - PICTURE_PX - FRAME_PX) / ROW_PX);
  const rows = Math.min(MAX_ROWS, Math.max(MIN_ROWS, spare));
  return Math.min(50, (100 * (FRAME_PX + rows * ROW_PX)) / height);
}
