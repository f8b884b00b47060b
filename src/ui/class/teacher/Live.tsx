/** A live class: the grid, and the teacher's actions. */
import { useMemo, useState, type FormEvent, type KeyboardEvent } from 'react';
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import {
  unverified,
  LIMITS,
  type Assignment,
  type LiveStudent,
  type Row,
} from '../../../labs/class/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { ClassGrid, type Selected } from '../grid/ClassGrid.tsx';
import { NodesPicture } from '../grid/NodesPicture.tsx';
import { CommonErrors, StudentPanel } from '../grid/StudentPanel.tsx';
import { studentCount } from '../grid/words.ts';
import { tellClass, useClass, type LiveClass } from './class-store.ts';
import { FaultMenu, FaultReport } from './Faults.tsx';
import { HelpList } from './HelpList.tsx';
import { AddressNotes, AssignmentPicker, GiveSeatBack } from './LiveSetup.tsx';
import { columnsFor, exportCsv, pageAddress } from './teach-store.ts';

const NAME_ORDER = new Intl.Collator(undefined, { numeric: true });

/** A row keeps its identity until its student changes, so that the grid redraws only that row. */
const rowCache = new WeakMap<LiveStudent, Row>();

function rowOf(student: LiveStudent): Row {
  const { id, name, isOnline, status: { cells = [], current, hasHandUp = false } = {} } = student;
  if (!rowCache.has(student))
    rowCache.set(student, {
      id,
      name,
      isOnline,
      cells,
      current,
      hasHandUp: hasHandUp && isOnline,
      notes: [],
    });
  return rowCache.get(student)!;
}

/** The student with the progress in an earlier assignment as the status. */
function inEarlier(student: LiveStudent, assignment: string): LiveStudent {
  const { cells = [], nodes = [] } =
    student.earlier?.find((each) => each.assignment === assignment) ?? {};
  const hasHandUp = student.status?.hasHandUp ?? false;
  return { ...student, status: { assignment, cells, nodes, hasHandUp } };
}

export function Live({ live }: { readonly live: LiveClass }) {
  const [shownId, show] = useState('');
  const earlier = live.earlier.find(({ id }) => id === shownId);
  const assignment = earlier ?? live.assignment;
  const students = earlier ? live.students.map((each) => inEarlier(each, shownId)) : live.students;
  const [selected, onSelect] = useState<Selected>();
  const columns = useMemo(() => columnsFor(assignment), [assignment]);
  const rows = students.map(rowOf).sort((a, b) => NAME_ORDER.compare(a.name, b.name));
  const student = students.find(({ id }) => id === selected?.id);
  return (
    <div className="teach-sheet">
      <section>
        <Header live={live} assignment={assignment} rows={rows} />
        <AddressNotes live={live} />
        <FaultReport students={live.students} />
        <div className="class-row">
          <HelpList rows={rows} onSelect={onSelect} />
          {assignment && (
            <AssignmentPicker
              live={live}
              shown={assignment}
              onShow={(id) => {
                show(id);
                onSelect(undefined);
              }}
            />
          )}
          {rows.length > 0 && <GiveSeatBack />}
        </div>
        {assignment?.exam && (
          <p>{t`In an exam, “passed” only means that the student completed the step. Grading checks the answers.`}</p>
        )}
        {!assignment && <p>{t`No assignment is running. Make one on the Assign tab.`}</p>}
        <ClassGrid columns={columns} rows={rows} selected={selected} onSelect={onSelect} />
      </section>
      {student && (
        <StudentPanel
          columns={columns}
          rows={rows}
          onSelect={onSelect}
          row={rowOf(student)}
          column={selected!.column}
          picture={<NodesPicture nodes={student.status?.nodes ?? []} />}
        >
          <Actions key={student.id} student={student} />
        </StudentPanel>
      )}
      <CommonErrors columns={columns} rows={rows} />
    </div>
  );
}

interface HeaderProps {
  readonly live: LiveClass;
  /** The assignment that the rows are about. */
  readonly assignment: Assignment | undefined;
  readonly rows: readonly Row[];
}

function Header({ live: { address, code, assignment: current }, assignment, rows }: HeaderProps) {
  const [isWriting, setWriting] = useState(false);
  return (
    <>
      <header className="class-row">
        <h1>{studentCount(rows.length)}</h1>
        <span className="teach-join">
          {rich`${<b translate="no">{address}</b>} join code ${<code>{code}</code>}`}
        </span>
        <button
          type="button"
          className="class-button"
          aria-expanded={isWriting}
          onClick={() => setWriting(!isWriting)}
        >{t`Message everyone`}</button>
        {current && !current.exam && <FaultMenu assignment={current} />}
        {assignment && (
          <button
            type="button"
            className="class-button"
            onClick={() => exportCsv(assignment, unverified(rows))}
          >{t`Export CSV`}</button>
        )}
      </header>
      {isWriting && <MessageForm label={t`Message to everyone`} action={t`Send`} />}
    </>
  );
}

interface MessageProps {
  readonly label: string;
  readonly action: string;
  readonly to?: string;
}

/** A message is one paragraph. An input method uses Enter to confirm a word. */
function sendAtEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
  event.preventDefault();
  event.currentTarget.form?.requestSubmit();
}

function MessageForm({ label, action, to }: MessageProps) {
  const [text, setText] = useState('');
  const [isSent, setSent] = useState(false);
  const send = (event: FormEvent) => {
    event.preventDefault();
    if (!tellClass({ type: 'message', text, to })) return;
    setText('');
    setSent(true);
  };
  return (
    <form className="class-row teach-message" onSubmit={send}>
      <textarea
        rows={to === undefined ? 1 : 3}
        aria-label={label}
        placeholder={label}
        autoFocus={to === undefined}
        required
        maxLength={LIMITS.noticeLength}
        value={text}
        onChange={({ target }) => setText(target.value)}
        onKeyDown={sendAtEnter}
      />
      <button type="submit" className="class-button">
        {action}
      </button>
      <span role="status">{isSent && text === '' && t`Sent.`}</span>
    </form>
  );
}

function Actions({ student: { id, name } }: { readonly student: LiveStudent }) {
  const request = useClass((s) => s.requests[id]);
  const remove = async () => {
    const isConfirmed = await confirmLoss({
      question: t`Remove ${name} from the class?`,
      loss: `${t`This deletes their progress and all their work on this computer, in every assignment. If they only need to join again, give their seat back instead.`} ${t`The grades leave the class’s folder, but stay in this browser’s gradebook.`}`,
      action: t`Remove and delete work`,
    });
    if (isConfirmed) tellClass({ type: 'remove', id });
  };
  return (
    <>
      <MessageForm label={t`Hint for ${name}`} action={t`Send a hint`} to={id} />
      <button
        type="button"
        className="class-button"
        onClick={() => tellClass({ type: 'ask', id })}
      >{t`Ask to show this cluster`}</button>
      <p role="status">
        {request === 'waiting' && t`Waiting for ${name} to agree…`}
        {request === 'declined' && t`${name} didn’t share the cluster.`}
        {request?.startsWith('#') && (
          <a
            className="class-button"
            data-primary
            href={pageAddress() + request}
            target="_blank"
            rel="noopener"
          >{t`Open the cluster`}</a>
        )}
      </p>
      <GiveSeatBack student={{ id, name }} />
      <button type="button" className="class-link" onClick={() => void remove()}>
        {t`Remove from the class`}
      </button>
    </>
  );
}
