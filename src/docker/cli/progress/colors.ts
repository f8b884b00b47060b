/** Progress colors (docker/compose: pkg/progress/colors.go). */
const apply = (code: string) => (text: string) => `\x1b[${code}m${text}\x1b[0m`;
const applyBold = (code: string) => (text: string) => `\x1b[${code}m\x1b[1m${text}\x1b[0m`;
const none = (text: string) => text;

export interface Palette {
  /** Color of the header line when everything is done, and of the timers. */
  readonly done: (text: string) => string;
  readonly count: (text: string) => string;
  readonly success: (text: string) => string;
  readonly warning: (text: string) => string;
  readonly error: (text: string) => string;
  readonly prefix: (text: string) => string;
}

export const COLORS: Palette = {
  done: apply('34'),
  count: apply('33'),
  success: apply('32'),
  warning: applyBold('33'),
  error: applyBold('31'),
  prefix: apply('36'),
};
/** The palette without colors, used when `NO_COLOR` is set. */
export const MONOCHROME: Palette = {
  done: none,
  count: none,
  success: none,
  warning: none,
  error: none,
  prefix: none,
};
