/** The students of a term, each with their rows in all assignments. */
import { groupBy } from '../../model/index.ts';
import { isAnonymous } from '../class/index.ts';
import { byName, type Gradebook } from './book.ts';
import { nameKey } from './names.ts';
import { sumOf } from './points.ts';
import type { BookPage, BookRow } from './rows.ts';
import type { Lack } from './words.ts';
import { awaitsPoints } from './written.ts';

export interface Student {
  readonly id: string;
  readonly name: string;
  /** The student's rows in each assignment. With more than one, the teacher must say which counts. */
  readonly rows: readonly (readonly BookRow[])[];
  readonly points: readonly (number | undefined)[];
  /** Undefined while something that the student handed in has no grade. */
  readonly total: number | undefined;
}

const hasUserId = ({ id, person }: BookRow) => id === person;

export function studentsOf(book: Gradebook, pages: readonly BookPage[]): Student[] {
  const all = pages.flatMap(({ rows }, page) =>
    rows.map((row) => ({ row, page, key: nameKey(row.name) })),
  );
  const users = groupBy(
    all.filter(({ row }) => hasUserId(row)),
    ({ key }) => key,
  );
  const groups = groupBy(all, ({ row, key }) => {
    const isNamed =
      (row.uploader && isAnonymous(row.uploader)) || book.get('name', '', row.nameId)?.name;
    const isShared = row.person.startsWith('row:') && (row.isApart || !isNamed);
    if (hasUserId(row) || isShared) return row.person;
    const [user, other] = new Set(users.get(key)?.map((each) => each.row.person));
    return user !== undefined && other === undefined ? user : `name:${key}`;
  });
  const students = [...groups].map(([id, own]): Student => {
    const rows = pages.map((_, i) =>
      withWork(own.filter(({ page }) => page === i).map(({ row }) => row)),
    );
    const points = rows.map((each) => (each.length === 1 ? each[0]!.points : undefined));
    const isOpen = rows.some((each, i) => each.length > 0 && points[i] === undefined);
    // Canvas's spelling, such as "núñezana", is the last resort.
    const isReadable = ({ name, uploader }: BookRow) =>
      uploader?.lms !== 'canvas' || name !== uploader.name;
    const { name } = (own.find(({ row }) => isReadable(row)) ?? own[0]!).row;
    return { id, name, rows, points, total: isOpen ? undefined : sumOf(points) };
  });
  return students.sort((a, b) => byName(a.name, b.name));
}

/** The students who handed in something for these assignments, but have no total. Every export names them. */
export const lacksIn = (book: Gradebook, pages: readonly BookPage[]): Lack[] =>
  studentsOf(book, pages).flatMap(({ name, rows }) =>
    rows.flatMap((own, i) => {
      const kind = lackOf(own);
      return kind ? { kind, name, title: pages[i]!.assignment.title } : [];
    }),
  );

function lackOf([row, other]: readonly BookRow[]): Lack['kind'] | undefined {
  if (other) return 'namesakes';
  if (!row || row.points !== undefined) return undefined;
  if (row.waiting.length > 0) return 'waiting';
  if (row.otherAuthor !== undefined) return 'renamed';
  if (row.outdated.length > 0) return 'changed';
  if (row.cells.some(awaitsPoints)) return 'written';
  return row.upload.submission ? 'ungraded' : 'no-file';
}

/** Of one student's rows, a refused upload gives way to a file that the student sent in another way. */
export function withWork(rows: readonly BookRow[]): readonly BookRow[] {
  const worked = rows.filter(({ upload, points }) => upload.submission ?? points !== undefined);
  return worked.length > 0 ? worked : rows;
}
