/**
 * Lists of the names that real programs have, which `npm run gen -- names` writes. An owner is a module, a class,
 * an extension or the like. In its line, `<other` includes another owner's names, and `@FIRST-LAST` gives the
 * versions of the names that follow.
 */
import { deepFreeze, wordTable } from '../../lib/base/index.ts';

export interface NameList {
  readonly title: string;
  /** The versions that were asked, oldest first. */
  readonly versions: string;
  readonly owners: Readonly<Record<string, string>>;
}

export type Runtime = 'node' | 'python' | 'php' | 'postgres';
export type NameLists = Readonly<Record<Runtime, NameList>>;

export interface Listed {
  readonly name: string;
  /** Empty if the oldest version has the name. */
  readonly first: string;
  /** Empty if the newest version has the name. */
  readonly last: string;
}

export function namesOf(list: NameList, owner: string): Listed[] {
  const names: Listed[] = [];
  let first = '';
  let last = '';
  for (const name of Object.hasOwn(list.owners, owner) ? list.owners[owner]!.split(' ') : []) {
    if (name.startsWith('<')) names.push(...namesOf(list, name.slice(1)));
    else if (name.startsWith('@')) [first = '', last = ''] = name.slice(1).split('-');
    else names.push({ name, first, last });
  }
  return names;
}

/** A version at the list's precision: 3.12 for Python 3.12.4, and 22 for Node.js 22.1.0. */
export const seriesOf = (list: NameList, version: string): string =>
  (list.versions.includes('.') ? /\d+\.\d+/ : /\d+/).exec(version)?.[0] ?? '';

function rank(series: string): number {
  const [major = 0, minor = 0] = series.split('.').map(Number);
  return major * 100 + minor;
}

/** A version that wasn't asked may have a name that its neighbor has. */
export function presenceIn(
  list: NameList,
  version: string,
  { first, last }: Listed,
): 'present' | 'unknown' | 'absent' {
  const asked = list.versions.split(' ');
  const own = rank(seriesOf(list, version));
  const isBefore = own < rank(first || asked[0]!);
  if (!isBefore && (last === '' || own <= rank(last))) return 'present';
  const lacking = isBefore ? asked[asked.indexOf(first) - 1] : asked[asked.indexOf(last) + 1];
  if (lacking === undefined) return 'unknown';
  return (isBefore ? own <= rank(lacking) : own >= rank(lacking)) ? 'absent' : 'unknown';
}

/** Code only, which is the same for all nodes. */
const LACKED = new Map<string, Readonly<Record<string, readonly string[]>>>();

/** The names that a version certainly lacks, by owner. */
export function lackedBy(
  list: NameList,
  version: string,
): Readonly<Record<string, readonly string[]>> {
  const key = `${list.title} ${seriesOf(list, version)}`;
  if (!LACKED.has(key)) {
    const entries = Object.keys(list.owners).flatMap((owner) => {
      const names = namesOf(list, owner).filter(
        (each) => presenceIn(list, version, each) === 'absent',
      );
      return names.length > 0 ? [[owner, names.map(({ name }) => name)] as const] : [];
    });
    LACKED.set(key, deepFreeze(wordTable(Object.fromEntries(entries))));
  }
  return LACKED.get(key)!;
}
