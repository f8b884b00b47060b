/** A gradebook in memory. Its owner saves the changes: the page in IndexedDB, and the command in a file. */
import { isSameTerm, NEEDS_TEACHER_COPY, rulesDigest, scoreOf } from '../class';
import { studentCopy, succeeding, writeAssignment } from '../class';
import type { Assignment, Graded } from '../class';
import type { BookRecord, RecordOf } from './records';

type Kind = BookRecord['kind'];
type Undated<R> = R extends unknown ? Omit<R, 'at'> : never;

type Settings = Pick<RecordOf<'settings'>, 'term' | 'points' | 'accepts' | 'rulings'>;

export const byName = new Intl.Collator(undefined, { numeric: true }).compare;

export class Gradebook {
  onChange: ((record: BookRecord, isRemoved: boolean) => void) | undefined;
  private readonly tables = new Map<string, Map<string, BookRecord>>();

  constructor(records: readonly BookRecord[] = []) {
    for (const record of records) this.table(record.kind, record.of).set(record.id, record);
  }

  get records(): BookRecord[] {
    return [...this.tables.values()].flatMap((table) => [...table.values()]);
  }

  all<K extends Kind>(kind: K, of = ''): RecordOf<K>[] {
    return [...this.table(kind, of).values()] as RecordOf<K>[];
  }

  get<K extends Kind>(kind: K, of: string, id = ''): RecordOf<K> | undefined {
    return this.table(kind, of).get(id) as RecordOf<K> | undefined;
  }

  put(fields: Undated<BookRecord>, at = Date.now()): void {
    const record = { ...fields, at };
    this.table(record.kind, record.of).set(record.id, record);
    this.onChange?.(record, false);
  }

  remove(records: readonly BookRecord[]): void {
    for (const record of records) {
      this.table(record.kind, record.of).delete(record.id);
      this.onChange?.(record, true);
    }
  }

  /** Adds the records of another gradebook. An old backup never undoes newer work. */
  merge(records: readonly BookRecord[]): void {
    for (const record of records) {
      const own = this.get(record.kind, record.of, record.id);
      if (record.kind === 'assignment' && own?.kind === 'assignment') {
        if (revisionOf(record.assignment) > revisionOf(own.assignment))
          this.addAssignment(record.assignment);
      } else if (!own || own.at <= record.at) this.put(record, record.at);
    }
  }

  assignment(id: string): Assignment | undefined {
    return this.get('assignment', '', id)?.assignment;
  }

  /** The assignments of one term, or of all terms, by week and title. */
  assignments(term?: string): Assignment[] {
    const week = ({ course }: Assignment) => course?.week ?? Number.MAX_SAFE_INTEGER;
    return this.all('assignment')
      .filter(({ id }) => term === undefined || isSameTerm(this.termOf(id), term))
      .map(({ assignment }) => assignment)
      .sort((a, b) => week(a) - week(b) || byName(a.title, b.title));
  }

  /** The assignment that was added or corrected last. */
  get latest(): Assignment | undefined {
    return this.all('assignment')
      .sort((a, b) => a.at - b.at)
      .at(-1)?.assignment;
  }

  /** Of several spellings of one term, that of the earliest assignment applies. */
  termOf(id = ''): string {
    const { term } = this.settingsOf(id);
    const [first] = this.all('assignment')
      .filter((each) => isSameTerm(this.settingsOf(each.id).term, term))
      .sort((a, b) => a.at - b.at);
    return this.settingsOf(first?.id ?? id).term;
  }

  settingsOf(of: string): Undated<RecordOf<'settings'>> {
    return this.get('settings', of) ?? { kind: 'settings', of, id: '', term: '', points: [] };
  }

  changeSettings(of: string, change: Partial<Settings>): void {
    if (change.points) {
      // Corrections of format 1 don't say what they were out of.
      const outOf = this.pointsOf(this.assignment(of)!);
      for (const old of this.all('correction', of))
        if (!old.outOf) this.put({ ...old, outOf }, old.at + 1);
    }
    this.put({ ...this.settingsOf(of), ...change });
  }

  /** Whether submissions that were made for the assignment `id` count for the assignment `of`. */
  accepts(of: string, id: string): boolean {
    return of === id || (this.settingsOf(of).accepts?.includes(id) ?? false);
  }

  /** The points of each graded step. */
  pointsOf({ id, labs }: Assignment): number[] {
    const points = this.get('settings', id)?.points;
    return labs.flatMap(({ counted }) => counted).map((_, i) => points?.[i] ?? 1);
  }

  /** Adds or corrects an assignment, and returns the copy that applies. Throws an error for the teacher. */
  addAssignment(given: Assignment): Assignment {
    const { id } = given;
    const old = this.assignment(id);
    if (given.exam === 'student') throw new Error(NEEDS_TEACHER_COPY);
    if (old && (revisionOf(given) < revisionOf(old) || isCopyOf(given, old))) return old;
    const assignment = old && !isCopyOf(old, given) ? succeeding(old, given) : given;
    if (old && isSame(assignment, old)) return old;
    const term = given.term ?? this.termOf(this.latest?.id);
    // These are only defaults, so any saved settings are newer.
    if (!old) this.put({ kind: 'settings', of: id, id: '', term, points: [] }, 0);
    this.put({ kind: 'assignment', of: '', id, assignment, rules: rulesDigest(assignment) });
    return assignment;
  }

  removeAssignment(id: string): void {
    this.remove(this.records.filter((record) => (record.of || record.id) === id));
    if (!this.latest) this.remove(this.records);
  }

  /** The hash of the checks and answers that the assignment has now. */
  rulesOf(id: string): string {
    return this.get('assignment', '', id)?.rules ?? '';
  }

  addResult(of: string, rules: string, graded: Omit<Graded, 'name' | 'source'>): void {
    const { id, cells, notes, signatures, missingBuilds, isOutOfTime } = graded;
    this.put({
      kind: 'result',
      of,
      id,
      rules,
      cells,
      notes,
      signatures,
      missingBuilds,
      isOutOfTime,
      hasAnswers: true,
    });
  }

  /** The checksums of the submissions to replay. `retries` adds those whose replay didn't finish. */
  pending(of: string, retries = false): Set<string> {
    const checksums = this.all('upload', of).flatMap(
      ({ submission }) => submission?.checksum ?? [],
    );
    const isPending = (checksum: string) => {
      const result = this.get('result', of, checksum);
      return result?.rules !== this.rulesOf(of) || (retries && scoreOf(result.cells) === undefined);
    };
    return new Set(checksums.filter(isPending));
  }

  /** The checksums of the submissions that an earlier release graded, without keeping their answers. */
  withoutAnswers(of: string): Set<string> {
    const old = this.all('result', of).filter(({ hasAnswers }) => !hasAnswers);
    return new Set(old.map(({ id }) => id));
  }

  private table(kind: Kind, of: string): Map<string, BookRecord> {
    const key = `${kind} ${of}`;
    if (!this.tables.has(key)) this.tables.set(key, new Map());
    return this.tables.get(key)!;
  }
}

const revisionOf = ({ revision = 0 }: Assignment) => revision;
const isSame = (a: Assignment, b: Assignment) => writeAssignment(a) === writeAssignment(b);
/** The students' copy lacks the solutions, so it must not replace the teacher's. */
const isCopyOf = (copy: Assignment, whole: Assignment) =>
  isSame(copy, whole) || (!whole.exam && isSame(copy, studentCopy(whole)));
