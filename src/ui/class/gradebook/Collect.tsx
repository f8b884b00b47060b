/** The Grade tab's button that collects the work in a live class, and says who has none or has gone on. */
import { useEffect, useEffectEvent, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Assignment, ListedCopy } from '../../../labs/class/index.ts';
import { listed } from '../grid/words.ts';
import { useClass } from '../teacher/class-store.ts';
import { exchangeWithFolder } from './backups.ts';
import { clearRefusals, refuse } from './book-store.ts';
import { collect, hasWork, listCopies, uncollected, useListedCopies } from './class-work.ts';
import { Button } from './controls.tsx';

const LIST_MS = 5000;

interface Props {
  readonly assignment: Assignment;
}

export function Collect({ assignment }: Props) {
  const { id } = assignment;
  const isCurrent = useClass(({ live }) => live?.assignment?.id === id);
  const isEarlier = useClass(({ live }) => !!live?.earlier.some((each) => each.id === id));
  if (!isCurrent && !isEarlier) return null;
  return <ClassWork key={id} assignment={assignment} isCurrent={isCurrent} />;
}

function ClassWork({ assignment, isCurrent }: Props & { readonly isCurrent: boolean }) {
  const { id, title, exam } = assignment;
  const copies = useListedCopies((all) => all[id]);
  const [isBusy, setBusy] = useState(true);
  const without = useClass(({ live }) => {
    const seats = new Set(copies?.map(({ seat }) => seat));
    const students = copies ? live!.students.filter((student) => !seats.has(student.id)) : [];
    return listed(students.map(({ name }) => name));
  });
  const take = (choose: (all: ListedCopy[]) => ListedCopy[]) =>
    listCopies(id)
      .then((all) => collect(assignment, choose(all)))
      .catch(({ message }: Error) => refuse({ file: title, cause: message }))
      .finally(() => setBusy(false));
  const open = useEffectEvent(async () => {
    // The class's folder may have grades that this browser lacks.
    const isKnown = await exchangeWithFolder();
    // Late work must not change the grades of an exam or of an earlier assignment by itself.
    const isDue = (isKnown && !hasWork(id)) || (isCurrent && !exam);
    void take((all) => (isDue ? uncollected(id, all) : []));
  });
  useEffect(() => {
    void open();
    // The page already says when the server is away.
    const timer = setInterval(() => void listCopies(id).catch(() => undefined), LIST_MS);
    return () => clearInterval(timer);
  }, [id]);
  const newer = isBusy ? 0 : uncollected(id, copies ?? []).length;
  const collectAll = () => {
    if (isBusy) return;
    setBusy(true);
    clearRefusals();
    void take((all) => all);
  };
  return (
    <>
      {without !== '' && (
        <span className="book-without">{t`No work in the class yet: ${without}`}</span>
      )}
      {newer > 0 ? (
        <Button isPrimary onClick={collectAll}>{t`Collect newer work (${newer})`}</Button>
      ) : (
        <Button onClick={collectAll}>{isBusy ? t`Collecting…` : t`Collect class work`}</Button>
      )}
    </>
  );
}
