/** The choice between the learner's files from the chapter before, and the author's solution. */
import { ArrowRight } from 'lucide-react';
import { dateLocale, t } from '../../../i18n/index.ts';
import type { KeptProject } from '../../lab-state/kept-projects.ts';
import { Onward } from '../progress/Onward.tsx';
import { prepareStep } from '../steps/lab-steps.ts';

export function ChapterStart({ kept, chapter }: { kept: KeptProject; chapter: number }) {
  const date = new Date(kept.at).toLocaleString(dateLocale(), {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  return (
    <>
      <h1>{t`Choose your files`}</h1>
      <div className="prose">
        <p>{t`This chapter starts on a new cluster. Your files from chapter ${chapter - 1} were saved on ${date}.`}</p>
      </div>
      <Onward>
        <button type="button" className="guide-on" onClick={() => prepareStep(true, kept.files)}>
          <strong>{t`Use my files`}</strong>
          <ArrowRight size={16} aria-hidden />
        </button>
      </Onward>
      <ul className="guide-ways">
        <li>
          <button
            type="button"
            onClick={() => prepareStep(true, [])}
          >{t`Use the lab’s solution instead`}</button>
        </li>
      </ul>
    </>
  );
}
