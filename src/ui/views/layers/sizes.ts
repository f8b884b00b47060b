/** Bytes as Docker prints them, and other small texts of the lens. */
import { humanSize } from '../../../lib/go-compat';

export function sizeText(bytes: number): string {
  return humanSize(bytes, 3).replace(/([A-Za-z]+)$/, ' $1');
}

/** "drwxr-xr-x" without the type's letter. */
export function modeText(mode: number): string {
  const bits = 'rwxrwxrwx';
  return Array.from(bits, (letter, i) => (mode & (1 << (8 - i)) ? letter : '-')).join('');
}

/** What official images begin their instructions with says nothing about them. */
export function briefOf(instruction: string): string {
  return instruction.replace(/^RUN set -\w+\s*(?:;|&&)\s*/, 'RUN ');
}
