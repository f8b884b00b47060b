/**
 * The list of problems in a talk's file. It is open on the first slide if it has errors, and takes its room
 * from the slide. Advice alone stays folded, and only on the first slide.
 * Untranslated: syntax errors are for authors.
 */
import type { LabProblem } from '../../../labs/markdown.ts';

type Problem = Pick<LabProblem, 'line' | 'text' | 'isError'>;

const SHOWN_MAX = 50;

export class ProblemList {
  private problems: readonly Problem[];
  readonly place = document.createElement('details');
  private readonly summary = document.createElement('summary');
  private readonly list = document.createElement('ul');

  constructor(problems: readonly Problem[]) {
    this.problems = problems;
    const { place, summary, list } = this;
    place.className = 'talk-problems';
    place.open = problems.some(({ isError }) => isError);
    // Space folds the list here, and must not turn the slide as well.
    summary.onkeydown = (event) => {
      if (event.key === ' ') event.stopPropagation();
    };
    place.append(summary, list);
    this.draw();
  }

  /** Adds a problem that showed only when its line was played. */
  add({ line, text, isError = true }: Pick<Problem, 'line' | 'text'> & Partial<Problem>): void {
    const others = this.problems.filter((each) => each.line !== line);
    this.problems = [...others, { line, text, isError }].toSorted((a, b) => a.line - b.line);
    this.draw();
  }

  private draw(): void {
    const errors = this.problems.filter(({ isError }) => isError);
    const notes = this.problems.filter(({ isError }) => !isError);
    const counted = ({ length }: readonly unknown[], noun: string) =>
      length === 0 ? [] : `${length} ${noun}${length === 1 ? '' : 's'}`;
    this.place.hidden = this.problems.length === 0;
    this.place.dataset['errors'] = String(errors.length > 0);
    const counts = [counted(errors, 'error'), counted(notes, 'note')].flat().join(' and ');
    this.summary.textContent = counts && `${counts} in this talk`;
    this.list.replaceChildren(...[...errors, ...notes].slice(0, SHOWN_MAX).map(itemOf));
  }
}

function itemOf({ line, text, isError }: Problem): HTMLElement {
  const item = document.createElement('li');
  const label = document.createElement('b');
  label.textContent = `${isError ? 'Error' : 'Note'}, line ${line}:`;
  item.dataset['error'] = String(isError);
  item.append(label, ` ${text}`);
  return item;
}
