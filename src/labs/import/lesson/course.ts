/**
 * A lesson's files, read as its site reads them: its pages in order, with their includes.
 * Untranslated: its messages are for lab authors.
 */
import { isMarkdown } from '../../format/paths.ts';
import { COURSE_MAX, plainPage, tooLong } from '../limits.ts';
import { LessonFiles, publishedPages } from './hidden.ts';
import { Includes, type Expanded } from './includes.ts';
import { contentsOf, isSummary, type Entry } from './order.ts';
import { pageOf } from './pages.ts';
import { Pictures } from './pictures.ts';

/** A chapter's name is its title, or the file of the page that opens it. */
export interface CoursePage extends Expanded, Pick<Entry, 'file' | 'chapters'> {
  /** The titles in its front matter and in the navigation. */
  readonly title: string | undefined;
  readonly listedAs: string | undefined;
}

export interface Course {
  readonly title: string | undefined;
  readonly pages: ReadonlyMap<string, CoursePage>;
  readonly pictures: Pictures;
  /** The parts of its pages that couldn't be imported. */
  readonly left: readonly string[];
}

/** `base` is the folder's URL, if it came from a web server. `chosen` has the files that can be pages. */
export function readCourse(
  files: ReadonlyMap<string, string>,
  base?: string,
  chosen?: ReadonlySet<string>,
): Course {
  const pictures = new Pictures(files, base);
  const includes = new Includes(files);
  const names = [
    ...(chosen ?? (files instanceof LessonFiles ? files : publishedPages(files).files).pages),
  ].filter(isMarkdown);
  if (names.length === 0) throw new Error("its site doesn't publish any of its pages");
  const own = names.filter((name) => !isSummary(name));
  let letters = 0;
  const read = (own.length > 0 ? own : names).map((file) => {
    const text = plainPage(file, pictures.extract(files.get(file)!));
    letters += text.length;
    if (letters > COURSE_MAX) throw tooLong(`${file}:1: the pages up to this one have`, COURSE_MAX);
    return pageOf(file, text);
  });
  const expanded = new Map(read.map((page) => [page.file, includes.expand(page)]));
  const unused = read.filter(({ file }) => !includes.used.has(file));
  const shown = new Map((unused.length > 0 ? unused : read).map((page) => [page.file, page]));
  const { title, entries } = contentsOf(shown, files);
  const pages = entries.map(({ file, title: listedAs, chapters }): [string, CoursePage] => {
    const { lines, sources, withheld } = expanded.get(file)!;
    // A page that isn't shown must not give a chapter its name.
    const named = chapters.filter((name) => !isMarkdown(name) || shown.has(name));
    const page = { file, chapters: named, listedAs, title: shown.get(file)!.title };
    return [file, { ...page, lines, sources, withheld }];
  });
  return { title, pages: new Map(pages), pictures, left: leftBy(includes) };
}

const LISTED_MAX = 10;

function listed(items: readonly string[]): string {
  const more = items.length - LISTED_MAX;
  return items.slice(0, LISTED_MAX).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

function leftBy({ missing, unknown, nearMisses }: Includes): string[] {
  const left = [...missing].slice(0, LISTED_MAX).map((name) => `the included file ${name}`);
  if (missing.size > LISTED_MAX) left.push(`${missing.size - LISTED_MAX} more included files`);
  if (unknown.size > 0)
    left.push(`the markup ${listed([...unknown].map((each) => `\`${each}\``))}`);
  if (nearMisses.size > 0)
    left.push(
      `the comment at ${listed([...nearMisses])}, which isn't of the form \`<!-- drydock: skip -->\``,
    );
  return left;
}
