/** The first screen of a what-if on the user's own cluster: one change, and one fault. */
import { t } from '../../../i18n/index.ts';
import type { Choices } from '../../../labs/texts.ts';
import { changeLabel, faultLabel } from './choice-words.ts';

export type Picked = Readonly<Record<'change' | 'fault', number>>;

interface Props {
  readonly choices: Choices;
  readonly picked: Picked;
  readonly onPick: (picked: Picked) => void;
  readonly onCompare: () => void;
  readonly onEdit: () => void;
}

export function Chooser({
  choices: { changes, faults },
  picked,
  onPick,
  onCompare,
  onEdit,
}: Props) {
  const group = (name: keyof Picked, legend: string, labels: readonly string[]) => (
    <fieldset>
      <legend>{legend}</legend>
      {labels.map((label, i) => (
        <label key={i}>
          <input
            type="radio"
            name={name}
            checked={picked[name] === i}
            onChange={() => onPick({ ...picked, [name]: i })}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
  const isEmpty = faults.length === 0;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onCompare();
      }}
    >
      <p>
        {isEmpty
          ? t`There is nothing to break yet. Run a container or create a swarm first.`
          : t`Drydock copies your cluster twice, changes one copy, and breaks both in the same way.`}
      </p>
      {!isEmpty && (
        <div className="what-if-row">
          {group('change', t`Change this`, changes.map(changeLabel))}
          {group('fault', t`Then break that`, faults.map(faultLabel))}
        </div>
      )}
      <div className="what-if-row">
        <button type="submit" disabled={isEmpty}>{t`Compare`}</button>
        <button type="button" onClick={onEdit}>{t`Edit as a script`}</button>
      </div>
    </form>
  );
}
