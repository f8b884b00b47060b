/** Colors for git's output, used only on a terminal. */
import { sys, type Sys } from '../../kernel/index.ts';

const CODES = {
  bold: 1,
  red: 31,
  green: 32,
  yellow: 33,
  cyan: 36,
  boldGreen: '1;32',
  boldCyan: '1;36',
  boldRed: '1;31',
  boldYellow: '1;33',
} as const;

export type Paint = (colour: keyof typeof CODES, text: string) => string;

export const PLAIN: Paint = (_colour, text) => text;

export function* paintFor(fd = 1): Sys<Paint> {
  if (!(yield* sys.isatty(fd))) return PLAIN;
  return (colour, text) => (text === '' ? '' : `\x1b[${CODES[colour]}m${text}\x1b[m`);
}
