/**
 * Import size limits. Play with Docker's longest post has 42,000 characters, and its longest line has 1,400.
 * Untranslated: its messages are for lab authors.
 */
const TEXT_MAX = 200_000;
const LINE_MAX = 4_000;
/** Maximum size of all pages of a Markdown course. */
export const COURSE_MAX = 1_000_000;
/** Maximum size of an imported lab, including every version of the files that it offers. */
export const LAB_MAX = 4_000_000;

const count = (letters: number): string => letters.toLocaleString('en');

export const tooLong = (what: string, most: number): Error =>
  new Error(`${what} more than ${count(most)} characters, which is the import limit`);

/**
 * Normalizes the line endings of a lesson's pages and removes inline images. Throws an error with a readable
 * message if a limit is exceeded.
 */
export function plainPages(pages: readonly string[]): string[] {
  let letters = 0;
  return pages.map((page) => {
    const text = page
      .replace(/^\ufeff/, '')
      .replace(/\r\n?/g, '\n')
      .replace(/(?<=;base64,)[\w+/=]{200,}/g, '');
    letters += text.length;
    if (letters > TEXT_MAX) throw tooLong('the text has', TEXT_MAX);
    if (text.split('\n').some((line) => line.length > LINE_MAX))
      throw tooLong('a line of the text has', LINE_MAX);
    return text.replace(/\n(?:[ \t]*\n){19,}/g, '\n\n');
  });
}

/** Like `plainPages`, for one file of a Markdown lesson. An error starts with its file and line. */
export function plainPage(file: string, written: string): string {
  const lines = written.split(/\r\n?|\n/);
  const place = (isWrong: (line: string, i: number) => boolean) =>
    `${file}:${lines.findIndex(isWrong) + 1}:`;
  if (written.includes('\0'))
    throw new Error(`${file}:1: this file is binary or UTF-16: save it as UTF-8`);
  if (written.includes('\ufffd')) {
    const at = place((line) => line.includes('\ufffd'));
    throw new Error(`${at} this line contains invalid UTF-8: save the file as UTF-8`);
  }
  try {
    return plainPages([written])[0]!;
  } catch (error) {
    const at = place((line, i) => line.length > LINE_MAX || i === lines.length - 1);
    throw new Error(`${at} ${(error as Error).message}`, { cause: error });
  }
}
