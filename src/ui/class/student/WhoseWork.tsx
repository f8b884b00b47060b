/** The question after a change of name: another student, or the same one? */
import { t } from '../../../i18n/index.ts';
import { isSimilarName } from '../../../labs/class/index.ts';
import { rich } from '../../kit/language.ts';
import { asAnotherStudent, asSameStudent, dropQuestion } from './naming.ts';
import { keepsWork } from './records.ts';
import { hasWorkAside, type Entry } from './students.ts';

export function WhoseWork({ entry, former }: { readonly entry: Entry; readonly former: string }) {
  const { name, assignment } = entry;
  // One student's work must never get the name of another who uses this browser.
  const isKnown = hasWorkAside(name);
  const [first, next] = [former, name].map((each) => (
    <b key={each} translate="no">
      {each}
    </b>
  ));
  return (
    <>
      <p>{rich`This browser has the work of ${first}. Is ${next} another student?`}</p>
      <div className="class-choice">
        <button
          type="button"
          className="class-button"
          data-primary
          autoFocus
          onClick={() => asAnotherStudent(entry)}
        >{t`Yes, another student`}</button>
        <p>
          {t`The work, runs and messages of ${former} are set aside until that name is entered again.`}{' '}
          {isKnown && t`${name} gets their earlier work back.`}
        </p>
      </div>
      {!isKnown && (
        <div className="class-choice">
          <button
            type="button"
            className="class-button"
            onClick={() => void asSameStudent(entry)}
          >{t`No, correct my name`}</button>
          <p>
            {assignment && !keepsWork(assignment, name)
              ? t`Each name gets its own version of these labs, so a name this different starts them over.`
              : isSimilarName(name, former)
                ? t`You keep the work. Your teacher sees the name that you started it under.`
                : t`You keep the work, but it counts only after your teacher confirms that both names are yours.`}
          </p>
        </div>
      )}
      <div className="class-row">
        <button type="button" className="class-link" onClick={dropQuestion}>{t`Cancel`}</button>
      </div>
    </>
  );
}
