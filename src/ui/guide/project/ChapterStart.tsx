/** The choice between the learner's files from the chapter before, and the author's solution. */
import { dateLocale, t } from '../../../i18n/index.ts';
import type { KeptProject } from '../../lab-state/kept-projects.ts';
import { prepareStep } from '../steps/lab-steps.ts';

export function ChapterStart({ kept, chapter }: { kept: KeptProject; chapter: number }) {
  const date = new Date(kept.at).toLocaleString(dateLocale(), {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  return (
    <div className="guide-earlier" role="alert">
      <p>{t`This chapter starts on a new cluster. Your files from chapter ${chapter - 1} were saved on ${date}.`}</p>
      <button type="button" onClick={() => prepareStep(true, kept.files)}>{t`Use my files`}</button>
      <button
        type="button"
        onClick={() => prepareStep(true, [])}
      >{t`Use the lab’s solution`}</button>
    </div>
  );
}
