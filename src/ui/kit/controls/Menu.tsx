/**
 * The menu used everywhere on the page: `Menu` opens at a point, and `MenuButton` opens one below a button.
 * It is a popover, so no container clips it.
 */
import { Check } from 'lucide-react';
import { Fragment, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { ButtonHTMLAttributes, CSSProperties, KeyboardEvent, ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { zoomOf } from '../zoom.ts';
import { applicable, type Action } from './action.ts';
import { indexAfterKey } from './arrow-keys.ts';
import './controls.css';
import { useReturnFocus } from './use-return-focus.ts';

export interface MenuItem extends Action {
  /** Shown at the right, in place of the command. */
  readonly hint?: ReactNode;
  /** Set on items of which one is the current choice. */
  readonly isChecked?: boolean;
  /** The label's language, if it is the same on every page. */
  readonly lang?: string;
  /** The item's level in an outline, from 0. */
  readonly depth?: number;
  /** Draws a separator above the item. */
  readonly startsGroup?: boolean;
}

interface MenuProps {
  /** The accessible name. */
  readonly label: string;
  /** A visible heading. */
  readonly title?: string;
  readonly items: readonly MenuItem[];
  /** The top left corner, in the coordinates of pointer events (`clientX` and `clientY`). */
  readonly at: { readonly x: number; readonly y: number };
  readonly onClose: () => void;
}

const MARGIN = 8;

export function Menu({ label, title, items, at: { x, y }, onClose }: MenuProps) {
  const element = useRef<HTMLDivElement>(null);
  useReturnFocus();
  useLayoutEffect(() => {
    const menu = element.current!;
    menu.togglePopover?.(true);
    const { width, height } = menu.getBoundingClientRect();
    const fit = (wanted: number, most: number) =>
      `${Math.max(MARGIN, Math.min(wanted, most - MARGIN)) / zoomOf(menu)}px`;
    menu.style.left = fit(x, innerWidth - width);
    menu.style.top = fit(y, innerHeight - height);
    (menu.querySelector('button') ?? menu).focus({ preventScroll: true });
  }, [x, y, label]);
  // An automatic popover would close on the release of the right click that opened it.
  useEffect(() => {
    const closeIfOutside = ({ target }: PointerEvent) => {
      const inside = '.popup-menu, [aria-haspopup="menu"][aria-expanded="true"]';
      if (!(target instanceof Element && target.closest(inside))) onClose();
    };
    addEventListener('pointerdown', closeIfOutside, true);
    return () => removeEventListener('pointerdown', closeIfOutside, true);
  }, [onClose]);
  return (
    <div
      ref={element}
      className="popup-menu"
      popover="manual"
      role="menu"
      aria-label={label}
      tabIndex={-1}
      onKeyDown={(event) => handleKey(event, onClose)}
    >
      {title !== undefined && <p aria-hidden>{title}</p>}
      {applicable(items).map((item, index) => (
        <Fragment key={`${index} ${item.label}`}>
          {item.startsGroup && index > 0 && <hr />}
          <Item item={item} onClose={onClose} />
        </Fragment>
      ))}
    </div>
  );
}

function Item({ item, onClose }: { readonly item: MenuItem; readonly onClose: () => void }) {
  const hint = item.hint ?? (item.command && <code>{item.command}</code>);
  return (
    <button
      type="button"
      role={item.isChecked === undefined ? 'menuitem' : 'menuitemradio'}
      aria-checked={item.isChecked}
      lang={item.lang}
      translate={item.lang ? 'no' : undefined}
      style={{ '--depth': item.depth } as CSSProperties}
      tabIndex={-1}
      onClick={() => {
        // Return the focus first, so that a dialog that the item opens can return it there too.
        flushSync(onClose);
        item.run();
      }}
    >
      {item.label} {hint !== undefined && <span translate={item.shortcut && 'no'}>{hint}</span>}
      {item.isChecked && <Check size={14} aria-hidden />}
    </button>
  );
}

function handleKey(event: KeyboardEvent<HTMLElement>, onClose: () => void): void {
  event.stopPropagation();
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('button')];
  const from = buttons.indexOf(event.target as HTMLElement);
  const to = indexAfterKey(event, 'vertical', from, buttons.length);
  if (to !== undefined) buttons[to]!.focus();
  else if (event.key === 'Escape' || event.key === 'Tab') onClose();
  else return;
  event.preventDefault();
}

interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  /** The accessible name of the button and of its menu. */
  readonly label: string;
  readonly items: readonly MenuItem[] | (() => readonly MenuItem[]);
}

export function MenuButton({ label, items, ...attributes }: ButtonProps) {
  const [at, setAt] = useState<MenuProps['at']>();
  return (
    <>
      <button
        {...attributes}
        type="button"
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={at !== undefined}
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          setAt(at || attributes['aria-disabled'] ? undefined : { x: left, y: bottom + 4 });
        }}
      />
      {at && (
        <Menu
          label={label}
          items={typeof items === 'function' ? items() : items}
          at={at}
          onClose={() => setAt(undefined)}
        />
      )}
    </>
  );
}
