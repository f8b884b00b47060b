/** A teacher with two tabs on the page's own storage and a backup in another browser, and what each must keep. */
import { deleteDB } from 'idb';
import { expect, vi } from 'vitest';
import { parseRun } from '../../host/index.ts';
import { cellsOfRuns, partsIn, partsOf, runsIn, variantOf } from '../../labs/class/index.ts';
import type { Assignment, Submission } from '../../labs/class/index.ts';
import { trailOf } from '../../labs/class/trail.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { Gradebook, type BookRow } from '../../labs/gradebook/index.ts';
import { rowIdOf } from '../../labs/gradebook/entries.ts';
import { StoredBook } from '../../ui/class/gradebook/stored-book.ts';

/** The place of an action that isn't one of the two tabs. */
export const OTHER_BROWSER = 2;

/** A BroadcastChannel whose messages wait, as they do for a frozen tab. */
class SlowChannel {
  static open: SlowChannel[] = [];
  onmessage?: (event: { data: unknown }) => void;
  private readonly waiting: unknown[] = [];

  constructor() {
    SlowChannel.open.push(this);
  }

  postMessage(data: unknown): void {
    for (const other of SlowChannel.open) if (other !== this) other.waiting.push(data);
  }

  deliver(): void {
    for (const data of this.waiting.splice(0)) this.onmessage?.({ data });
  }

  close(): void {
    SlowChannel.open = SlowChannel.open.filter((each) => each !== this);
  }
}

/** A value that the teacher has set. For a correction, it is the share of the possible points. */
interface Value {
  readonly name: string;
  readonly row?: string;
  readonly value: unknown;
  readonly at: number;
}

const rulingOn = (step: number) => ({
  step,
  question: 0,
  variation: 1,
  value: [1],
  isRight: false,
});

export class TeacherTabs {
  private readonly assignment: Assignment;
  private readonly tabs: StoredBook[] = [];
  private readonly writes: Promise<unknown>[] = [];
  /** The pages that have gone away, until their last writes are done. */
  private readonly closing: StoredBook[] = [];
  private backup: Gradebook | undefined;
  private readonly values: Value[] = [];
  /** The values that only the other browser has, until its file is merged. */
  private readonly unmerged: Value[] = [];
  private readonly handedIn: string[] = [];
  /** The checksums of a seat's copies, each of which replaces the one before. */
  private readonly collected = new Set<string>();
  /** The functions that end the replays that are running. */
  private readonly replays: (() => void)[] = [];

  constructor(assignment: Assignment) {
    this.assignment = assignment;
  }

  async start(): Promise<void> {
    vi.stubGlobal('BroadcastChannel', SlowChannel);
    await deleteDB('drydock-gradebook');
    for (const tab of [0, 1]) {
      await this.reload(tab);
      this.bookAt(tab).addAssignment(this.assignment);
    }
    await this.finishWrites();
  }

  /** The page that goes away doesn't wait for its writes. */
  async reload(tab: number): Promise<void> {
    const old = this.tabs[tab];
    old?.leave();
    if (old) this.closing.push(old);
    const writing = (write: Promise<unknown>) => void this.writes.push(write);
    this.tabs[tab] = new StoredBook({ changed: () => undefined, writing });
    await this.tabs[tab].open();
  }

  async finishWrites(): Promise<void> {
    while (this.writes.length > 0) await this.writes.shift();
    for (const old of this.closing.splice(0)) old.close();
  }

  /** Lets the tabs hear of each other's changes. They read them while the next actions go on. */
  deliver(): void {
    for (const channel of SlowChannel.open) channel.deliver();
  }

  /** Files a submission. Its replay gives the results that its student's page reports. */
  add(tab: number, submission: Submission, seat?: string): void {
    const { assignment } = this;
    const book = this.bookAt(tab);
    const [part] = partsOf(assignment, variantOf(assignment, submission.name));
    const runs = runsIn(partsIn(submission)[0]);
    const trail = runs.flatMap(({ run, steps }) => trailOf(part!, steps, parseRun(run)!, -1));
    const { checksum: id } = submission;
    const { rows } = this.pageIn(book);
    gradebook.fileUploads(book, { accepted: [{ file: id, submission, seat }] }, [assignment]);
    if (rows.length === 1 && rows[0]!.result)
      expect(this.pageIn(book).rows).toMatchObject([{ id: rows[0]!.id, points: undefined }]);
    const rest = { notes: [], signatures: [], missingBuilds: [], isOutOfTime: false };
    const result = { id, cells: cellsOfRuns(part!, runs), trail: trail.join(' '), ...rest };
    this.replays.push(() =>
      this.bookAt(tab).addResult(assignment.id, book.rulesOf(assignment.id), result),
    );
    this.handedIn.push(id);
    if (seat !== undefined) this.collected.add(id);
  }

  finishReplays(): void {
    for (const finish of this.replays.splice(0)) finish();
  }

