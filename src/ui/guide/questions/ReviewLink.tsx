/** The link from a wrong answer to the step that teaches the point. */
import { labText } from '../../../labs/index.ts';
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import type { LabQuestion } from '../../../labs/index.ts';
import { labCard } from '../../../labs/built-in/catalog-index.ts';

/** Opens a new tab, so that the quiz and its answers stay as they are. */
export function ReviewLink({ lab, step }: NonNullable<LabQuestion['see']>) {
  const title = labCard(lab)?.title;
  if (title === undefined) return null;
  const link = (
    <a
      href={`?${new URLSearchParams({ lab, step })}`}
      target="_blank"
      rel="noopener"
    >{t`Review this in the lab “${labText(title)}”`}</a>
  );
  return <p className="question-note">{rich`${link} (opens a new tab).`}</p>;
}
