/** The class roster: lists of students, each with a personal link, an expiry date and quotas. */
import { useEffect, useState, type ReactNode } from 'react';
import { form, inContext, plural, t, translated } from '../../../i18n/index.ts';
import type { ClassRoster, ListedStudent } from '../../../host/index.ts';
import { CopyLink, LossButton } from './Buttons.tsx';
import { askRoster, linkOf, tableOf, termsInWords, type Order } from './lists.ts';
import { TermsForm } from './TermsForm.tsx';

const LOOK_MS = 20_000;

interface Desk {
  readonly most: ClassRoster['most'];
  /** Resolves to true on success. */
  readonly give: (order: Order) => Promise<boolean>;
}

export function Students() {
  const [roster, setRoster] = useState<ClassRoster>();
  const [refusal, setRefusal] = useState('');
  useEffect(() => {
    const look = () => void askRoster().then((told) => typeof told === 'string' || setRoster(told));
    look();
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  }, []);
  if (!roster) return null;
  const give = async (order: Order) => {
    const told = await askRoster(order);
    setRefusal(typeof told === 'string' ? told : '');
    if (typeof told !== 'string') setRoster(told);
    return typeof told !== 'string';
  };
  const { pupils: students, most, openToken } = roster;
  const lists = [...new Set(students.map(({ list }) => list))];
  return (
    <div className="classroom-students">
      <h3>{t`Students`}</h3>
      <OpenLink token={openToken} give={give} />
      {lists.map((name) => (
        <List
          key={name}
          name={name}
          students={students.filter(({ list }) => list === name)}
          most={most}
          give={give}
        />
      ))}
      <NewList most={most} give={give} />
      {refusal !== '' && <p role="alert">{translated(refusal)}</p>}
    </div>
  );
}

function OpenLink({ token, give }: { readonly token: string } & Pick<Desk, 'give'>) {
  return (
    <div className="classroom-entry">
      <strong>{t`Class link`}</strong>
      <small>
        {token === ''
          ? t`Disabled: only students on your lists can join`
          : t`Enabled: anyone can join, with no name, quota or expiry`}
      </small>
      <div className="classroom-actions">
        {token === '' ? (
          <button
            type="button"
            onClick={() => void give({ verb: 'open' })}
          >{t`Create a class link`}</button>
        ) : (
          <>
            <CopyLink link={linkOf(token)} label={t`Copy the class link`} />
            <LossButton
              text={t`Disable`}
              label={t`Disable the class link`}
              loss={t`The link stops working for good. Students who joined with it can’t open their clusters again.`}
              act={() => give({ verb: 'close' })}
            />
          </>
        )}
      </div>
    </div>
  );
}

function NewList({ most, give }: Desk) {
  const [isOpen, setOpen] = useState(false);
  if (!isOpen) {
    return (
      <div className="classroom-actions">
        <button type="button" onClick={() => setOpen(true)}>{t`Add students`}</button>
      </div>
    );
  }
  return (
    <TermsForm
      most={most}
      action={t`Create links`}
      cancel={() => setOpen(false)}
      submit={(terms, fields) => {
        const list = fields.get('list') as string;
        const names = fields.get('names') as string;
        void give({ verb: 'add', list, names, terms }).then((done) => setOpen(!done));
      }}
    >
      <label className="classroom-wide">
        {inContext('noun')`List`}
        <input name="list" required maxLength={40} pattern=".*\S.*" placeholder="7b" />
      </label>
      <label className="classroom-wide">
        {t`Names, one per line`}
        <textarea name="names" required rows={5} maxLength={50_000} />
      </label>
    </TermsForm>
  );
}

type Some = { readonly name: string; readonly students: readonly ListedStudent[] } & Desk;

function List({ name, students, ...desk }: Some) {
  const table = `data:text/csv;charset=utf-8,${encodeURIComponent(tableOf(students))}`;
  return (
    <details open>
      <summary>
        {name}{' '}
        <small>
          {plural(
            students.length,
            form`${students.length} student`,
            form`${students.length} students`,
          )}
        </small>
      </summary>
      <Entry name={t`everyone in ${name}`} students={students} {...desk}>
        <a
          href={table}
          download={`${name}.csv`}
          aria-label={t`Save links for ${name}`}
        >{t`Save links`}</a>
      </Entry>
      {students.map((student) => (
        <Entry
          key={student.id}
          name={student.name}
          students={[student]}
          told={termsInWords(student)}
          {...desk}
        >
          <CopyLink link={linkOf(student.token)} label={t`Copy link for ${student.name}`} />
        </Entry>
      ))}
    </details>
  );
}

/** One student, or a whole list. */
function Entry({
  name,
  students,
  told,
  children,
  most,
  give,
}: Some & { readonly told?: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const ids = students.map(({ id }) => id);
  return (
    <div className="classroom-entry">
      <strong>{told === undefined ? t`Everyone` : name}</strong>
      <small>{told}</small>
      <div className="classroom-actions">
        {children}
        <button
          type="button"
          aria-label={t`Limits for ${name}`}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >{t`Limits`}</button>
      </div>
      {isOpen && (
        <>
          <TermsForm
            terms={students[0]!.terms}
            most={most}
            action={t`Apply`}
            cancel={() => setOpen(false)}
            submit={(terms) =>
              void give({ verb: 'terms', ids, terms }).then((done) => setOpen(!done))
            }
          />
          <div className="classroom-actions classroom-wide">
            <LossButton
              text={t`New link`}
              label={t`New link for ${name}`}
              loss={t`Old links stop working for good. Clusters are kept.`}
              act={() => give({ verb: 'renew', ids })}
            />
            <LossButton
              text={t`Remove and delete work`}
              label={t`Remove ${name}`}
              loss={t`This deletes each student’s link and cluster, with all its containers, volumes and files.`}
              act={() => give({ verb: 'remove', ids })}
            />
          </div>
        </>
      )}
    </div>
  );
}
