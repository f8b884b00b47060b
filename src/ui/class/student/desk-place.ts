/** The way back to the assignment dialog: a button in the top bar, and the tab's history entry for a reload. */
import { leftDesk, setDeskButton, usePage, type LeftDesk } from '../../state/page-store.ts';
import { isOpenPart, takeAssignment, useDesk } from './desk-store.ts';
import { useLive } from './live.ts';
import { keptAssignment } from './records.ts';

/** Reopens the assignment that this tab had before a reload, and remembers each later one. */
export function followDesk(): void {
  const { assignment, trouble } = useDesk.getState();
  const left = !assignment && trouble === '' && keptAssignment(leftDesk()?.id ?? '');
  if (left) takeAssignment(left);
  usePage.subscribe(({ desk }, before) => desk === before.desk || noteDesk());
  useDesk.subscribe((desk, before) => desk.assignment === before.assignment || noteDesk());
  useLive.subscribe(({ state }, before) => state === before.state || noteDesk());
  noteDesk();
}

function noteDesk(): void {
  const { assignment, parts } = useDesk.getState();
  const { desk, deskButton } = usePage.getState();
  const isOutside = ['outside', 'joining'].includes(useLive.getState().state);
  const isJoining = isOutside && (desk === 'closed' ? deskButton : desk) === 'join';
  const dialog = isJoining ? 'join' : assignment || !isOutside ? 'open' : undefined;
  const isOpen = desk !== 'closed' && !parts.some(isOpenPart);
  const left: LeftDesk | undefined = dialog && { dialog, id: assignment?.id, isOpen };
  history.replaceState({ ...(history.state as object | null), desk: left }, '');
  setDeskButton(dialog);
}
