/**
 * The one confirmation for every action that destroys work. The focus starts on Cancel, so a doubled Enter can't
 * confirm, and its buttons ignore the rest of the double click or double tap that opened it.
 */
import { useId, useLayoutEffect, useRef, useState, type MouseEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { renderRoot } from '../render.tsx';
import { Dialog } from './Dialog.tsx';

export interface Loss {
  /** The heading: "Delete “Monday”?" */
  readonly question: string;
  /** What will be lost, in whole sentences. */
  readonly loss: string;
  /** The things that `loss` introduces, such as commands or file names. They aren't translated. */
  readonly items?: readonly string[];
  /** The label of the button that confirms: "Delete run". */
  readonly action: string;
  /** A way on that loses nothing. Like Cancel, it doesn't confirm. */
  readonly instead?: { readonly label: string; readonly run: () => void };
}

/** Longer than a double tap. Touch screens don't count clicks reliably, as a mouse does. */
const DOUBLE_TAP_MS = 600;
/** How far the second tap may land from the first. */
const DOUBLE_TAP_PX = 48;

let lastPress: { readonly x: number; readonly y: number } | undefined;
globalThis.document?.addEventListener(
  'pointerdown',
  ({ clientX: x, clientY: y }) => (lastPress = { x, y }),
  { capture: true },
);

/** Resolves to whether the user confirmed. While one question is open, another is declined. */
export function confirmLoss(loss: Loss): Promise<boolean> {
  if (document.querySelector('.confirm-place')) return Promise.resolve(false);
  const place = document.body.appendChild(document.createElement('div'));
  place.className = 'confirm-place';
  return new Promise((resolve) => {
    const answer = (isConfirmed: boolean) => {
      root.unmount();
      place.remove();
      resolve(isConfirmed);
    };
    const root = renderRoot(place, () => <Confirmation {...loss} answer={answer} />);
  });
}

function isNearLastPress(element: Element): boolean {
  if (!lastPress) return true;
  const { x, y } = lastPress;
  const { left, right, top, bottom } = element.getBoundingClientRect();
  return Math.max(left - x, x - right, top - y, y - bottom) < DOUBLE_TAP_PX;
}

function Confirmation(props: Loss & { readonly answer: (isConfirmed: boolean) => void }) {
  const { question, loss, items = [], action, instead, answer } = props;
  const description = useId();
  const buttons = useRef<HTMLDivElement>(null);
  const [isWaiting, setWaiting] = useState(true);
  useLayoutEffect(() => {
    const delayMs = isNearLastPress(buttons.current!) ? DOUBLE_TAP_MS : 0;
    const timer = setTimeout(() => setWaiting(false), delayMs);
    return () => clearTimeout(timer);
  }, []);
  // `detail` counts a mouse's clicks in a row, and is 0 for a key.
  const choose = ({ detail }: MouseEvent, isConfirmed: boolean, first?: () => void) => {
    if (detail > 1 || (detail === 1 && isWaiting)) return;
    first?.();
    answer(isConfirmed);
  };
  return (
    <div
      onKeyDown={(event) => {
        // The page's shortcuts stay off, and a held key presses no button.
        event.stopPropagation();
        if (event.repeat && event.key !== 'Tab') event.preventDefault();
      }}
    >
      <Dialog
        title={question}
        className="confirm"
        alert={description}
        isModal
        isBare
        onClose={() => answer(false)}
      >
        <h2>{question}</h2>
        <div id={description}>
          <p>{loss}</p>
          {items.length > 0 && (
            <ul translate="no" tabIndex={0}>
              {items.map((item, i) => (
                <li key={i}>{item}</li>
              ))}
            </ul>
          )}
        </div>
        <div ref={buttons} className="confirm-buttons">
          <button
            type="button"
            data-autofocus
            aria-disabled={isWaiting}
            onClick={(event) => choose(event, false)}
          >{t`Cancel`}</button>
          {instead && (
            <button
              type="button"
              aria-disabled={isWaiting}
              onClick={(event) => choose(event, false, instead.run)}
            >
              {instead.label}
            </button>
          )}
          <button type="button" aria-disabled={isWaiting} onClick={(event) => choose(event, true)}>
            {action}
          </button>
        </div>
      </Dialog>
    </div>
  );
}
