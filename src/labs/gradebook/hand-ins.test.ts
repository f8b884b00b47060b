/** Second hand-ins, namesakes, and corrections that outlast a change. */
import { describe, expect, it } from 'vitest';
import { filled, pagesOf, tableOf, WEEK1 } from '../../testing/class/invented-book.ts';
import { moodleWorksheet } from '../../testing/class/lms-files.ts';
import { examOf, SMALL_EXAM } from '../../testing/class/small-exam.ts';
import {
  NO_CELL,
  readSubmission,
  writeSubmission,
  type Assignment,
  type Cell,
} from '../class/index.ts';
import * as gradebook from './index.ts';
import { answerNamesakes, comment, correct, Gradebook } from './index.ts';

interface Options {
  readonly name?: string;
  readonly startedAs?: string;
  readonly file?: string;
  readonly seat?: string;
  readonly signatures?: string[];
  /** The replay ends only when the test calls the returned function. */
  readonly isReplaying?: boolean;
}

const MOODLE = 'Ann Lee_1000_assignsubmission_file/work.json';
const WRITTEN: Cell = { ...NO_CELL, state: 'written', written: { text: 'So.', variation: 1 } };
let minute = 0;

function classOf(assignment: Assignment = WEEK1) {
  const book = new Gradebook();
  const of = book.addAssignment(assignment).id;
  const page = () => pagesOf(book)[0]!;
  const row = (i = 0) => page().rows[i]!;
  /** `steps` has a + for a passed step, and a w for a written answer. An earlier release's result has no trail. */
  function handIn(steps: string, trail: string | undefined, options: Options = {}) {
    const { name = 'Ann Lee', file = `${++minute}.json`, seat, signatures = [] } = options;
    const time = new Date(60_000 * ++minute);
    const submission = readSubmission(
      writeSubmission(assignment, name, [], time, options.startedAs),
    );
    const upload = () =>
      gradebook.fileUploads(book, { accepted: [{ file, submission, seat }] }, [assignment]);
    const add = () => {
      upload();
      const cells = [...steps].map((mark): Cell =>
        mark === 'w' ? WRITTEN : { ...NO_CELL, state: mark === '+' ? 'passed' : 'failed' },
      );
      const result = { cells, trail, signatures, notes: [], missingBuilds: [], isOutOfTime: false };
      book.addResult(of, book.rulesOf(of), { id: submission.checksum, ...result });
    };
    (options.isReplaying ? upload : add)();
    return add;
  }
  const lacks = () =>
    gradebook.lacksIn(book, pagesOf(book)).map(({ name, kind }) => `${name}: ${kind}`);
  const withPoints = (points: number) => page().rows.find((each) => each.points === points)!;
  return { book, of, page, row, handIn, lacks, withPoints, table: () => tableOf(book) };
}

