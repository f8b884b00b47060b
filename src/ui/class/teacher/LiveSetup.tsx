/** The parts of a live class that matter from week to week: its address, its seats and its assignments. */
import { useState } from 'react';
import { dateLocale, t } from '../../../i18n/index.ts';
import { addressWarnings, type Assignment } from '../../../labs/class/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { startInClass, tellClass, useClass, type LiveClass } from './class-store.ts';

export function AddressNotes({ live }: { readonly live: LiveClass }) {
  return (
    <>
      {addressWarnings(live).map((warning) => (
        <p key={warning} className="class-warning">
          {warning}
        </p>
      ))}
      {live.otherAddresses.length > 0 && (
        <details>
          <summary>{t`If students can’t open that address, try another`}</summary>
          {live.otherAddresses.map((address) => (
            <p key={address} translate="no">
              {address}
            </p>
          ))}
        </details>
      )}
    </>
  );
}

/** Without a student, this applies to everyone who is offline. */
export function GiveSeatBack({ student }: { readonly student?: { id: string; name: string } }) {
  const [isGiven, setGiven] = useState(false);
  const end = useClass(({ live }) => {
    const meant = live?.students.filter(({ id }) => id === (student?.id ?? id)) ?? [];
    const latest = Math.max(0, ...meant.map(({ openUntil = 0 }) => openUntil));
    return latest > Date.now() ? latest : 0;
  });
  const give = () => setGiven(tellClass({ type: 'reseat', id: student?.id }));
  const until = new Date(end).toLocaleTimeString(dateLocale(), { timeStyle: 'short' });
  const result = student
    ? t`${student.name} can join again under that name until ${until}.`
    : t`Students who are offline can join again under their names until ${until}.`;
  return (
    <>
      <button type="button" className="class-button" onClick={give}>
        {student ? t`Give this seat back` : t`Give all seats back`}
      </button>
      <span role="status">{isGiven && end > 0 && result}</span>
    </>
  );
}

interface PickerProps {
  readonly live: LiveClass;
  readonly shown: Assignment;
  readonly onShow: (id: string) => void;
}

export function AssignmentPicker({ live: { assignment, earlier }, shown, onShow }: PickerProps) {
  const withdraw = async () => {
    const isConfirmed = await confirmLoss({
      question: t`Remove “${shown.title}” from the class?`,
      loss: `${t`This deletes the progress and the copies of students’ work on this computer.`} ${t`The grades leave the class’s folder, but stay in this browser’s gradebook.`}`,
      action: t`Remove and delete work`,
    });
    if (isConfirmed) tellClass({ type: 'withdraw', id: shown.id });
  };
  return (
    <>
      {earlier.length > 0 && (
        <select
          aria-label={t`Assignment`}
          value={shown.id}
          onChange={({ target }) => onShow(target.value)}
        >
          {[...earlier, assignment!].map(({ id, title }) => (
            <option key={id} value={id}>
              {id === assignment!.id ? t`${title} (current)` : title}
            </option>
          ))}
        </select>
      )}
      {shown !== assignment && (
        <button
          type="button"
          className="class-button"
          onClick={() => startInClass(shown)}
        >{t`Make current`}</button>
      )}
      <button
        type="button"
        className="class-link teach-withdraw"
        onClick={() => void withdraw()}
      >{t`Remove assignment`}</button>
    </>
  );
}
