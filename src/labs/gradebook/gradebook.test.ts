import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  canvasSheet,
  canvasZip,
  moodleWorksheet,
  moodleZip,
  zipOf,
} from '../../testing/class/lms-files.ts';
import {
  bookOf,
  filled,
  pagesOf,
  ROSTER,
  rowsOf,
  studentsOf,
  tableOf,
} from '../../testing/class/invented-book.ts';
import { WEEK1, WEEK2, work } from '../../testing/class/invented-book.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { corrected, forNewTerm, NO_CELL, originOf } from '../class/index.ts';
import * as gradebook from './index.ts';
import { Gradebook } from './index.ts';

it.each([
  ['a.zip/Zoë Müller_4711_assignsubmission_file/x.json', 'moodle 4711'],
  ['C:\\a\\Zoë Müller_4711_assignsubmission_file_x.json', 'moodle 4711'],
  ['Al_1_assignsubmission_file_/x.zip/Bo_2_assignsubmission_file/x.json', 'moodle 1'],
  ['cs_101_2027_hw.zip/müllerzoë_LATE_17_900_x.zip/libo_18_901_x.json', 'canvas 17'],
  ['gradebook_1_2_x.zip/Week_1_zm42_attempt_2027-01-05-10-00-00_x.json', 'blackboard zm42'],
  ['a.zip/LATE_anon_x7Qk2_900_x.json', 'canvas anon_x7Qk2'],
  ['a.zip/Default group_assignsubmission_file/x.json', 'moodle '],
  ['cs_101_2027_hw.zip/Week-1_Ann.json', undefined],
  ['ann_2027_01_05.json', undefined],
])('finds the uploader of %s', (path, expected) => {
  const uploader = originOf(path)?.uploader;
  expect(uploader && `${uploader.lms} ${uploader.id}`).toBe(expected);
});

describe('rows', () => {
  it('exist for every uploader, and both parties to a duplicate are flagged', async () => {
    const ana = work('Ana Núñez', 3);
    const zip = moodleZip(ROSTER, 1, {
      'Bo Li': ana,
      'Ana Núñez': ana,
      'Cy Fox': '',
      'Di Ray': work('Di Ray', 3, WEEK2),
    });
    const book = await bookOf({ 'a.zip': zip, 'a (1).zip': zip, 'mailed.json': ana });
    expect(rowsOf(book)).toEqual([
      ['Ana Núñez', 3, 'Same file as Bo Li.'],
      ['Bo Li', 3, 'Same file as Ana Núñez.', 'The name in the file is “Ana Núñez”.'],
      ['Cy Fox', undefined, 'work.json was refused (empty: the file has no content).'],
      ['Di Ray', undefined, 'work.json was refused (for another assignment: “Week 2”).'],
    ]);
    expect(rowsOf(book, 1)).toEqual([]);
    expect(gradebook.assignmentCsv(pagesOf(book)[0]!)).toMatch(/"Cy Fox","",3,.*,"",3,"1002"/);
    const feedback = gradebook.feedbackPages(pagesOf(book), studentsOf(book));
    expect(feedback.get('Bo-Li_feedback.html')).not.toContain('Ana');
  });

  it('skip receipts, and count the latest attempt', async () => {
    const zip = zipOf({
      'W_ana_attempt_2027-01-05-10-00-00.txt': 'Name: Ana',
      'W_ana_attempt_2027-01-05-10-00-00_a.json': work('Ana', 1),
      'W_ana_attempt_2027-01-06-10-00-00_a.json': work('Ana', 2),
      'Bo Li_7_assignsubmission_onlinetext/onlinetext.html': '<p>',
      'foxcy_8_text.html': '<p>',
    });
    const book = await bookOf({ 'a.zip': zip });
    expect(book.refused).toEqual([]);
    expect(rowsOf(book)).toEqual([
      ['ana', 2, 'The latest of 2 submissions counts.'],
      ['Bo Li', undefined, 'No file was uploaded.'],
      ['foxcy', undefined, 'No file was uploaded.'],
    ]);
  });

  it('join across weeks, except for namesakes in Moodle', async () => {
    const book = await bookOf({
      'a.zip': moodleZip(ROSTER, 1, { 'Ana Núñez': work('x', 1), 'Bo Li': work('y', 1) }),
      'Bo Li_77_assignsubmission_file_a.json': work('z', 2),
      'b.zip': moodleZip(ROSTER, 2, {
        'Ana Núñez': work('x', 3, WEEK2),
        'Bo Li': work('y', 3, WEEK2),
      }),
    });
    expect(tableOf(book)).toEqual(['Ana Núñez|1|3', 'Bo Li|2|', 'Bo Li|1|', 'Bo Li||3']);
    expect(gradebook.feedbackPages(pagesOf(book), studentsOf(book)).size).toBe(4);
    for (const { id } of studentsOf(book).slice(2))
      book.put({ kind: 'name', of: '', id, name: 'Bo Li 2' });
    expect(tableOf(book).at(-1)).toBe('Bo Li 2|1|3');
  });
});

