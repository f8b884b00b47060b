/**
 * Separate storage for each student of a shared computer. The keys and databases that hold someone's work
 * start with that student's prefix. The first student's is empty, so a browser with one user has none.
 */
import { urlWithoutHash } from './address.ts';

export const STUDENT_KEY = 'drydock.student';

function currentPrefix(): string {
  try {
    return localStorage.getItem(STUDENT_KEY) ?? '';
  } catch {
    // Without storage, nobody has left any work.
    return '';
  }
}

/** Fixed for the life of the page, so that a late write can't reach the next student's work. */
export const OWN_PREFIX = currentPrefix();

/** The name of a storage key or database for this page's student. */
export const ownKey = (name: string): string => OWN_PREFIX + name;

/** Reloads the page when another student takes over in another tab, or did so before Back returned here. */
export function followStudent(): void {
  const look = () => {
    if (currentPrefix() === OWN_PREFIX) return;
    // The history entry and the fragment can hold the previous student's run.
    history.replaceState(null, '', urlWithoutHash());
    location.reload();
  };
  addEventListener('storage', look);
  addEventListener('pageshow', look);
}
