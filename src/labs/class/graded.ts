/**
 * The step titles and goals that grades quote. A saved goal is found among its step's checks, and worded again.
 */
import { inEnglish, translated, translatedClauses } from '../../i18n/index.ts';
import { goalOf, goalWith, observationText } from '../translation/check-words.ts';
import type { Column, GradeWords } from './index.ts';
import { shortfallText } from './shortfall.ts';
import type { Check, Lab } from '../lab/lab.ts';
import { labOverlays } from '../translation/load.ts';
import type { Overlay } from '../translation/overlay.ts';

/** The reason for a stack's failure is two messages: the failure and its cause. */
function reasonIn(saved: string): string {
  const [failure = '', ...cause] = saved.split('. ');
  if (cause.length === 0) return translatedClauses(saved);
  return [failure, cause.join('. ')].map(translated).join('. ');
}

/** Reverses `failingText`, which may have shortened the text. */
function reworded(saved: string, checks: readonly Check[], passage: (text: string) => string) {
  const isCutFrom = (whole: string) => saved.endsWith('…') && whole.startsWith(saved.slice(0, -1));
  const [found] = checks
    .map((check) => ({ check, start: `${inEnglish(() => goalOf(check))}: ` }))
    .filter(({ start }) => `${saved}: `.startsWith(start) || isCutFrom(start))
    .sort((a, b) => b.start.length - a.start.length);
  // The text isn't a goal, or the assignment has been corrected since.
  if (!found) return translatedClauses(saved);
  const goal = goalWith(found.check, passage);
  const reason = saved.slice(found.start.length);
  const observed = observationText(reason, passage);
  return reason ? `${goal}: ${observed === reason ? reasonIn(reason) : observed}` : goal;
}

export async function gradeWords(
  columns: readonly Column[],
  language: string,
): Promise<GradeWords> {
  const overlayFor = await labOverlays(
    columns.map(({ lab }) => lab),
    language,
  );
  const overlays = new WeakMap<Lab, Overlay>();
  const open = (column: Column, student?: string) => {
    const source = column.sourceFor(student);
    const { lab } = source;
    if (!overlays.has(lab)) overlays.set(lab, overlayFor(source));
    return { lab, passage: (text: string) => overlays.get(lab)!(text) ?? text };
  };
  return {
    title: (column) => open(column).passage(column.title),
    passage: (column, text) => open(column).passage(text),
    failing(column, saved, { name, signedAs = name }) {
      const { lab, passage } = open(column, signedAs);
      return shortfallText(saved, reworded(saved, lab.steps[column.step]?.checks ?? [], passage));
    },
  };
}