describe('a sheet', () => {
  const uploads = { 'Ana Núñez': work('nick', 2), 'Bo Li': work('Bo Li', 0), 'Cy Fox': '' };
  const worksheet = moodleWorksheet(ROSTER, 1).toString().slice(1);
  const moodle = () => bookOf({ 'a.zip': moodleZip(ROSTER, 1, uploads) });

  it.each([
    ['as downloaded', worksheet],
    ['with semicolons', worksheet.replaceAll(',', ';').replaceAll('.00', ',00')],
    ['in UTF-16, with tabs', Buffer.from(`\ufeff${worksheet.replaceAll(',', '\t')}`, 'utf16le')],
    ['in Windows-1252', Buffer.from(worksheet.replaceAll('\n', '\r\n'), 'latin1')],
    ['with extra rows', `sep=,\nMy class\n\n${worksheet},,,\nAverage,,,,50\n`],
    [
      'in German',
      worksheet
        .replace(
          /.*/,
          'ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,a,b,Zuletzt geändert (Bewertung),c',
        )
        .replaceAll('Participant ', 'Teilnehmer/in'),
    ],
  ])('from Moodle is filled in %s', async (_, content) => {
    const { lines, found } = filled(await moodle(), content);
    const grades = lines.slice(1).map((line) => `${line.split(',')[1]} ${line.split(',')[4]}`);
    expect(grades).toEqual(['Ana Núñez 66.67', 'Bo Li 0', 'Cy Fox ', 'Di Ray ']);
    expect(found).toEqual(expect.arrayContaining(['no-submission Di Ray', 'no-grade Cy Fox']));
  });

  it('of another Moodle assignment gets no grade', async () => {
    const { lines, found } = filled(await moodle(), moodleWorksheet(ROSTER, 2));
    expect(lines.slice(1).map((line) => line.split(',')[4])).toEqual(['', '', '', '']);
    expect(found).toContain('not-in-sheet Ana Núñez');
  });

  it('from Canvas is matched by ID, and gets new columns', async () => {
    const book = await bookOf({
      'a.zip': canvasZip(ROSTER, uploads),
      mailed: work('cy fox', 3),
      b: work('Di Ray', 1, WEEK2),
      c: work('Ana Nunez', 1, WEEK2),
    });
    const sheet = canvasSheet([...ROSTER, '=1+1'], ['Week 1'])
      .toString()
      .replace('s0,A,', 's0,A,4')
      .replace('s1,A,', 's1,A,EX');
    const { lines, found } = filled(book, sheet);
    expect(lines).toEqual([
      'Student,ID,SIS Login ID,Section,Week 1 (71),Current Score,Week 2',
      '"    Points Possible",,,,10.00,(read only),3',
      '"Núñez, Ana",500,s0,A,6.67,,',
      '"Li, Bo",501,s1,A,EX,,',
      '"Fox, Cy",502,s2,A,10,,',
      '"Ray, Di",503,s3,A,,,1',
      "'=1+1,504,s4,A,,,",
    ]);
    expect(found).toEqual(
      expect.arrayContaining(['replaced Núñez, Ana', 'excused Li, Bo', 'not-in-sheet Ana Nunez']),
    );
    expect(filled(book, lines.join('\n')).lines).toEqual(lines);
  });

  it('without IDs gets no grade for namesakes', async () => {
    const sheet = [
      'First name,Surname,Email address,Assignment: Week 1 (Real)',
      'Ana,Núñez,a@x,-',
      'Bo,Li,b@x,-',
      'Bo,Li,c@x,-',
    ];
    const { lines, found } = filled(await moodle(), sheet.join('\n'), 3);
    expect(lines).toEqual(sheet.with(1, 'Ana,Núñez,a@x,2'));
    expect(found).toContain('ambiguous Bo Li');
  });

  it.each([
    ['No row has the headings', 'a,b\n1,2'],
    ['is a workbook', zipOf({ a: '' })],
    ['Row 6 of the sheet has an unmatched', `${worksheet}"a,b`],
    ['Row 2 of the sheet has more fields', worksheet.replace('Submitted', 'a,b')],
    ['more than one “Grade”', worksheet.replace('Status', 'Grade')],
    ['grade type', worksheet.replace('Maximum grade', 'Scale')],
    ['Canvas needs', 'Student,ID,Week 1\nAl,1,'],
    ['can have up to', worksheet + 'a\n'.repeat(10_000)],
    ['can have up to', new Uint8Array(gradebook.SHEET_MAX_BYTES + 1)],
  ])('is refused: %s', (message, content) => {
    expect(() => gradebook.readLmsSheet(Buffer.from(content))).toThrow(message);
  });

  it(
    'or a gradebook file with any damage is read, or refused with a message',
    { tags: ['slow'] },
    async () => {
      const book = await moodle();
      const fill = (text: string) => filled(book, text);
      const open = (text: string) => tableOf(new Gradebook(gradebook.readGradebook(text)));
      const readers = fc.constantFrom<[string, (text: string) => unknown]>(
        [worksheet, fill],
        [canvasSheet(ROSTER, ['Week 1']).toString(), fill],
        [gradebook.writeGradebook(book.records), open],
      );
      const junk = fc.string({
        unit: fc.constantFrom(...'",;\n\r\t\0=1é '.split('')),
        maxLength: 4,
      });
      const holds = fc.property(
        readers,
        fc.noBias(fc.nat()),
        fc.nat(20),
        junk,
        ([text, read], place, length, more) => {
          const at = place % text.length;
          try {
            read(text.slice(0, at) + more + text.slice(at + length));
          } catch (error) {
            expect((error as Error).constructor).toBe(Error);
          }
        },
      );
      await fc.assert(holds, { seed: 1, numRuns: 300 });
    },
  );
});