describe('a second hand-in', () => {
  it.each<[string, string | undefined, Options, string | undefined, Options]>([
    ['has every command of the first', 'a b', {}, 'a b c', {}],
    ['is the same work again', 'a b', {}, 'a b', {}],
    ['has a corrected name', 'a', { name: 'Anne Lee' }, 'a b', { startedAs: 'Anne Lee' }],
    ['comes through the LMS', 'a', {}, 'a b', { file: MOODLE }],
    ['is mailed after an upload', 'a', { file: MOODLE }, 'a b', {}],
    ['went on after an Undo', 'a b', { signatures: ['s'] }, 'a c', { signatures: ['s'] }],
    ['follows an earlier release', undefined, { signatures: ['s'] }, 'a', { signatures: ['s'] }],
    ['is from the same seat', 'a', { seat: '1' }, 'x', { seat: '1' }],
    ['continues a seat’s copy', 'a', { seat: '1' }, 'a b', {}],
  ])('counts if it %s', (_, firstTrail, first, secondTrail, second) => {
    const { book, of, handIn, table, lacks, row } = classOf();
    const addAgain = handIn('+--', firstTrail, first);
    handIn('++-', secondTrail, second);
    expect([table(), lacks()]).toEqual([['Ann Lee|2'], []]);
    addAgain();
    expect(table()).toEqual(['Ann Lee|2']);
    expect(book.all('upload', of)).toHaveLength(second.seat ? 1 : 2);
    expect(row().notes.includes('The latest of 2 submissions counts.')).toBe(!first.seat);
  });

  it.each([
    ['a', []],
    ['a b', ['The latest of 2 submissions counts.']],
  ])('is noted if it is a class’s copy only if it has more work: %s', (trail, notes) => {
    const { handIn, row } = classOf();
    handIn('+--', 'a');
    handIn('+--', trail, { seat: '1' });
    expect(row().notes).toEqual(notes);
  });

  it.each<[string, string, string, Options]>([
    ['is another run', 'a', 'x y', {}],
    ['lacks a command of the first', 'a b', 'a c', {}],
    ['follows a file without work', '', 'a', {}],
    ['has lost a step', 'a b', 'a c', { signatures: ['s'] }],
  ])('is a question if it %s', (_, first, second, options) => {
    const { handIn, lacks, page } = classOf();
    handIn('+--', first, options);
    handIn('-++', second, options);
    expect(lacks()).toEqual(['Ann Lee: namesakes']);
    expect(page().rows.filter(({ asksAbout }) => asksAbout)).toHaveLength(1);
  });

  it('is a question if a seat’s copy has lost a step, until the step is back', () => {
    const { handIn, lacks, table } = classOf();
    handIn('+++', 'a', { seat: '1' });
    handIn('---', 'a b', { seat: '1' });
    handIn('+--', 'a b c', { seat: '1' });
    expect(lacks()).toEqual(['Ann Lee: namesakes']);
    handIn('+++', 'a b c d', { seat: '1' });
    expect(table()).toEqual(['Ann Lee|3']);
  });

  it('never replaces a classmate’s work', () => {
    const { handIn, table } = classOf();
    handIn('+--', 'a');
    handIn('++-', 'a b', { name: 'Bo Li', startedAs: 'Ann Lee' });
    handIn('+++', 'a c', { file: 'Cy Fox_7_assignsubmission_file/work.json' });
    expect(table()).toEqual(['Ann Lee|1', 'Bo Li|', 'Cy Fox|3']);
  });

  it('in an exam must keep every first answer', () => {
    const { handIn, table, lacks } = classOf(examOf(SMALL_EXAM, [0, 1]));
    handIn('--', 'a wrong', { signatures: ['s'] });
    handIn('+-', 'a b wrong', { signatures: ['s'] });
    expect(table()).toEqual(['Ann Lee|1']);
    handIn('++', 'a b right', { signatures: ['s'] });
    expect(lacks()).toEqual(['Ann Lee: namesakes']);
  });
});

describe.each<[string, Options, Options]>([
  ['a seat’s copy', { seat: '1' }, { seat: '1' }],
  ['a file', {}, {}],
  ['a file after a seat’s copy', { seat: '1' }, {}],
  ['an upload', { file: MOODLE }, { file: MOODLE }],
])('while %s is replaying', (_, first, second) => {
  function replaying() {
    const made = classOf();
    made.handIn('--w', 'a', first);
    return { ...made, finish: made.handIn('+-w', 'a b', { ...second, isReplaying: true }) };
  }

  it('the student has one row without a total, and grades that are typed stay', () => {
    const { book, page, row, table, lacks, finish } = replaying();
    const { id } = row();
    correct(book, page(), row(), 1, 0.5);
    correct(book, page(), row(), 2, 1);
    comment(book, page(), row(), 'Good.', 2);
    expect([page().rows.length, table(), lacks()]).toEqual([1, ['Ann Lee|'], ['Ann Lee: waiting']]);
    finish();
    expect([table(), row().correction?.comments[2], row().id]).toEqual([
      ['Ann Lee|2.5'],
      'Good.',
      id,
    ]);
  });

  it('the row is removed whole', () => {
    const { book, of, row } = replaying();
    gradebook.removeRows(book, of, [row()]);
    expect(book.records.map(({ kind }) => kind).sort()).toEqual(['assignment', 'settings']);
  });
});

it('a seat’s earlier copy keeps its corrections when a later copy makes up for it', () => {
  const { book, page, handIn, table, withPoints } = classOf();
  handIn('++-', 'a', { seat: '1' });
  handIn('+--', 'a b', { seat: '1' });
  correct(book, page(), withPoints(2), 2, 0.5);
  handIn('++-', 'a b c', { seat: '1' });
  expect(table()).toEqual(['Ann Lee|2.5']);
});

