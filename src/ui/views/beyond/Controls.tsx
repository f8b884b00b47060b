/** Shared controls: a row of choices, and buttons that step back and forward. */
import { t } from '../../../i18n/index.ts';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';

interface ChoiceProps<T> {
  readonly label: string;
  readonly choices: readonly (readonly [T, string])[];
  readonly chosen: T;
  readonly choose: (value: T) => void;
}

export function Choice<T>({ label, choices, chosen, choose }: ChoiceProps<T>) {
  return (
    <div className="beyond-choice" role="group" aria-label={label}>
      {choices.map(([value, text]) => (
        <button
          key={text}
          type="button"
          aria-pressed={value === chosen}
          onClick={() => choose(value)}
        >
          {text}
        </button>
      ))}
    </div>
  );
}

interface StepperProps {
  /** Undefined at the first or last step. */
  readonly back: (() => void) | undefined;
  readonly next: (() => void) | undefined;
  readonly children: ReactNode;
}

/** The buttons are never `disabled`, so that they keep the focus and the arrow keys keep working. */
export function Stepper({ back, next, children }: StepperProps) {
  return (
    <div
      className="beyond-stepper"
      role="group"
      aria-label={t`Steps`}
      onKeyDown={({ key }) => (key === 'ArrowLeft' ? back?.() : key === 'ArrowRight' && next?.())}
    >
      <button type="button" aria-label={t`Previous`} aria-disabled={!back} onClick={back}>
        <ChevronLeft size={14} aria-hidden />
      </button>
      <span>{children}</span>
      <button type="button" className="beyond-next" aria-disabled={!next} onClick={next}>
        {t`Next`} <ChevronRight size={14} aria-hidden />
      </button>
    </div>
  );
}
