/** Small controls that the gradebook's views share. */
import { t, translated } from '../../../i18n/index.ts';
import { readPoints } from '../../../labs/gradebook/index.ts';
import { useEffect, useState, type ReactNode } from 'react';
import { drafts } from './book-store.ts';

interface ButtonProps {
  readonly onClick: () => unknown;
  readonly isPrimary?: true;
  readonly children: ReactNode;
}

export function Button({ onClick, isPrimary, children }: ButtonProps) {
  return (
    <button
      type="button"
      className="class-button"
      data-primary={isPrimary}
      onClick={() => onClick()}
    >
      {children}
    </button>
  );
}

interface FieldProps {
  readonly label: ReactNode;
  readonly value: string;
  readonly placeholder?: string | undefined;
  readonly isPoints?: true;
  /** Returns a message if the text is invalid. */
  readonly onSave: (text: string) => string | void;
}

/** Calls `save` if the page closes or reloads, which takes the focus from no field. */
function useUnsaved(save: () => void): void {
  useEffect(() => {
    drafts.add(save);
    return () => void drafts.delete(save);
  });
}

/** A field that saves on Enter, or when it loses the focus. An invalid value is explained, and isn't saved. */
export function Field({ label, value, placeholder, isPoints, onSave }: FieldProps) {
  const [draft, setDraft] = useState<string>();
  const [trouble, setTrouble] = useState('');
  const save = () => {
    const message = (draft !== undefined && onSave(draft.trim())) || '';
    setTrouble(message);
    if (message === '') setDraft(undefined);
  };
  useUnsaved(save);
  return (
    <>
      <label className="class-field" data-points={isPoints}>
        {label}
        <input
          inputMode={isPoints && 'decimal'}
          value={draft ?? value}
          placeholder={placeholder}
          aria-invalid={trouble !== ''}
          onChange={({ target }) => setDraft(target.value)}
          onBlur={save}
          onKeyDown={({ key }) => key === 'Enter' && save()}
        />
      </label>
      {trouble !== '' && <p role="alert">{trouble}</p>}
    </>
  );
}

interface PointsProps {
  readonly label: ReactNode;
  readonly value: number | undefined;
  /** The points that apply while the field is empty. */
  readonly fallback: number | undefined;
  readonly max: number;
  readonly onSave: (points: number | undefined) => void;
}

/** Not `type="number"`, which drops the comma of "0,5" in an English browser. */
export function PointsField({ label, value, fallback, max, onSave }: PointsProps) {
  const save = (text: string) => {
    const points = readPoints(text, max);
    if (text !== '' && points === undefined)
      return t`Enter a number from 0 to ${max}, with up to two decimals.`;
    return onSave(points);
  };
  return (
    <Field
      label={label}
      value={String(value ?? '')}
      placeholder={String(fallback ?? '')}
      isPoints
      onSave={save}
    />
  );
}

interface ListProps {
  readonly heading: string;
  readonly lines: readonly (readonly [subject: string, text: string])[];
  readonly children?: ReactNode;
}

export function NoteList({ heading, lines, children }: ListProps) {
  if (lines.length === 0) return null;
  return (
    <section aria-label={heading}>
      <h2>{heading}</h2>
      {children}
      {lines.map(([subject, text], i) => (
        <p key={i}>
          <bdi translate="no">{subject}</bdi>: {translated(text)}
        </p>
      ))}
    </section>
  );
}
