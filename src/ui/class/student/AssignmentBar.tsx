/** The line above a lab of an assignment: whether the step counts, a hand to raise, and the way to Hand in. */
import { Hand } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import type { Part } from '../../../labs/class/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { setDesk } from '../../state/page-store.ts';
import '../class.css';
import { isOpenPart, useDesk } from './desk-store.ts';
import { ExamNote } from './ExamNote.tsx';
import { openWork } from './follow-work.ts';
import { toggleHand, useLive } from './live.ts';
import { showPart } from './parts.ts';

export function AssignmentBar() {
  const part = useDesk((s) => s.parts).find(isOpenPart);
  const { step, finished } = useLab((s) => s.progress);
  const { state, hasHandUp } = useLive();
  const isBehind = useDesk(() => openWork()?.isBehind ?? false);
  return (
    <>
      <div className="class-bar">
        <button
          type="button"
          className="class-button"
          onClick={() => setDesk('open')}
        >{t`Assignment`}</button>
        <span role="status">
          {state === 'away'
            ? t`Class offline. Keep working.`
            : part &&
              (isBehind ? <CatchUp part={part} /> : !finished && noteOn(part.counted, step))}
        </span>
        {state !== 'outside' && (
          <button
            type="button"
            className="class-button"
            aria-pressed={hasHandUp}
            onClick={() => toggleHand()}
          >
            <Hand size={14} aria-hidden /> {t`Raise hand`}
          </button>
        )}
      </div>
      <ExamNote />
    </>
  );
}

function CatchUp({ part }: { readonly part: Part }) {
  return (
    <>
      {t`You got further in another tab.`}{' '}
      <button
        type="button"
        className="class-link"
        onClick={() => showPart(part)}
      >{t`Continue from there`}</button>
    </>
  );
}

function noteOn(counted: readonly number[], step: number): string {
  if (counted.includes(step)) return '';
  return counted.some((later) => later > step)
    ? t`This step doesn’t count.`
    : t`No more steps count.`;
}
