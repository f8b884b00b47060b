/** Screen reader announcements of a lab's progress, which is otherwise only visible. */
import { useEffect, useState, type RefObject } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  cardsOf,
  lastShownCard,
  stepDone,
  type Lab,
  type LabProgress,
  type LabStep,
  labText,
} from '../../../labs/index.ts';
import { writtenLab } from '../../../labs/guide/index.ts';
import { goalOf } from '../../../labs/translation/check-words.ts';
import { PAGE_ACTIONS } from '../../state/page-actions.ts';
import { usePage } from '../../state/page-store.ts';
import { useLab } from '../../lab-state/lab-store.ts';

function describeStep({ steps }: Lab, at: number): string {
  const step = steps[at];
  const number = at + 1;
  const total = steps.length;
  return step
    ? t`Step ${number} of ${total}: ${labText(step.title)}.`
    : t`You reached the end of the lab.`;
}

/** A step without goals is complete once its last card has opened. */
const isComplete = (step: LabStep, progress: LabProgress) =>
  stepDone(step, progress) &&
  (step.checks.length > 0 || lastShownCard(step, progress) === cardsOf(step).length - 1);

/** The goals that were just reached, and whether that completes the step. */
function describeGoals({ steps }: Lab, now: LabProgress, before: LabProgress): string {
  const step = steps[now.step];
  if (!step) return '';
  const news = step.checks
    .filter((_, i) => now.results[i]?.done && !before.results[i]?.done)
    .map((check) => t`Goal reached: ${goalOf(check)}.`);
  if (lastShownCard(step, now) > lastShownCard(step, before)) news.push(t`The guide has new text.`);
  if (isComplete(step, now) && !isComplete(step, before)) news.push(t`Step complete.`);
  return news.join(' ');
}

/** `body` is the region with the step's text. */
export function Announcer({ body }: { readonly body: RefObject<HTMLElement | null> }) {
  const screenReader = usePage((s) => s.screenReader);
  // Appended, because a message that replaced another in the same render would never be read.
  const shortcut = PAGE_ACTIONS.search.shortcut.name;
  const [messages, setMessages] = useState<readonly string[]>([]);
  const lab = useLab((s) => s.lab);
  const step = useLab((s) => s.progress.step);
  useEffect(
    () =>
      useLab.subscribe((now, before) => {
        const isNewStep =
          writtenLab(now.lab) !== writtenLab(before.lab) ||
          now.progress.step !== before.progress.step;
        if (now.progress === before.progress && !isNewStep) return;
        if (now.lab.steps.length === 0) return;
        const goals = isNewStep ? '' : describeGoals(now.lab, now.progress, before.progress);
        if (isNewStep) setMessages([describeStep(now.lab, now.progress.step)]);
        else if (goals !== '') setMessages((all) => [...all, goals]);
      }),
    [],
  );
  useEffect(() => {
    // Next turns into Skip, or disappears at the end of the lab. A screen reader also needs the new text.
    const { activeElement } = document;
    const isLost = activeElement === document.body && step > 0 && step === lab.steps.length;
    const isOnNext = activeElement?.matches('.guide-next');
    if (isLost || isOnNext) body.current?.focus({ preventScroll: true });
  }, [lab, step, body]);
  return (
    <div className="visually-hidden">
      {!screenReader && (
        <p>{t`To hear terminal output, press ${shortcut}, type “screen reader” and press Enter. F6 moves from the terminal to the guide, and Shift-F6 moves back.`}</p>
      )}
      <div aria-live="polite">
        {messages.map((message, i) => (
          <p key={`${i} ${message}`}>{message}</p>
        ))}
      </div>
    </div>
  );
}
