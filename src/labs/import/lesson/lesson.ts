/**
 * Importer for lessons in ordinary Markdown (docs/own-course.md). Several pages become one lab.
 * Untranslated: its messages are for lab authors.
 */
import { readCollection } from '../../format/collection';
import { LabText, type Imported } from '../lab-text';
import { plainPages } from '../limits';
import { Actions } from './actions';
import { hasSiteMarkup, plainProse } from './markup';
import { inReadingOrder, pageOf, type Page } from './pages';
import { piecesOfPage } from './pieces';
import type { LessonHome } from './workplace';

const ENGINE = '29';
const NAME_MAX = 200;

/** Returns undefined for a single page with nothing to convert, which is read as it is. */
export function importLesson(
  files: readonly (readonly [string, string])[],
  home?: LessonHome,
): Imported | undefined {
  const texts = plainPages(files.map(([, text]) => text));
  // A name goes on the first line of fenced blocks.
  const names = files.map(([name]) => name.slice(-NAME_MAX).replace(/[`\s]/g, ' '));
  const pages = inReadingOrder(texts.map((text, i) => pageOf(names[i]!, text)));
  const lesson = new Lesson(texts.join('\n'), home);
  const [title = ''] = pages.map((page) => lesson.takePage(page));
  const { lab, actions } = lesson;
  const isText = !actions.hasAny && pages.length === 1;
  if (isText && (!hasSiteMarkup(texts[0]!) || readCollection(texts[0]!))) return undefined;
  if (lab.steps === 0) lab.step(title);
  const nodes = actions.finish();
  const settings = { format: 2, title, source: pages[0]!.file, nodes, engine: ENGINE };
  return { text: lab.whole(settings), left: [...lab.left] };
}

class Lesson {
  readonly lab = new LabText();
  readonly actions: Actions;

  constructor(text: string, home: LessonHome | undefined) {
    this.actions = new Actions(this.lab, text, home);
  }

  /** Returns the page's title. */
  takePage({ file, lines, title: given }: Page): string {
    const { lab, actions } = this;
    const pieces = piecesOfPage(lines, file);
    actions.startPage(pieces);
    const first = pieces.find((piece) => piece.kind === 'heading');
    const top = first?.level === 1 && (given ?? first.text) === first.text ? first : undefined;
    const title = given ?? (top?.text || file.replace(/^.*\/|\.\w+$/g, ''));
    // A heading without text of its own shares a step with the next one.
    let headings: string[] = [];
    let hasStep = false;
    const opening = pieces.find((piece) => piece !== top && piece.kind !== 'prose');
    const hasIntro = lab.steps === 0 && opening?.kind === 'heading';
    for (const piece of pieces.filter((each) => each !== top)) {
      if (piece.kind === 'heading') {
        headings.push(piece.text);
        continue;
      }
      const prose = piece.kind === 'prose' ? plainProse(piece.markdown).trimEnd() : undefined;
      if (prose === '') continue;
      if (headings.length > 0 || !(hasStep || hasIntro)) {
        lab.step((headings.slice(-2).join(': ') || title).replaceAll('{#', '{ #'));
        headings = [];
        hasStep = true;
      }
      if (piece.kind === 'prose') {
        lab.prose(prose!);
        actions.read(piece.markdown);
      } else actions.take(piece, file);
    }
    return title;
  }
}
