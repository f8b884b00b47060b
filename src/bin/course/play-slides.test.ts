/** The talks that the manual shows. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { isCluster, readTalk } from '../../ui/embed/talk/read-talk.ts';
import { playSlides } from './play-slides.ts';

const read = (file: string) => readFileSync(file, 'utf8');
const [, indented] = /`my-talk\.md`:\n\n((?: {4}.*\n|\n)+)/.exec(read('docs/teach/present.md'))!;

describe.each([
  ['docs/teach/present.md', indented!.replace(/^ {4}/gm, '')],
  ['docs/examples/talk.md', read('docs/examples/talk.md')],
])('the talk in %s', (file, text) => {
  test('has a cluster, and reads without a warning', () => {
    const { slides, problems } = readTalk(text);
    expect([slides.flat().some(isCluster), problems]).toEqual([true, []]);
  });

  test('plays', { tags: ['slow'] }, async () => {
    expect(await playSlides(file, text)).toEqual([]);
  });
});
