/** Permission bits as ls prints them. Models gnulib `filemode.c`. */
import type { FileStat, FileType } from '../../kernel/index.ts';

const TYPE_LETTERS: Readonly<Record<FileType, string>> = {
  file: '-',
  dir: 'd',
  symlink: 'l',
  fifo: 'p',
  socket: 's',
  char: 'c',
  block: 'b',
};

export function permissionText(mode: number): string {
  const part = (shift: number, special: number, letter: string) => {
    const bits = mode >> shift;
    const x = (bits & 1) !== 0;
    const s = (mode & special) !== 0;
    return (
      (bits & 4 ? 'r' : '-') +
      (bits & 2 ? 'w' : '-') +
      (s ? (x ? letter : letter.toUpperCase()) : x ? 'x' : '-')
    );
  };
  return part(6, 0o4000, 's') + part(3, 0o2000, 's') + part(0, 0o1000, 't');
}

export function modeText(stat: FileStat): string {
  return TYPE_LETTERS[stat.type] + permissionText(stat.mode);
}
