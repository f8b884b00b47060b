/** The adviser's offer of a tried change to the Dockerfile in the editor. */
import { CircleCheck } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { improvementWords } from '../../../model/build-preview/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import type { Offer } from '../../terminal/editor/preview-store.ts';
import { Diff } from '../why/Diff.tsx';

export function BuildOffer({ offer: { improvement, apply } }: { readonly offer: Offer }) {
  const { title, gain, trial } = improvementWords(improvement);
  return (
    <>
      <h2>
        <CodeText text={title} />
      </h2>
      <p>{gain}</p>
      <div className="why-change">
        {improvement.edits.map((edit, i) => (
          <Diff key={i} edit={edit} />
        ))}
      </div>
      {apply ? (
        <small>
          <CircleCheck size={14} aria-hidden /> {trial}
        </small>
      ) : (
        <small>{t`Trying a fix on a copy of the cluster…`}</small>
      )}
      <button
        type="button"
        className="adviser-action"
        disabled={!apply}
        onClick={apply}
      >{t`Apply and save`}</button>
    </>
  );
}
