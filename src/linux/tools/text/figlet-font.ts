/** The letters of figlet's font `standard`, by Glenn Chappell and Ian Chai, from the blank to `~`. */
import source from 'figlet/importable-fonts/Standard.js';

const LETTERS = 95;

/** A font's first line tells its rows and the lines of comment behind; each row ends with a mark, the last with two. */
function lettersOf(font: string): readonly (readonly string[])[] {
  const lines = font.split('\n');
  const settings = lines[0]!.split(' ');
  const [rows, comments] = [Number(settings[1]), Number(settings[5])];
  const shapes = lines.slice(1 + comments).map((line) => line.replace(/(.)\1?$/, ''));
  return Array.from({ length: LETTERS }, (_, n) => shapes.slice(n * rows, (n + 1) * rows));
}

export const STANDARD = lettersOf(source);