describe('a corrected total', () => {
  it('waits for a written answer’s points, and is then a question', () => {
    const { book, page, row, handIn, lacks } = classOf();
    handIn('+-w', 'a');
    correct(book, page(), row(), undefined, 1.5);
    expect(lacks()).toEqual(['Ann Lee: written']);
    correct(book, page(), row(), 2, 1);
    expect(row()).toMatchObject({ points: undefined, outdated: [{ corrected: 1.5, earned: 2 }] });
    correct(book, page(), row(), undefined, 1.5);
    comment(book, page(), row(), 'Late.');
    expect(row().points).toBe(1.5);
  });

  it('is a question after older points arrive from another browser', () => {
    const { book, of, page, row, handIn, lacks } = classOf();
    handIn('+--', 'a');
    correct(book, page(), row(), undefined, 0.5);
    const place = { of, id: `${row().id} 1`, row: row().id, step: 1 };
    book.merge([{ kind: 'points', ...place, points: 1, outOf: 1, at: 1 }]);
    expect(lacks()).toEqual(['Ann Lee: changed']);
  });

  it('from an earlier release is a question after later points', () => {
    const { book, of, page, row, handIn, lacks } = classOf();
    handIn('+--', 'a');
    book.put({ kind: 'points', of, id: `${row().id} all`, row: row().id, points: 3, outOf: 3 });
    expect(lacks()).toEqual([]);
    correct(book, page(), row(), 1, 1);
    expect(lacks()).toEqual(['Ann Lee: changed']);
  });
});

describe('work that was started under a very different name', () => {
  const RENAMED = { name: 'Bo Li', startedAs: 'Ann Lee' };

  it.each([
    [true, 'Bo Li|2', []],
    [false, 'Ann Lee|2', ['Bo Li: renamed']],
  ])('has no total until the teacher answers (%s)', (isSame, line, later) => {
    const { book, row, handIn, table, lacks } = classOf();
    handIn('++-', 'a', RENAMED);
    expect([table(), lacks()]).toEqual([['Bo Li|'], ['Bo Li: renamed']]);
    gradebook.answerAuthor(book, row(), isSame);
    expect([table(), lacks()]).toEqual([[line], []]);
    handIn('+++', 'a b', RENAMED);
    expect(lacks()).toEqual(later);
    gradebook.askAgain(book, row().answers);
    expect(lacks()).toEqual(['Bo Li: renamed']);
  });

  it.each([
    [MOODLE, 'Ann Lee|2'],
    ['Bo Li_7_assignsubmission_file/work.json', 'Bo Li|'],
  ])('counts only if the LMS knows the uploader by that name: %s', (file, line) => {
    const { handIn, table } = classOf();
    handIn('++-', 'a', { ...RENAMED, file });
    expect(table()).toEqual([line]);
  });
});

describe('namesakes', () => {
  function namesakes() {
    const made = classOf();
    made.handIn('+--', 'a');
    made.handIn('++-', 'x');
    return { ...made, pair: [made.withPoints(1), made.withPoints(2)] as const };
  }

  it('can be one student, until the other work goes on', () => {
    const { book, of, handIn, table, lacks, pair } = namesakes();
    answerNamesakes(book, of, pair, true);
    expect(table()).toEqual(['Ann Lee|1']);
    handIn('+-+', 'a b');
    expect(table()).toEqual(['Ann Lee|2']);
    handIn('+++', 'x y');
    expect(lacks()).toEqual(['Ann Lee: namesakes']);
  });

  it('can be two students, who go on separately', () => {
    const { book, of, handIn, table, lacks, pair, row } = namesakes();
    answerNamesakes(book, of, pair, false);
    handIn('+++', 'x y');
    expect(table().sort()).toEqual(['Ann Lee|1', 'Ann Lee|3']);
    gradebook.askAgain(book, row().answers);
    expect(lacks()).toEqual(['Ann Lee: namesakes']);
  });

  it('keep a correction with the file that it was made for', () => {
    const { book, of, page, pair, row, withPoints } = namesakes();
    answerNamesakes(book, of, [pair[1], pair[0]], true);
    correct(book, page(), row(), 2, 0.5);
    gradebook.askAgain(book, row().answers);
    expect([withPoints(1).id, withPoints(2.5).id]).toEqual(pair.map(({ id }) => id));
  });

  it('are renamed one at a time', () => {
    const { book, handIn, table, pair, withPoints } = namesakes();
    gradebook.rename(book, pair[0], 'Ann A');
    expect(table()).toEqual(['Ann A|1', 'Ann Lee|2']);
    gradebook.rename(book, withPoints(2), 'Ann B');
    handIn('+++', 'a b');
    expect(table()).toEqual(['Ann A|3', 'Ann B|2']);
  });
});

