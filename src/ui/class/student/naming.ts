/** Entering a name. If the work in this browser was done under another one, the student says whose it is. */
import { create } from 'zustand';
import { t } from '../../../i18n/index.ts';
import { plainName } from '../../../labs/class/index.ts';
import { setDesk } from '../../state/page-store.ts';
import { showTrouble, takeAssignment } from './desk-store.ts';
import { reclaimWork } from './earlier-work.ts';
import { joinClass, useLive } from './live.ts';
import { changeName, IN_CLASS, keptName, keptNames } from './records.ts';
import { handOver, prefixOf, type Entry } from './students.ts';

interface Naming {
  /** The latest entry, which a form shows again after a refusal. */
  readonly entry?: Entry | undefined;
  /** The other name, while the student is being asked. */
  readonly former?: string | undefined;
}

export const useNaming = create<Naming>(() => ({}));
// The next student's form must not be filled in.
useLive.subscribe(({ state }, before) => {
  if (state === 'present' && before.state === 'joining') useNaming.setState({}, true);
});

export const dropQuestion = (): void => useNaming.setState({ former: undefined });

export async function enterName(entry: Entry): Promise<void> {
  const { name, assignment } = entry;
  const isSame = (other: string) => plainName(other) === plainName(name);
  const here = keptName(assignment?.id ?? IN_CLASS);
  const names = here === '' ? keptNames() : [here];
  // A class can bring any of this browser's assignments, so one matching name isn't enough to join.
  const former = assignment && names.some(isSame) ? undefined : names.find((each) => !isSame(each));
  useNaming.setState({ entry, former });
  if (former !== undefined) return;
  if (names.length === 0 && prefixOf(name) !== undefined) asAnotherStudent(entry);
  else await asSameStudent(entry);
}

export async function asSameStudent({ name, assignment, code }: Entry): Promise<void> {
  await reclaimWork(name);
  dropQuestion();
  if (!assignment) return joinClass(code, name);
  changeName(assignment, name);
  takeAssignment(assignment);
}

export function asAnotherStudent(entry: Entry): void {
  try {
    handOver(entry);
  } catch {
    showTrouble(
      t`The work can’t be set aside, because this browser’s storage is full or blocked. Use another browser, or hand the work in and remove it.`,
    );
  }
}

/** Continues with the entry for which the page was reloaded. */
export async function arrive(entry: Entry): Promise<void> {
  if (entry.assignment) {
    takeAssignment(entry.assignment);
    setDesk('open');
  }
  await enterName(entry);
}