  correct(place: number, index: number, step: number | undefined, share: number | undefined): void {
    const { book, page, row } = this.rowAt(place, index);
    if (!row) return;
    const possible = step === undefined ? page.possible : page.stepPoints[step]!;
    gradebook.correct(book, page, row, step, share === undefined ? share : share * possible);
    this.note(place, `points ${step}`, possible === 0 && share !== undefined ? 0 : share, row);
  }

  comment(place: number, index: number, text: string): void {
    const { book, page, row } = this.rowAt(place, index);
    if (!row) return;
    gradebook.comment(book, page, row, text);
    this.note(place, 'comment', text, row);
  }

  changePoints(place: number, step: number, points: number): void {
    this.bookAt(place).changeSettings(this.assignment.id, { points: { [step]: points } });
    this.note(place, `worth ${step}`, points);
  }

  rule(place: number, step: number, counts: boolean): void {
    gradebook.rule(this.bookAt(place), this.assignment.id, rulingOn(step), counts);
    this.note(place, `ruling ${step}`, counts);
  }

  changeTerm(place: number, term: string): void {
    this.bookAt(place).changeSettings(this.assignment.id, { term });
    this.note(place, 'term', term);
  }

  /** Saves a tab's gradebook, and adds the file in the other browser. */
  saveBackup(tab: number): void {
    (this.backup ??= new Gradebook()).merge(fileOf(this.bookAt(tab)));
  }

  merge(tab: number): void {
    this.bookAt(tab).merge(fileOf(this.bookAt(OTHER_BROWSER)));
    this.values.push(...this.unmerged.splice(0));
  }

  /** Checks what is stored, and that both tabs have followed it. */
  async check(): Promise<void> {
    await this.finishWrites();
    this.finishReplays();
    await this.finishWrites();
    await this.reload(this.tabs.length);
    await this.finishWrites();
    const { book } = this.tabs.at(-1)!;
    this.checkValues(book);
    this.deliver();
    const lines = (each: Gradebook) => each.records.map(gradebook.recordLine).sort();
    for (const tab of [0, 1])
      await vi.waitFor(() => expect(lines(this.bookAt(tab))).toEqual(lines(book)), { interval: 1 });
  }

  async stop(): Promise<void> {
    await this.finishWrites();
    for (const tab of this.tabs) tab.close();
  }

  private checkValues(book: Gradebook): void {
    const { id } = this.assignment;
    const { stepPoints, possible, rows } = this.pageIn(book);
    const last = (name: string, row?: BookRow) =>
      this.values
        .filter((each) => each.name === name && (!row || row.ids.includes(each.row!)))
        .sort((a, b) => a.at - b.at)
        .at(-1)?.value;
    const scaled = (share: unknown, to: number) =>
      share === undefined ? undefined : Number(share) * to;
    const ruled = book.rulingsOf(id).map(({ step }) => step);
    expect(book.termOf(id)).toBe(last('term') ?? '');
    expect(stepPoints).toEqual(stepPoints.map((_, i) => last(`worth ${i}`) ?? 1));
    expect(stepPoints.map((_, i) => ruled.includes(i))).toEqual(
      stepPoints.map((_, i) => !!last(`ruling ${i}`)),
    );
    for (const row of rows) {
      const { comment = '', total, points = stepPoints.map(() => null) } = row.correction ?? {};
      expect({ comment, total, points }).toEqual({
        comment: last('comment', row) ?? '',
        total: scaled(last('points undefined', row), possible),
        points: stepPoints.map((worth, i) => scaled(last(`points ${i}`, row), worth) ?? null),
      });
    }
    const ids = rows.flatMap((row) => row.ids);
    expect(
      ids.filter((each) => this.handedIn.includes(each) && !this.collected.has(each)).sort(),
    ).toEqual(this.handedIn.filter((each) => !this.collected.has(each)).sort());
    for (const { row } of this.values) if (row !== undefined) expect(ids).toContain(row);
    // The last hand-in counts, or the teacher is asked.
    expect(rows.map(({ upload }) => upload.file)).toContain(this.handedIn.at(-1));
    expect(rows.some(({ asksAbout }) => asksAbout)).toBe(rows.length > 1);
  }

  private bookAt(place: number): Gradebook {
    if (place !== OTHER_BROWSER) return this.tabs[place]!.book;
    if (!this.backup) this.saveBackup(0);
    return this.backup!;
  }

  private pageIn(book: Gradebook) {
    return gradebook.pagesOf(book, book.termOf(this.assignment.id))[0]!;
  }

  private rowAt(place: number, index: number) {
    const book = this.bookAt(place);
    const page = this.pageIn(book);
    return { book, page, row: page.rows[index % page.rows.length] };
  }

  private note(place: number, name: string, value: unknown, row?: BookRow): void {
    const list = place === OTHER_BROWSER ? this.unmerged : this.values;
    list.push({
      name,
      value,
      at: Date.now(),
      ...(row && { row: rowIdOf(row.upload) }),
    });
  }
}

const fileOf = (book: Gradebook) => gradebook.readGradebook(gradebook.writeGradebook(book.records));
