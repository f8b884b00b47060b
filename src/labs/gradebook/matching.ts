/**
 * The pairing of a sheet's lines with a gradebook's rows. Anything that is in doubt stays
 * unpaired, and is reported.
 */
import { groupBy } from '../../model/index.ts';
import { isAnonymous, type Uploader } from '../class/index.ts';
import type { LmsSheet, SheetStudent } from './lms-sheet.ts';
import { isNameOf, isSameName, nameKey, ordersOf } from './names.ts';
import type { BookPage, BookRow } from './rows.ts';
import { withWork } from './students.ts';
import type { Finding } from './words.ts';

type Listed = SheetStudent & { readonly line: number };

/** The students that a row belongs to, and the evidence for that. */
type Claim =
  | { readonly by: 'id' | 'group' | 'name'; readonly students: readonly Listed[] }
  | { readonly by: 'nothing'; readonly doubt: 'not-in-sheet' | 'ambiguous' }
  | { readonly by: 'nothing'; readonly doubt: 'other-student'; readonly listed: string };

interface Match {
  readonly row: BookRow;
  readonly by: Exclude<Claim['by'], 'nothing'>;
}

function single(by: 'id' | 'name', students: readonly Listed[] = []): Claim {
  if (students.length === 1) return { by, students };
  return { by: 'nothing', doubt: students.length > 0 ? 'ambiguous' : 'not-in-sheet' };
}

/** Moodle drops some characters from the names of folders, and turns others into spaces. */
const folderKey = (name: string) => nameKey(name.replaceAll(',', '')).replaceAll(' ', '');

/** Returns a function that finds a row's students in the sheet. */
export function claiming({ kind, students, hasGroups }: LmsSheet): (row: BookRow) => Claim {
  const listed = students.flatMap((student, line) => (student ? { ...student, line } : []));
  const byId = groupBy(listed, ({ id }) => id);
  const byGroup = groupBy(listed, ({ group = '' }) => folderKey(group));
  const byOrder = groupBy(
    listed.flatMap((student) => ordersOf(student.name).map((order) => ({ order, student }))),
    ({ order }) => order,
  );

  const byName = (name: string) => {
    const found = ordersOf(name).flatMap((order) => byOrder.get(order) ?? []);
    const all = [...new Set(found.map(({ student }) => student))];
    // A class may have both Li Wei and Wei Li. Only a comma shows which part is the family name.
    const isOrdered = all.length > 1 && name.includes(',');
    return single(
      'name',
      all.filter((each) => !isOrdered || nameKey(each.name) === nameKey(name)),
    );
  };

  /** A group's ID looks like a participant number, so the name must agree too. */
  const byParticipant = (uploader: Uploader, name: string): Claim => {
    const members = hasGroups ? byGroup.get(folderKey(uploader.name)) : undefined;
    if (members) {
      const isOneGroup = members.every(({ group }) => group === members[0]!.group);
      return isOneGroup
        ? { by: 'group', students: members }
        : { by: 'nothing', doubt: 'ambiguous' };
    }
    const found = byId.get(uploader.id);
    const [student] = found ?? [];
    // Older versions of Moodle give each member a folder named "Group-Student".
    const isSame =
      !student ||
      isAnonymous(uploader) ||
      isSameName(name, student.name) ||
      folderKey(uploader.name) === folderKey(`${student.group ?? ''} ${student.name}`);
    return isSame
      ? single('id', found)
      : { by: 'nothing', doubt: 'other-student', listed: student.name };
  };

  return ({ uploader, name }) => {
    if (kind === 'worksheet' && uploader?.lms === 'moodle') return byParticipant(uploader, name);
    // Canvas's export doesn't have the anonymous IDs.
    if (kind === 'canvas' && uploader?.lms === 'canvas' && !isAnonymous(uploader))
      return single('id', byId.get(uploader.id));
    return byName(name);
  };
}

/** Returns the row for each line that has exactly one. */
export function matchesIn(
  sheet: LmsSheet,
  { assignment: { title }, rows }: BookPage,
  findings: Finding[],
): Map<number, Match> {
  const claimOf = claiming(sheet);
  const claims = rows.flatMap((row) => {
    const claim = claimOf(row);
    if (claim.by !== 'nothing')
      return claim.students.map(({ line }) => ({ line, row, by: claim.by }));
    const about = { title, name: row.name };
    findings.push(
      claim.doubt === 'other-student'
        ? { kind: claim.doubt, ...about, listed: claim.listed }
        : { kind: claim.doubt, ...about },
    );
    return [];
  });
  const claimed = groupBy(claims, ({ line }) => line);
  const matches = new Map<number, Match>();
  for (const [line, student] of sheet.students.entries()) {
    if (!student) continue;
    const own = claimed.get(line) ?? [];
    const [row, other] = withWork(own.map((claim) => claim.row));
    if (row && !other)
      matches.set(
        line,
        own.find((claim) => claim.row === row)!,
      );
    else findings.push({ kind: row ? 'ambiguous' : 'no-submission', title, name: student.name });
  }
  return matches;
}

/** What the teacher should know about the way in which a grade found its student. */
export function caveatOf({ row: { uploader }, by }: Match, name: string) {
  if (by === 'name' && !uploader) return 'typed-name';
  if (by === 'name' && isAnonymous(uploader!)) return 'anonymous-name';
  // Canvas names a group's upload after the group, with the ID of one member.
  const isRenamed = by === 'id' && uploader?.lms === 'canvas' && !isNameOf(name, uploader);
  return isRenamed ? 'other-upload-name' : undefined;
}
