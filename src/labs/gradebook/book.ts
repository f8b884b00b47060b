/** A gradebook in memory. Its owner saves the changes: the page in IndexedDB, and the command in a file. */
import { isSameTerm, NEEDS_TEACHER_COPY, rulesDigest, scoreOf } from '../class/index.ts';
import { studentCopy, succeeding, writeAssignment } from '../class/index.ts';
import type { Assignment, Graded } from '../class/index.ts';
import { losesNothing, replaces, revisionOf, rulingId, timeAfter } from './records.ts';
import type { BookRecord, RecordOf, Ruling } from './records.ts';

type Kind = BookRecord['kind'];
type Undated<R> = R extends unknown ? Omit<R, 'at'> : never;

interface SettingsChange {
  readonly term?: string;
  /** By the index of the graded step. The other steps keep their points. */
  readonly points?: Readonly<Record<number, number>>;
}

export const byName = new Intl.Collator(undefined, { numeric: true }).compare;

export class Gradebook {
  onChange: ((record: BookRecord, isRemoved: boolean) => void) | undefined;
  private readonly tables = new Map<string, Map<string, BookRecord>>();

  constructor(records: readonly BookRecord[] = []) {
    for (const record of records) this.adopt(record, false);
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

  put(
    fields: Undated<BookRecord>,
    at = timeAfter(this.get(fields.kind, fields.of, fields.id)),
  ): void {
    const record = { ...fields, at };
    this.adopt(record, false);
    this.onChange?.(record, false);
  }

  remove(records: readonly BookRecord[]): void {
    for (const record of records) {
      this.adopt(record, true);
      this.onChange?.(record, true);
    }
  }

  /** Takes over a change that is saved already. */
  adopt(record: BookRecord, isRemoved: boolean): void {
    const table = this.table(record.kind, record.of);
    if (isRemoved) table.delete(record.id);
    else table.set(record.id, record);
  }

  /** Adds the records of another gradebook. An old backup never undoes newer work. */
  merge(records: readonly BookRecord[]): void {
    for (const record of records) {
      const own = this.get(record.kind, record.of, record.id);
      if (record.kind === 'assignment' && own?.kind === 'assignment') {
        if (revisionOf(record.assignment) > revisionOf(own.assignment))
          this.addAssignment(record.assignment);
      } else if (replaces(record, own)) this.put(record, record.at);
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
    const term = this.ownTermOf(id);
    const [first] = this.all('assignment')
      .filter((each) => isSameTerm(this.ownTermOf(each.id), term))
      .sort((a, b) => a.at - b.at);
    return this.ownTermOf(first?.id ?? id);
  }

  changeSettings(of: string, { term, points = {} }: SettingsChange): void {
    if (term !== undefined) this.putSetting({ kind: 'term', of, id: '', term });
    for (const [id, own] of Object.entries(points))
      this.putSetting({ kind: 'worth', of, id, points: own });
  }

  putSetting(fields: Undated<RecordOf<'term' | 'worth' | 'ruling'>>): void {
    const { kind, of, id } = fields;
    this.put(fields, timeAfter(this.get('settings', of), this.get(kind, of, id)));
  }

  /** Whether submissions that were made for the assignment `id` count for the assignment `of`. */
  accepts(of: string, id: string): boolean {
    return (
      of === id ||
      (this.get('settings', of)?.accepts?.includes(id) ?? false) ||
      !!this.get('copy', of, id)
    );
  }

  /** The points of each graded step. */
  pointsOf({ id, labs }: Assignment): number[] {
    const { points = [], at = 0 } = this.get('settings', id) ?? {};
    return labs
      .flatMap(({ counted }) => counted)
      .map((_, i) => {
        const own = this.get('worth', id, String(i));
        const base = points[i] ?? 1;
        // An earlier release saved the default along with the points that the teacher changed.
        return own && (own.at >= at || base === 1) ? own.points : base;
      });
  }

  /** The answers whose verdict the teacher has reversed. */
  rulingsOf(of: string): Ruling[] {
    const { rulings = [], at = 0 } = this.get('settings', of) ?? {};
    const all = new Map(rulings.map((ruling) => [rulingId(ruling), ruling]));
    for (const own of this.all('ruling', of))
      if (!own.isUndone) all.set(own.id, own.ruling);
      else if (own.at >= at) all.delete(own.id);
    return [...all.values()];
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
    const { id, cells, notes, signatures, trail, missingBuilds, isOutOfTime } = graded;
    this.put({
      kind: 'result',
      of,
      id,
      rules,
      cells,
      notes,
      signatures,
      trail,
      missingBuilds,
      isOutOfTime,
      hasAnswers: true,
    });
    this.removeEarlierCopies(of, id, cells);
  }

  /**
   * A seat's earlier copy stays only if the teacher has graded it, or the latest one has lost some of its work.
   */
  private removeEarlierCopies(of: string, checksum: string, cells: Graded['cells']): void {
    const uploads = this.all('upload', of);
    const latest = uploads.find(
      ({ seat, submission }) => seat !== undefined && submission?.checksum === checksum,
    );
    if (!latest) return;
    const edited = new Set(
      [...this.all('points', of), ...this.all('comment', of)].map(({ row }) => row),
    );
    const earlier = uploads.filter(
      ({ id, submission }) =>
        id.startsWith(`${latest.id} `) &&
        !edited.has(submission!.checksum) &&
        losesNothing(cells, this.get('result', of, submission?.checksum)?.cells ?? []),
    );
    this.remove(earlier);
    this.removeUnusedResults(
      of,
      earlier.map(({ submission }) => submission!.checksum),
    );
  }

  /** Removes each given submission's result, unless an upload still refers to it. */
  removeUnusedResults(of: string, checksums: readonly string[]): void {
    const used = new Set(this.all('upload', of).map(({ submission }) => submission?.checksum));
    const unused = checksums.filter((checksum) => !used.has(checksum));
    this.remove(unused.flatMap((checksum) => this.get('result', of, checksum) ?? []));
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

  private ownTermOf(of: string): string {
    const { term = '', at = 0 } = this.get('settings', of) ?? {};
    const own = this.get('term', of);
    return own && own.at >= at ? own.term : term;
  }

  private table(kind: Kind, of: string): Map<string, BookRecord> {
    const key = `${kind} ${of}`;
    if (!this.tables.has(key)) this.tables.set(key, new Map());
    return this.tables.get(key)!;
  }
}

const isSame = (a: Assignment, b: Assignment) => writeAssignment(a) === writeAssignment(b);
/** The students' copy lacks the solutions, so it must not replace the teacher's. */
const isCopyOf = (copy: Assignment, whole: Assignment) =>
  isSame(copy, whole) || (!whole.exam && isSame(copy, studentCopy(whole)));
