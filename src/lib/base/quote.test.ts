/** Tests that a script reads as the same commands on one line. */
import { expect, test } from 'vitest';
import { foldScript } from './quote.ts';

test.each([
  ['for n in 1 2; do\n  echo $n\ndone', 'for n in 1 2; do echo $n; done'],
  ['docker run \\\n  nginx', 'docker run nginx'],
  ['ls |\n  wc -l\n\nchaos undo\nls\n', 'ls | wc -l; chaos undo; ls'],
])('%j is folded', (script, line) => expect(foldScript(script)).toBe(line));
