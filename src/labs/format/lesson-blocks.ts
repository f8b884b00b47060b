/**
 * The blocks that keep an imported lesson's pages, headings and pictures.
 * Untranslated: its messages are for lab authors.
 */
import { IMAGE_DATA } from '../lab/document.ts';
import type { LessonHeading, LessonPage } from '../lab/lab.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';

export function readPage({ line, rest, lines }: Block, problems: Problems): LessonPage {
  const titles = lines.map((text) => text.trim()).filter(Boolean);
  if (titles.length === 0) problems.error(line, "this block is empty: add the page's title");
  return { file: rest, title: titles.at(-1) ?? '', chapters: titles.slice(0, -1) };
}

export function readHeadings({ line, lines }: Block, problems: Problems): LessonHeading[] {
  return lines.flatMap((written, i) => {
    const [, signs, text = ''] = /^(#{2,4})(?: (.*))?$/.exec(written.trim()) ?? [];
    if (signs) return { level: signs.length, text };
    problems.error(line + 1 + i, 'each line of this block is a heading, from "## A" to "#### A"');
    return [];
  });
}

export function readImage({ line, rest, lines }: Block, problems: Problems): [string, string] {
  const data = lines.join('').trim();
  if (rest !== '' && IMAGE_DATA.test(data)) return [rest, data];
  problems.error(line, 'this block needs a name, and a picture as a base64 data URL');
  return [rest, ''];
}
