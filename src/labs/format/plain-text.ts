/**
 * Cleanup of files from editors and word processors: other line endings, byte order marks, and lookalikes of
 * characters that a shell expects.
 * Untranslated: its messages are for lab authors.
 */
import type { Problems } from './problems.ts';

const REPLACED = '\ufffd';
/** Maximum length of a lab's text: large enough for an imported lesson of maximum size. */
const TEXT_MAX = 5_000_000;

/** Returns the text with normalized line endings, and reports problems that can't be fixed. */
export function plainText(source: string, problems: Problems): string {
  if (source.length > TEXT_MAX) {
    problems.error(1, 'this file is too long: the limit is 5 million characters');
    return '';
  }
  const text = source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  if (text.includes('\0')) problems.error(1, 'this file is binary or UTF-16: save it as UTF-8');
  else if (text.includes(REPLACED)) {
    const line = text.slice(0, text.indexOf(REPLACED)).split('\n').length;
    problems.error(line, 'this line contains invalid UTF-8: save the file as UTF-8');
  }
  return text;
}

/**
 * Warns about curly quotes and long dashes in commands. A shell treats them as ordinary characters, which the
 * author rarely intends.
 */
export function adviseOnCharacters(
  lines: readonly string[],
  first: number,
  problems: Problems,
): void {
  for (const [i, line] of lines.entries()) {
    if (/[\u2018-\u201f]/.test(line))
      problems.advise(first + i, 'the shell does not recognize curly quotes: use " or \'');
    if (/(^|\s)[\u2013\u2014][\w-]/.test(line))
      problems.advise(first + i, 'an en dash or em dash does not start an option: use - or --');
    if (line.includes('\u00a0'))
      problems.advise(
        first + i,
        'the shell does not split words at a no-break space: use a regular space',
      );
  }
}
