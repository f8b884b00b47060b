/** The students of a shared computer, and the switch to another's storage (see `kit/own-storage.ts`). */
import { JOIN_HASH, plainName, type Assignment } from '../../../labs/class/index.ts';
import { Fingerprint } from '../../../lib/base/index.ts';
import { OWN_PREFIX, STUDENT_KEY } from '../../kit/own-storage.ts';
import { localEntries, restoreLocal } from './record-storage.ts';
import { NAME, WORK } from './records.ts';
import { urlWithoutHash } from '../../kit/address.ts';

/** A name that a student has entered, for an assignment or to join a class. */
export type Entry = { readonly name: string } & (
  | { readonly assignment: Assignment; readonly code?: never }
  | { readonly code: string; readonly assignment?: never }
);

const PREFIX = /^drydock-student\/\w+\//;

/** Every name in this browser, with the prefix of its student. */
const allNames = () =>
  localEntries().flatMap(([key, name]) => {
    const [prefix = ''] = PREFIX.exec(key) ?? [];
    return key.startsWith(prefix + NAME) && name !== '' ? { prefix, name } : [];
  });

const hasWork = (prefix: string) => localEntries().some(([key]) => key.startsWith(prefix + WORK));

/** The prefix of another student with this name. A wrong answer can leave a second one, without work. */
export function prefixOf(name: string): string | undefined {
  const prefixes = allNames()
    .filter((each) => each.prefix !== OWN_PREFIX && plainName(each.name) === plainName(name))
    .map(({ prefix }) => prefix);
  return prefixes.find(hasWork) ?? prefixes[0];
}

export function hasWorkAside(name: string): boolean {
  const prefix = prefixOf(name);
  return prefix !== undefined && hasWork(prefix);
}

/** It depends on the name, so the student's databases can be found again after localStorage has been cleared. */
function newPrefix(name: string): string {
  const taken = new Set([OWN_PREFIX, ...allNames().map(({ prefix }) => prefix)]);
  const digest = new Fingerprint().text(plainName(name)).digest();
  // Once the first student has removed their name, no name leads back to what is left there.
  let prefix = '';
  for (let n = 0; taken.has(prefix); n++) prefix = `drydock-student/${digest}${n}/`;
  return prefix;
}

/** Reloads the page with that student's storage. Throws if the current student couldn't return. */
export function handOver(entry: Entry): void {
  restoreLocal(NAME);
  localStorage.setItem(STUDENT_KEY, prefixOf(entry.name) ?? newPrefix(entry.name));
  // The fragment loads the student's dialog, which takes the entry.
  history.replaceState({ entry }, '', urlWithoutHash() + JOIN_HASH);
  location.reload();
}

/** The entry for which the page was reloaded. It is returned only once. */
export function takeEntry(): Entry | undefined {
  const { entry, ...rest } = (history.state ?? {}) as { entry?: Entry };
  if (entry) history.replaceState(rest, '');
  return entry;
}
