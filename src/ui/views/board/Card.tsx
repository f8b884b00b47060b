/** The card that a click on a board opens: what the object is, and what can be done to it. */
import { createContext, useEffect, useLayoutEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useReturnFocus } from '../../kit/controls/use-return-focus.ts';
import { zoomOf } from '../../kit/zoom.ts';
import type { BoardCard } from './board.ts';
import { clamp } from './geometry.ts';

export interface OpenCard extends BoardCard {
  /** The clicked object's place in the window. */
  readonly anchor: DOMRect;
}

export const CardContext = createContext<(at: Element, card: BoardCard) => void>(() => {});

const MARGIN = 8;

export function Card({ card, onClose }: { readonly card: OpenCard; readonly onClose: () => void }) {
  const element = useRef<HTMLDivElement>(null);
  const { title, detail, actions, anchor, isAbove } = card;
  useReturnFocus();
  useLayoutEffect(() => {
    const box = element.current!;
    box.togglePopover?.(true);
    const { width, height } = box.getBoundingClientRect();
    const fit = (wanted: number, most: number) =>
      `${clamp(MARGIN, wanted, most - MARGIN) / zoomOf(box)}px`;
    const fitsBelow = anchor.bottom + height + 2 * MARGIN < innerHeight;
    const top =
      fitsBelow && !(isAbove && anchor.top > height + 2 * MARGIN)
        ? anchor.bottom + MARGIN
        : anchor.top - height - MARGIN;
    box.style.left = fit(anchor.left + (anchor.width - width) / 2, innerWidth - width);
    box.style.top = fit(top, innerHeight - height);
    const first =
      box.querySelector<HTMLElement>('[data-hinted="true"]') ?? box.querySelector('button');
    (first ?? box).focus({ preventScroll: true });
  }, [anchor, isAbove]);
  useEffect(() => {
    const closeIfOutside = ({ target }: Event) => {
      if (!element.current?.contains(target as Node)) onClose();
    };
    const listening = new AbortController();
    for (const type of ['pointerdown', 'focusin'])
      addEventListener(type, closeIfOutside, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [onClose]);
  return (
    <div
      ref={element}
      className="board-card"
      popover="manual"
      role="dialog"
      aria-label={`${title}. ${detail}`}
      tabIndex={-1}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (event.key === 'Escape') onClose();
      }}
    >
      <b>{title}</b>
      {detail !== '' && <p>{detail}</p>}
      {actions.map(({ label, command, isHinted, run }) => (
        <button
          key={label}
          type="button"
          className="board-action"
          data-hinted={isHinted}
          onClick={() => {
            flushSync(onClose);
            run();
          }}
        >
          {label} {command && <code>{command}</code>}
        </button>
      ))}
    </div>
  );
}
