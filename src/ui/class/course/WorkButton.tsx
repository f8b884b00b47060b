/** A button that makes one of a course's assignments, and does something with it. */
import { useState, type ReactNode } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import type { Assignment } from '../../../labs/class/index.ts';
import { assignmentOf, type CourseWork } from './assignments.ts';

interface Props {
  readonly work: CourseWork;
  readonly open: (assignment: Assignment) => unknown;
  readonly children: ReactNode;
}

export function WorkButton({ work, open, children }: Props) {
  const [trouble, setTrouble] = useState('');
  const click = () =>
    void assignmentOf(work)
      .then(open)
      .catch(({ message }: Error) => setTrouble(message));
  return (
    <>
      <button type="button" className="class-link" onClick={click}>
        {children}
      </button>
      {trouble !== '' && (
        <p role="alert">{t`The assignment can’t be opened: ${translated(trouble)}.`}</p>
      )}
    </>
  );
}
