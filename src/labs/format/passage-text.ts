/**
 * The text by which a translation names a paragraph. Rewrapping the paragraph or adding a
 * comment doesn't change it.
 */
import { replaceOutsideCode } from './fences.ts';

export const withoutComments = (markdown: string): string =>
  replaceOutsideCode(markdown, /<!--[^]*?-->/, () => '');

export const passageText = (text: string): string =>
  (text.includes('<!--') ? withoutComments(text) : text)
    .replaceAll('  \n', '\\\n')
    .replace(/\\\n\s*|\s+/g, (space) => (space.startsWith('\\') ? '\\\n' : ' '))
    .trim();