describe('a gradebook file', () => {
  it('keeps points and corrections, and an old backup undoes nothing', async () => {
    const book = await bookOf({ a: work('Ana', 1) });
    const correction = {
      kind: 'correction',
      of: WEEK1.id,
      id: pagesOf(book)[0]!.rows[0]!.id,
      comment: '',
    } as const;
    book.put({ kind: 'settings', of: WEEK1.id, id: '', term: '', points: [2.5, 4, 1] });
    book.put({ ...correction, points: [null, 1] }, 1);
    const text = gradebook.writeGradebook(book.records);
    const records = gradebook.readGradebook(`${text.replaceAll('\n', '\r\n')}{"kind":"res`);
    expect(tableOf(new Gradebook(records))).toEqual(['Ana|3.5|']);
    book.put({ ...correction, points: [null, 3] });
    book.merge(records);
    expect(tableOf(book)).toEqual(['Ana|5.5|']);
    book.put({ ...correction, points: [], total: 0 });
    expect(tableOf(book)).toEqual(['Ana|0|']);
    expect(() => gradebook.readGradebook(text.slice(0, -9))).toThrow('end of this gradebook');
  });

  it('of format 2 keeps its rulings and scaled corrections', () => {
    const text = readFileSync('e2e/golden/samples/gradebook-2.jsonl', 'utf8');
    expect(tableOf(new Gradebook(gradebook.readGradebook(text)))).toEqual([
      'Student One|12',
      'Student Two|6.5',
    ]);
  });

  it('of format 1 opens whole', () => {
    const text = readFileSync('e2e/golden/samples/gradebook.jsonl', 'utf8');
    expect(tableOf(new Gradebook(gradebook.readGradebook(text)))).toEqual([
      'Aaron Copy|8',
      'Ana Núñez|8',
      'Dee Renamed|2',
      'Fay Cut|',
    ]);
  });
});

it('a correction replays submissions only if it can change a grade', async () => {
  const book = await bookOf({ a: work('Ana', 1) });
  const reworded = book.addAssignment(
    corrected(WEEK1, 0, SMALL_LAB.replace('Call the', 'Hello.\n\nName the')),
  );
  expect([book.pending(WEEK1.id).size, book.addAssignment(WEEK1)]).toEqual([0, reworded]);
  book.addAssignment(corrected(reworded, 0, SMALL_LAB.replace('nginx!', 'nginx')));
  expect(book.pending(WEEK1.id).size).toBe(1);
});

it.each([
  ['nodes: 1', 'nodes: 1\nseed: 77', 'must keep the nodes'],
  ['## Ask it', '## New\nText.\n## Ask it', 'reorder the steps'],
  ['- [ ] In the image', '- [ ] Nowhere\n- [ ] In the image', 'choice in “Leave a note”'],
])('a correction of %j is refused', (from, to, message) => {
  expect(() => corrected(WEEK1, 0, SMALL_LAB.replace(from, to))).toThrow(message);
});

