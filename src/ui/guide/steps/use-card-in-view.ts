/** Scrolling that follows the learner through a step's cards. */
import { useEffect, type RefObject } from 'react';
import { useLab } from '../../lab-state/lab-store.ts';
import { scrollWithin } from './scroll-within.ts';

export function useCardInView(body: RefObject<HTMLElement | null>): void {
  const open = useLab((s) => s.progress.cards?.open ?? 0);
  const hold = useLab((s) => s.progress.cards?.hold);
  useEffect(() => {
    const pane = body.current!;
    pane.scrollTo(0, 0);
    if (open === 0) return;
    const asked = pane.querySelector('[data-age="0"] > .question');
    // The text above a question has the facts that it needs, so as much of that as possible stays in view.
    if (asked && !pane.querySelector('[data-age="1"] .question')) return scrollWithin(asked, pane);
    // Scroll up from the end to the start of what is new, which is the verdict if there is one.
    pane.scrollTo(0, pane.scrollHeight);
    for (const selector of ['[data-age="0"] > *', '[data-age="1"] .question']) {
      const element = pane.querySelector(selector);
      if (element?.clientHeight) scrollWithin(element, pane);
    }
  }, [body, open]);
  const answers = useLab((s) => s.progress.answered.length);
  useEffect(() => {
    // The command or task that tests a prediction may be below the fold.
    // untranslated: a CSS selector
    const action = body.current!.querySelector('.question ~ [data-action="true"]');
    if (action) scrollWithin(action, body.current!);
  }, [body, answers, hold]);
  useEffect(() => {
    const note = body.current!.querySelector('.guide-held');
    if (note?.clientHeight && (hold === 'failed' || hold === 'succeeded' || hold === 'unwritten'))
      scrollWithin(note, body.current!);
  }, [body, hold]);
}
