/** The guide's footer: the buttons that move through a step and between steps. */
import { ChevronDown, ChevronLeft, ChevronRight } from 'lucide-react';
import type { RefObject } from 'react';
import { stepDone } from '../../labs';
import { moveStep, nextLabStep, useLab } from './lab-store';

interface StepActionsProps {
  readonly body: RefObject<HTMLElement | null>;
  readonly hasMore: boolean;
}

export function StepActions({ body, hasMore }: StepActionsProps) {
  const progress = useLab((s) => s.progress);
  const step = useLab((s) => s.lab.steps[s.progress.step]);
  const isAsked = step && !stepDone(step, progress) && progress.results.every(({ done }) => done);
  return (
    <nav className="guide-moves" aria-label="Steps">
      <button
        type="button"
        onClick={() => moveStep(progress.step - 1)}
        disabled={progress.step === 0}
      >
        <ChevronLeft size={14} aria-hidden /> Back
      </button>
      {hasMore && !isAsked && (
        <button type="button" className="guide-open" onClick={() => readOn(body.current)}>
          Read more <ChevronDown size={14} aria-hidden />
        </button>
      )}
      {isAsked && (
        <button type="button" className="guide-open" onClick={() => showQuestion(body.current)}>
          Show the question
        </button>
      )}
      {step && (
        <button
          type="button"
          className="guide-next"
          data-ready={stepDone(step, progress) && !hasMore}
          onClick={nextLabStep}
        >
          {stepDone(step, progress) ? 'Next step' : 'Skip this step'}{' '}
          <ChevronRight size={14} aria-hidden />
        </button>
      )}
    </nav>
  );
}

/** Scrolls less than a page, so the last lines stay visible. */
function readOn(body: HTMLElement | null): void {
  body?.scrollBy({ top: 0.75 * body.clientHeight });
  // The button disappears at the end, so move focus to the text.
  body?.focus();
}

/** Scrolls to the unanswered question, which may be out of view. */
function showQuestion(body: HTMLElement | null): void {
  const field = body?.querySelector<HTMLElement>('.question input:enabled');
  field?.closest('.question')?.scrollIntoView({ block: 'nearest' });
  field?.focus();
}