describe('terms', () => {
  const FALL = forNewTerm(WEEK1, 'Fall');

  it('another term’s download is refused by name, until the teacher accepts it', async () => {
    const uploads = {
      'Ana Núñez': work('Ana Núñez', 3, FALL),
      'Bo Li': work('Bo Li', 1, FALL),
      'Cy Fox': '',
    };
    const files = { 'a.zip': moodleZip(ROSTER, 1, uploads) };
    const book = await bookOf(files);
    expect([rowsOf(book), book.refused[0]!.cause]).toEqual([[], 'for another term: “Fall”']);
    expect(book.misfiled).toMatchObject([
      {
        id: FALL.id,
        term: 'Fall',
        refusedBy: { id: WEEK1.id },
        files: { accepted: [{}, {}], refused: [{}] },
      },
    ]);
    gradebook.acceptCopy(book, WEEK1.id, FALL.id);
    await bookOf(files, book);
    expect(tableOf(book)).toEqual(['Ana Núñez|3|', 'Bo Li|1|', 'Cy Fox||']);
    expect(rowsOf(book)[0]![2]).toContain('accepted this work from another term');
  });

  it('work in another week’s download can move to its own week, without its number', async () => {
    const uploads = { 'Ana Núñez': work('Ana Núñez', 3), 'Bo Li': work('Bo Li', 1, WEEK2) };
    const book = await bookOf({ 'a.zip': moodleZip(ROSTER, 1, uploads) });
    gradebook.fileUploads(book, book.misfiled[0]!.moved, [WEEK2]);
    expect(pagesOf(book)[1]!.rows).toMatchObject([{ name: 'Bo Li', uploader: undefined }]);
  });

  it('ignore case, and an assignment outside the term is named', async () => {
    const book = await bookOf({ a: work('Ana', 1), b: work('Ana', 1, WEEK2) });
    book.changeSettings(WEEK2.id, { term: 'Spring 2027' });
    expect(gradebook.omittedFrom(book, 'Spring 2027').map(gradebook.findingText)).toEqual([
      'Left out, because no term is set: Week 1.',
    ]);
    book.changeSettings(WEEK1.id, { term: 'spring  2027' });
    expect(book.assignments('SPRING 2027')).toHaveLength(2);
    expect(book.termOf(WEEK1.id)).toBe(book.termOf(WEEK2.id));
    expect(gradebook.omittedFrom(book, 'Spring 2027')).toEqual([]);
    expect(() => forNewTerm(FALL, 'fall')).toThrow('already belongs');
  });
});

describe('points', () => {
  it.each([
    ['a step', { points: [0.5] }, 5],
    ['the total', { points: [], total: 1.5 }, 6],
  ])('of %s keep their share when a step’s worth changes', async (_, own, expected) => {
    const book = await bookOf({ a: work('Ana', 0) });
    const { id } = pagesOf(book)[0]!.rows[0]!;
    book.put({ kind: 'correction', of: WEEK1.id, id, comment: '', ...own });
    const backup = book.records;
    for (const first of [0, 0.01, 10]) book.changeSettings(WEEK1.id, { points: [first, 1, 1] });
    book.merge(backup);
    expect(pagesOf(book)[0]!.rows[0]!.points).toBe(expected);
  });

  it('are read with a comma or a period, and never as another number', () => {
    const read = (text: string) => gradebook.readPoints(text, 1000);
    expect(['0,5', '0.5', ',5', ' ０，５ '].map(read)).toEqual([0.5, 0.5, 0.5, 0.5]);
    for (const text of ['1,000', '1 0', '-1', '1e2', '0x1', '1,2,3', '1001', '½', ''])
      expect(read(text), text).toBeUndefined();
  });
});

it('counts who was stuck, for how long, and why', () => {
  const error = { command: '', message: 'refused', at: 0 };
  const cells = [
    { state: 'passed', seconds: 59, error },
    { state: 'passed', seconds: 120, error, cause: { kind: 'port', text: 'Port 80 is closed.' } },
    { state: 'failed', seconds: 600, error, cause: { kind: 'port', text: 'Port 81 is closed.' } },
    { state: 'failed', seconds: 10, failing: 'web runs' },
    { state: 'none' },
    { state: 'failed', seconds: 0, failing: 'web runs' },
  ] as const;
  const step = gradebook.stuckOn(
    cells.map((cell) => ({ id: '', name: '', notes: [], cells: [{ ...NO_CELL, ...cell }] })),
    0,
  );
  expect([gradebook.stuckText(step), ...step.obstacles.map(gradebook.obstacleText)]).toEqual([
    '3 of 4 were stuck, for a median of 2 min and up to 10 min.',
    '2 had a cause like this: Port 80 is closed.',
    '1 stopped here: web runs',
  ]);
});
