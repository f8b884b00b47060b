/** The ways into an assignment: a class's join code, a file, or an earlier visit. */
import { useState, type FormEvent } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { NAME, NAME_MAX } from '../../../labs/class/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { FileButton } from '../FileButton.tsx';
import { takeAssignment, takeAssignmentFile } from './desk-store.ts';
import { leaveClass, useLive } from './live.ts';
import { enterName, useNaming } from './naming.ts';
import { keptAssignments } from './records.ts';

/** The value of a form's field. */
export function fieldOf(event: FormEvent<HTMLFormElement>, name: string): string {
  event.preventDefault();
  return (new FormData(event.currentTarget).get(name) as string).trim();
}

export function NameField({ name = '' }: { readonly name?: string | undefined }) {
  return (
    <label className="class-field">
      {t`Your name`}
      <input
        name="name"
        required
        maxLength={NAME_MAX}
        defaultValue={name}
        autoComplete="off"
        data-autofocus
        onChange={({ target }) =>
          target.setCustomValidity(
            NAME.safeParse(target.value).success ? '' : t`Enter a name without control characters.`,
          )
        }
      />
    </label>
  );
}

export function JoinForm() {
  const { state, refusal } = useLive();
  const { entry } = useNaming();
  return (
    <form
      onSubmit={(event) =>
        void enterName({ code: fieldOf(event, 'code'), name: fieldOf(event, 'name') })
      }
    >
      <NameField name={entry?.code && entry.name} />
      <label className="class-field">
        {t`Join code`}
        <input
          name="code"
          defaultValue={entry?.code}
          required
          maxLength={20}
          autoComplete="off"
          autoCapitalize="characters"
        />
      </label>
      <p>{t`Your teacher will see your name, your progress, and commands that fail. Your teacher’s computer also keeps a copy of your work, with everything that you type, so that you can continue elsewhere. If you have joined before, use the same name.`}</p>
      <button type="submit" className="class-button" data-primary>
        {state === 'joining' ? t`Joining…` : t`Join`}
      </button>
      {refusal !== '' && <p role="alert">{translated(refusal)}</p>}
    </form>
  );
}

export function AssignmentList() {
  const [kept] = useState(keptAssignments);
  const isInClass = useLive(({ state }) => state !== 'outside');
  return (
    <>
      <p role="status">
        {kept.length > 0
          ? t`Choose an assignment, or open a link or file from your teacher.`
          : isInClass
            ? t`You’re in the class. The assignment appears here when your teacher starts it.`
            : t`Open the link or the file that your teacher gave you.`}
      </p>
      <ul className="class-list">
        {kept.map((assignment) => (
          <li key={assignment.id}>
            <b>{assignment.title}</b>
            <button
              type="button"
              className="class-button"
              onClick={() => takeAssignment(assignment)}
            >
              {t`Open`}
              <span className="visually-hidden"> {assignment.title}</span>
            </button>
          </li>
        ))}
      </ul>
      <div className="class-row">
        <FileButton
          accept=".json,application/json"
          onFiles={([file]) => takeAssignmentFile(file!)}
        >{t`Open an assignment file`}</FileButton>
        {isInClass && (
          <button
            type="button"
            className="class-link"
            onClick={() => void askToLeaveClass()}
          >{t`Leave the class`}</button>
        )}
      </div>
    </>
  );
}

/** Resolves to whether the student left. */
export async function askToLeaveClass(): Promise<boolean> {
  const isConfirmed = await confirmLoss({
    question: t`Leave the class?`,
    loss: t`You lose your seat. To join again with the same name, your teacher must give it back.`,
    action: t`Leave`,
  });
  if (isConfirmed) leaveClass();
  return isConfirmed;
}
