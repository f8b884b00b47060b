/** The tab list used everywhere on the page. It has one tab stop; arrow keys, Home and End select a tab. */
import type { ButtonHTMLAttributes, KeyboardEvent, ReactNode } from 'react';
import { indexAfterKey } from './arrow-keys.ts';
import './controls.css';

export interface Tab<Id extends string> {
  readonly id: Id;
  readonly label: ReactNode;
  /** Extra attributes for the tab's button. Its `onClick` runs after `onSelect`. */
  readonly attributes?: ButtonHTMLAttributes<HTMLButtonElement> & Record<`data-${string}`, unknown>;
}

interface Props<Id extends string> {
  /** The accessible name of the list. */
  readonly label: string;
  readonly tabs: readonly Tab<Id>[];
  readonly selected: Id | undefined;
  readonly onSelect: (id: Id) => void;
  /** Replaces the default look, which is the class `tabs`. */
  readonly className?: string;
}

export function Tabs<Id extends string>(props: Props<Id>) {
  const { label, tabs, selected, onSelect, className = 'tabs' } = props;
  const tabStop = tabs.find(({ id }) => id === selected) ?? tabs[0];
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('[role="tab"]')];
    const from = buttons.indexOf(event.target as HTMLElement);
    const to = indexAfterKey(event, 'horizontal', from, tabs.length);
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    onSelect(tabs[to]!.id);
    buttons[to]!.focus();
  };
  return (
    <div className={className} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map((tab) => (
        <button
          key={tab.id}
          {...tab.attributes}
          type="button"
          role="tab"
          aria-selected={tab.id === selected}
          tabIndex={tab === tabStop ? 0 : -1}
          onClick={(event) => {
            onSelect(tab.id);
            tab.attributes?.onClick?.(event);
          }}
        >
          {tab.label}
        </button>
      ))}
    </div>
  );
}