describe.each([
  ['a loose file', {}],
  ['an upload', { file: MOODLE }],
])('a correction of %s', (_, options) => {
  function corrected() {
    const made = classOf();
    const { book, page, row } = made;
    made.handIn('+--', 'a', options);
    for (const step of [1, 2]) correct(book, page(), row(), step, 0.5);
    comment(book, page(), row(), 'Go on.');
    return made;
  }

  it.each([
    [undefined, 2.5],
    [0.5, 2],
  ])('stays, but is a question where the result has changed (%s)', (answer, total) => {
    const { book, page, row, handIn, lacks, table } = corrected();
    handIn('++-', 'a b', options);
    expect(row().outdated).toEqual([{ step: 1, corrected: 0.5, earned: 1 }]);
    expect(lacks()).toEqual(['Ann Lee: changed']);
    expect(filled(book, moodleWorksheet(['Ann Lee'], 1)).found).toEqual(['changed Ann Lee']);
    correct(book, page(), row(), 1, answer);
    expect([table(), row().correction?.comment]).toEqual([[`Ann Lee|${total}`], 'Go on.']);
  });

  it('for the total is a question if any result has changed', () => {
    const { book, page, row, handIn } = classOf();
    handIn('+--', 'a', options);
    correct(book, page(), row(), undefined, 0.5);
    handIn('+--', 'a b', options);
    expect(row().points).toBe(0.5);
    handIn('+-+', 'a b c', options);
    expect(row()).toMatchObject({ points: undefined, outdated: [{ corrected: 0.5, earned: 2 }] });
  });

  it('from an earlier release is a question only after a new hand-in', () => {
    const { book, of, row, handIn } = classOf();
    handIn('+--', undefined, { ...options, signatures: ['s'] });
    book.put({ kind: 'correction', of, id: row().id, points: [null, 0.5], comment: '' });
    expect(row().points).toBe(1.5);
    handIn('++-', 'a b', { ...options, signatures: ['s'] });
    expect(row().outdated).toMatchObject([{ step: 1 }]);
  });

  it('survives a step that is worth nothing for a while', () => {
    const { book, of, page, row } = corrected();
    book.changeSettings(of, { points: { 1: 0 } });
    comment(book, page(), row(), 'Meanwhile.');
    correct(book, page(), row(), 2, 1);
    book.changeSettings(of, { points: { 1: 4 } });
    expect(row().earned).toEqual([1, 2, 1]);
  });

  it('is removed with its row', () => {
    const { book, of, row, handIn } = corrected();
    handIn('+--', 'a b', options);
    gradebook.removeRows(book, of, [row()]);
    expect(book.records.map(({ kind }) => kind).sort()).toEqual(['assignment', 'settings']);
  });
});

it('a merge works setting by setting, also on the settings of an earlier release', () => {
  const { book, of } = classOf();
  const ruling = { step: 2, question: 0, variation: 1, value: [0], isRight: false };
  book.put({ kind: 'settings', of, id: '', term: 'Fall', points: [2, 1, 1], rulings: [ruling] });
  const backup = book.records;
  const other = new Gradebook(backup);
  book.changeSettings(of, { points: { 0: 5 } });
  gradebook.rule(other, of, ruling, false);
  other.changeSettings(of, { term: 'Spring', points: { 1: 3 } });
  book.merge(gradebook.readGradebook(gradebook.writeGradebook(other.records)));
  book.merge(backup);
  expect([book.pointsOf(WEEK1), book.rulingsOf(of), book.termOf(of)]).toEqual([
    [5, 3, 1],
    [],
    'Spring',
  ]);
});
