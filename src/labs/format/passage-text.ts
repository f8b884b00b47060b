/**
 * The text by which a translation names a paragraph. Rewrapping the paragraph or adding a
 * comment doesn't change it.
 */

/** Matches code too, so that a comment in a code sample can be left alone. */
const COMMENT = /(`+|~{3,})[^]*?\1|<!--[^]*?-->/g;

export const withoutComments = (markdown: string): string =>
  markdown.replace(COMMENT, (whole, code?: string) => (code ? whole : ''));

export const passageText = (text: string): string =>
  (text.includes('<!--') ? withoutComments(text) : text)
    .replaceAll('  \n', '\\\n')
    .replace(/\\\n\s*|\s+/g, (space) => (space.startsWith('\\') ? '\\\n' : ' '))
    .trim();
