/**
 * Importer for lessons in ordinary Markdown (docs/teach/own-course.md). Several pages become one lab.
 * Untranslated: its messages are for lab authors.
 */
import { readCollection } from '../../format/collection.ts';
import { isMarkdown } from '../../format/paths.ts';
import { stepTitleOf } from '../../lab/document.ts';
import type { LessonHeading } from '../../lab/lab.ts';
import { LabText, type Imported } from '../lab-text.ts';
import { Actions } from './actions.ts';
import { OpenBoxes } from './boxes.ts';
import { textWithoutTemplateComments } from './comments.ts';
import { readCourse, type Course, type CoursePage } from './course.ts';
import { placeOf, plainName } from './includes.ts';
import { hasSiteMarkup } from './markup.ts';
import { piecesOfPage, type Piece } from './pieces.ts';
import { codeInfo, PageProse } from './prose.ts';
import type { LessonHome } from './workplace.ts';

const ENGINE = '29';

/** Where a lesson was read from a web server. */
export interface Served {
  /** The URL of its folder. */
  readonly base: string;
  /** The page or the folder that the address named. */
  readonly page?: string | undefined;
  /** The part of its course that couldn't be read. */
  readonly lacks?: string | undefined;
}

/** Returns undefined for a single page with nothing to convert, which is read as it is. */
export function importLesson(
  files: ReadonlyMap<string, string>,
  home?: LessonHome,
  served?: Served,
  chosen?: ReadonlySet<string>,
): Imported | undefined {
  const course = readCourse(files, served?.base, chosen);
  const pages = [...course.pages.values()];
  const lesson = new Lesson(course, pages.flatMap(({ lines }) => lines).join('\n'), home);
  const [first = ''] = pages.map((page) => lesson.takePage(page));
  const title = course.title ?? first;
  const only = files.get(pages[0]!.file)!;
  const { lab, actions } = lesson;
  const isText = !actions.hasAny && pages.length === 1;
  // The caller would show the first of its files, as that was written.
  const isAsWritten =
    [...files.keys()].filter(isMarkdown).length === 1 && textWithoutTemplateComments(only) === only;
  const isPlain = !hasSiteMarkup(only) && course.left.length === 0;
  if (isText && isAsWritten && (isPlain || readCollection(only))) return undefined;
  if (lab.steps === 0) lab.step(title);
  course.pictures.writeTo(lab);
  for (const part of course.left) lab.left.add(part);
  if (served?.lacks) lab.left.add(served.lacks);
  const nodes = actions.finish();
  const { file } = pages.find((page) => page.file.startsWith(served?.page ?? '')) ?? pages[0]!;
  const settings = { format: 2, title, source: plainName(file), nodes, engine: ENGINE };
  return { text: lab.whole(settings), left: [...lab.left] };
}

/** A tab's label may say where its commands run. */
function withLabelAsProse(piece: Piece): Piece[] {
  if (piece.kind !== 'box') return [piece];
  return piece.box?.label ? [{ kind: 'prose', markdown: piece.box.label }] : [];
}

class Lesson {
  private readonly course: Course;
  readonly lab = new LabText(codeInfo);
  readonly actions: Actions;
  /** The titles of the pages so far, by file. */
  private readonly titles = new Map<string, string>();

  constructor(course: Course, text: string, home: LessonHome | undefined) {
    this.course = course;
    this.actions = new Actions(this.lab, text, home);
  }

  /** Returns the page's title. */
  takePage(page: CoursePage): string {
    const { lab, actions, course } = this;
    const { file, title: given } = page;
    const pieces = piecesOfPage(page);
    actions.startPage(file, pieces.flatMap(withLabelAsProse));
    const text = new PageProse(file, page.lines, course.pages, course.pictures);
    const boxes = new OpenBoxes(lab);
    const first = pieces.find((piece) => piece.kind === 'heading');
    const top = first?.level === 1 && (given ?? first.text) === first.text ? first : undefined;
    const title = given ?? (top?.text || page.listedAs || file.replace(/^.*\/|\.\w+$/g, ''));
    this.titles.set(file, title);
    const own = pieces.filter((each) => each !== top);
    const levels = new Set(own.flatMap((piece) => (piece.kind === 'heading' ? piece.level : [])));
    let headings: LessonHeading[] = [];
    let hasStep = false;
    const opening = pieces.find((piece) => piece !== top && !/prose|box/.test(piece.kind));
    const hasIntro = lab.steps === 0 && opening?.kind === 'heading';
    for (const piece of own) {
      if (piece.kind === 'heading') {
        // Many pages skip a level, or use the title's for their sections.
        const level = 2 + [...levels].filter((each) => each < piece.level).length;
        headings.push({ level, text: piece.text.replace(/\s+/g, ' ').replaceAll('{#', '{ #') });
        continue;
      }
      const prose = piece.kind === 'prose' ? text.of(piece.markdown).trimEnd() : undefined;
      if (prose === '') continue;
      if (piece.kind === 'box' && !boxes.endsLabel(piece)) {
        boxes.take(piece);
        continue;
      }
      if (headings.length > 0 || !(hasStep || hasIntro)) {
        boxes.closeTo(0);
        this.startStep(headings, title);
        if (!hasStep) this.startPage(page, title);
        headings = [];
        hasStep = true;
      }
      boxes.beforeContent((label) => text.inline(label));
      if (piece.kind === 'box') boxes.take(piece);
      else if (piece.kind === 'prose') {
        lab.prose(prose!);
        actions.read(piece.markdown);
      } else actions.take(piece, (line) => `from ${placeOf(page, line)}`);
    }
    boxes.closeTo(0);
    return title;
  }

  private startStep(headings: readonly LessonHeading[], pageTitle: string): void {
    this.lab.step(stepTitleOf(headings) || pageTitle.replaceAll('{#', '{ #'));
    if (headings.length < 2 && (headings[0]?.level ?? 2) === 2) return;
    const lines = headings.map(({ level, text }) => `${'#'.repeat(level)} ${text}`);
    this.lab.block('lesson-headings', lines.join('\n'));
  }

  private startPage({ file, chapters }: CoursePage, title: string): void {
    const titles = [...chapters.map((name) => this.titles.get(name) ?? name), title];
    const lines = titles.map((text) => text.replace(/\s+/g, ' ').trim());
    this.lab.block(`lesson-page ${plainName(file)}`, lines.join('\n').trim() || file);
  }
}
