/** An open question: a field that saves as the learner types and, on request, the author's sample answer. */
import { useEffect, useId, useRef } from 'react';
import { formatNumber, localized, t } from '../../../i18n/index.ts';
import { ANSWER_MAX, type OpenQuestion } from '../../../labs/index.ts';
import { DRAFT, isAssigned, noteWritten, useLab } from '../../lab-state/lab-store.ts';
import { ownPlace, useWritten, type AnswerPlace } from '../../lab-state/written-store.ts';
import { scrollWithin } from '../steps/scroll-within.ts';
import { Prose } from '../text/Prose.tsx';
import './question.css';
import './written-answer.css';

const STATUS: Readonly<Record<AnswerPlace['status'], string>> = localized(() => ({
  saved: t`Saved in this browser as you type.`,
  'handed-in': t`Saved as you type, and handed in with your work.`,
  'not-counted': t`Saved as you type. This question isn’t graded.`,
  unsaved: t`This browser can’t save your answer. Copy it before you leave.`,
}));

interface Props {
  /** The question's index among the step's parts. */
  readonly at: number;
  readonly question: OpenQuestion;
}

export function WrittenAnswer({ at, question: { markdown, sample } }: Props) {
  const id = useId();
  const place = usePlace();
  const text = place?.text ?? '';
  const hasText = text.trim() !== '';
  const isAnswered = useLab((s) => s.progress.answered.includes(at));
  const isDraft = useLab((s) => s.lab.id === DRAFT);
  const shown = useRef<HTMLDivElement>(null);
  // With nothing to reveal, writing is all that the step asks for.
  useEffect(() => {
    if (sample === '' && hasText !== isAnswered) noteWritten(at, hasText);
  }, [at, sample, hasText, isAnswered]);
  const reveal = () => {
    noteWritten(at, true);
    shown.current!.focus({ preventScroll: true });
    requestAnimationFrame(
      () => shown.current && scrollWithin(shown.current, shown.current.closest('.guide-body')!),
    );
  };
  return (
    <div className="question written">
      <div id={`${id}-ask`} className="written-ask">
        <Prose markdown={markdown} />
      </div>
      <textarea
        aria-labelledby={`${id}-ask`}
        aria-describedby={`${id}-notes`}
        placeholder={t`Answer in a few sentences.`}
        dir="auto"
        rows={5}
        maxLength={ANSWER_MAX}
        disabled={!place}
        value={text}
        onChange={({ target }) => place!.save(target.value)}
      />
      <Notes id={`${id}-notes`} place={place} />
      <div className="question-status" role="status" tabIndex={-1} ref={shown}>
        {sample !== '' && (isAnswered || isDraft) && (
          <>
            <p>{t`Sample answer`}</p>
            <Prose markdown={sample} />
          </>
        )}
      </div>
      {sample !== '' && !isAnswered && (
        <button type="button" disabled={!hasText} onClick={reveal}>
          {t`Compare with a sample answer`}
        </button>
      )}
    </div>
  );
}

/** Undefined until an assignment's work has loaded. */
function usePlace(): AnswerPlace | undefined {
  const { inAssignment } = useWritten();
  const lab = useLab((s) => s.lab);
  const isForeign = useLab((s) => s.isForeign);
  const step = useLab((s) => s.progress.step);
  return useLab(isAssigned) ? inAssignment?.(step) : ownPlace({ lab, isForeign }, step);
}

function Notes({ id, place }: { readonly id: string; readonly place: AnswerPlace | undefined }) {
  if (!place) return null;
  const length = formatNumber(place.text.length);
  const max = formatNumber(ANSWER_MAX);
  const isFull = place.text.length >= ANSWER_MAX;
  return (
    <p id={id} className="written-notes">
      <span role={place.status === 'unsaved' ? 'alert' : undefined}>{STATUS[place.status]}</span>
      {isFull ? (
        <span role="alert">{t`You’ve reached the limit of ${max} characters. Anything beyond it is cut off.`}</span>
      ) : (
        <span>{t`${length} of ${max} characters`}</span>
      )}
    </p>
  );
}
