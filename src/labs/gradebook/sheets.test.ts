/** Tests that a grade reaches the right line of a sheet, in every language and encoding. */
import { describe, expect, it } from 'vitest';
import { inertText } from '../../lib/base/index.ts';
import {
  bookOf,
  filled,
  pagesOf,
  ROSTER,
  rowsOf,
  tableOf,
} from '../../testing/class/invented-book.ts';
import { WEEK1, WEEK2, work } from '../../testing/class/invented-book.ts';
import { canvasSheet, moodleWorksheet, moodleZip, zipOf } from '../../testing/class/lms-files.ts';
import * as gradebook from './index.ts';

const HEADINGS = 'Identifier,Full name,Grade,Maximum grade,Last modified (grade)';
const worksheet = (names: readonly string[], groups?: readonly string[]) =>
  [
    HEADINGS + (groups ? ',Group' : ''),
    ...names.map((name, i) => `Participant ${i + 1},${name},,30,-${groups ? `,${groups[i]}` : ''}`),
  ].join('\n');
const column = (lines: readonly string[], index: number) =>
  lines
    .slice(1)
    .map((line) => line.split(',').at(index))
    .join();
const folders = (uploads: Record<string, string>) =>
  bookOf({ 'a.zip': zipOf(uploads, (name) => `${name}_assignsubmission_file/work.json`) });
const exported = (...names: string[]) =>
  [
    'First name,Last name,Email address,Assignment: Week 1 (Real)',
    ...names.map((name) => `${name},x,-`),
  ].join('\n');

const canvas = canvasSheet(['Ana Paz'], ['Week 1']).toString();
it.each([
  ['Moodle’s export', exported('Ana,Paz').replace(/-$/, '85.00'), 3],
  ['a new column in Moodle’s export', exported('Ana,Paz').replace('Week 1', 'Quiz'), 4],
  ['a worksheet without one', worksheet(['Ana Paz']).replace(',30,', ',,'), 2],
  ['Canvas without one', canvas.replace('10.00', ''), 4],
  ['Canvas with zero', canvas.replace('10.00', '0.00'), 4],
  ['Canvas with an unclear one', canvas.replace('10.00', '"1,000"'), 4],
  ['Canvas without its line', canvas.replace(/.*Points.*\n/, ''), 4],
  ['a new column there', canvas.replace(/.*Points.*\n/, '').replace('Week 1', 'Quiz'), 6],
])('the teacher must give the maximum for %s', async (_, sheet, index) => {
  const book = await bookOf({ a: work('Ana Paz', 2) });
  const gradeIn = (lines: string[]) => lines.at(-1)!.replace('Paz, Ana', '').split(',')[index];
  const asked = filled(book, sheet);
  expect(asked.found).toEqual(['no-maximum']);
  expect(gradeIn(asked.lines) ?? '').toMatch(/^(85\.00)?$/);
  expect(gradeIn(filled(book, sheet, 100).lines)).toBe('66.67');
});

describe('Moodle’s groups', () => {
  const teams = () => folders({ 'Team A_3': work('Ana', 3), 'Team B_4': work('Cy', 1) });

  it('give their grade to each member, whatever the participant numbers', async () => {
    const { lines, found } = filled(
      await teams(),
      worksheet(ROSTER, ['Team A', 'Team A', 'Team B', 'Team_C']),
    );
    expect(column(lines, 2)).toBe('30,30,10,');
    expect(found).toEqual(['no-submission Di Ray', 'by-group']);
  });

  it.each([
    ['without groups', worksheet(ROSTER)],
    ['with other groups', worksheet(ROSTER, ['X', 'X', 'Y', 'Y'])],
    ['without names', worksheet(ROSTER).replace('Full name', 'Status')],
  ])('get no grade in a worksheet %s', async (_, sheet) => {
    const { lines, found } = filled(await teams(), sheet);
    expect(column(lines, 2)).toBe(',,,');
    expect(found).toEqual(expect.arrayContaining(['other-student Team A', 'other-student Team B']));
  });

  it('are found under the names that Moodle gives their folders', async () => {
    const book = await folders({
      'Default group': work('Ana', 1),
      'RD 1_9': work('Bo', 2),
      'Old-Cy Fox_3': work('Cy', 3),
    });
    const { lines } = filled(book, worksheet(ROSTER, ['Default group', 'R/D_1', 'Old', 'Old']));
    expect(column(lines, 2)).toBe('10,20,30,');
  });

  it('get no grade if two could be meant', async () => {
    const book = await folders({ 'Team 12_7': work('Ana', 3) });
    const { lines, found } = filled(book, worksheet(ROSTER.slice(0, 2), ['Team 1/2', 'Team 12']));
    expect([column(lines, 2), found[0]]).toEqual([',', 'ambiguous Team 12']);
  });
});

describe('a name', () => {
  it('that differs from the worksheet’s needs the teacher’s word', async () => {
    const book = await folders({ 'Ana Paz_1': work('Ana', 3) });
    expect(filled(book, worksheet(['Ana Ruiz'])).found[0]).toBe('other-student Ana Paz');
    book.put({ kind: 'name', of: '', id: pagesOf(book)[0]!.rows[0]!.person, name: 'Ana Ruiz' });
    expect(column(filled(book, worksheet(['Ana Ruiz'])).lines, 2)).toBe('30');
  });

  it('matches in both orders', async () => {
    const book = await folders({
      王小明_11: work('小明 王', 3),
      'Paz Ana_12': work('Ana Paz', 2),
      'da Silva João Pedro_13': work('João Pedro da Silva', 1),
      'Ann Alee_14': work('Ann Alee', 1),
    });
    const { lines } = filled(
      book,
      exported('小明,王', 'Ana,Paz', 'João Pedro,da Silva', 'Anna,Lee'),
      3,
    );
    expect(column(lines, 3)).toBe('3,2,1,-');
    expect(rowsOf(book).flatMap((row) => row.slice(2))).toEqual([]);
  });

  it('that fits two students in different orders needs a comma', async () => {
    const sheet = exported('Li,Wei', 'Wei,Li');
    expect(filled(await bookOf({ a: work('Li Wei', 3) }), sheet, 3).found).toContain(
      'ambiguous Li Wei',
    );
    expect(column(filled(await bookOf({ a: work('Li, Wei', 3) }), sheet, 3).lines, 3)).toBe('-,3');
  });

  it('is read from a zip file that doesn’t declare UTF-8', async () => {
    const zip = moodleZip(ROSTER, 1, { 'Ana Núñez': work('Ana', 3) });
    zip[zip.indexOf('PK\x01\x02') + 9]! &= ~8;
    expect(tableOf(await bookOf({ 'a.zip': zip }))).toEqual(['Ana Núñez|3|']);
  });
});

describe('an anonymous download', () => {
  it('from Moodle is matched by number, and joins the other weeks by its typed name', async () => {
    const book = await folders({ Participant_1: work('Bo Li', 3), Participant_2: work('Cy', 1) });
    await bookOf({ b: work('Bo Li', 2, WEEK2) }, book);
    for (const sheet of [worksheet(ROSTER), worksheet(ROSTER).replace('Full name', 'Status')])
      expect(column(filled(book, sheet).lines, 2)).toBe('30,10,,');
    expect(tableOf(book)).toEqual(['Bo Li|3|2', 'Cy|1|']);
  });

  it('from Canvas has a row for each uploader, and fills in only a name that one of them typed', async () => {
    const ana = work('Ana Núñez', 3);
    const zip = zipOf({
      'anon_Ab1cd_11_a.json': ana,
      'anon_Zz9xy_12_a.json': ana,
      'LATE_anon_q7RsT_13_a.json': work('Bo Li', 3),
      'anon_k2LmN_14_a.json': '',
    });
    const book = await bookOf({ 'a.zip': zip });
    expect(rowsOf(book).map((row) => row.join(' '))).toEqual([
      expect.stringMatching(/^Ana Núñez 3 Same file/),
      expect.stringMatching(/^Ana Núñez 3 Same file/),
      expect.stringMatching(/^anon_k2LmN .* was refused/),
      expect.stringMatching(/^Bo Li 3 The upload is anonymous.* late/),
    ]);
    const { lines, found } = filled(book, canvasSheet(ROSTER, ['Week 1']));
    expect(column(lines, -2)).toBe('10.00,,10,,');
    expect(found).toEqual(
      expect.arrayContaining(['ambiguous Núñez, Ana', 'anonymous-name Li, Bo']),
    );
  });
});

it('a Canvas upload under a group’s name is pointed out', async () => {
  const book = await bookOf({
    'teama_500_9_a.json': work('Ana', 3),
    'libo_501_9_a.json': work('x', 3),
  });
  const { found } = filled(book, canvasSheet(ROSTER.slice(0, 2), ['Week 1']));
  expect(found).toEqual(['other-upload-name Núñez, Ana']);
});

describe('Moodle in another language', () => {
  const commented = async (comment: string) => {
    const book = await folders({ 'Ana Paz_1': work('Ana Paz', 2) });
    const { id } = pagesOf(book)[0]!.rows[0]!;
    book.put({ kind: 'correction', of: WEEK1.id, id, points: [], comment });
    return book;
  };

  it.each([
    [
      'Identifier,Full name,Group,Grade,Maximum grade,Last modified (grade),Feedback comments',
      'Participant 1',
    ],
    [
      'Identificador,Nombre completo,Grupo,Calificación,Calificación máxima,Última modificación (calificación),Comentarios de retroalimentación',
      'Participante1',
    ],
    [
      'Identificador,Nome completo,Grupo,Nota,Nota máxima,Última modificação (nota),Comentários de feedback',
      'Participante1',
    ],
    [
      'Identificador,Nome completo,Grupo,Avaliação,Nota máxima,Última atualização (avaliação),Comentários de feedback',
      'Participante1',
    ],
    ['标识符,全名,小组,成绩,最高分,上次修改（评分）,反馈意见', '参与人1'],
    ['识别码,全名,群组,成绩,最高成绩,最后修改（教师）,评语反馈', '参与者1'],
    [
      'ID,Vollständiger Name,Gruppe,Bewertung,Bestwertung,Zuletzt geändert (Bewertung),Feedback als Kommentar',
      'Teilnehmer/in1',
    ],
    [
      'Identifiant,Nom complet,Groupe,Note,Note maximale,Dernière modification (note),Feedback par commentaires',
      'Participant1',
    ],
  ])('has the worksheet %s', async (headings, participant) => {
    const { lines } = filled(
      await commented('Good'),
      `${headings}\n${participant},Paz Ana,A,,30,-,`,
    );
    expect(lines).toEqual([headings, `${participant},Paz Ana,A,20,30,-,Good`]);
  });

  it.each([
    'First name,Last name,Email address,Assignment: Week 1 (Real),Assignment: Week 1 (Feedback)',
    'Nombre,Apellido(s),Dirección Email,Tarea:Week 1 (Real),Tarea:Week 1 (Retroalimentación)',
    'Nombre,Apellido(s),Número de ID,Paquete SCORM:Week 1 (Real),Paquete SCORM:Week 1 (Retroalimentación)',
    'Nome,Sobrenome,Endereço de email,Tarefa: Week 1 (Real),Tarefa: Week 1 (Feedback)',
    '名,姓,电子邮件地址,作业：Week 1 (分数),作业：Week 1 (反馈)',
    '名,姓氏,学号,作业：Week 1 (分数),作业：Week 1 (反馈)',
  ])('has the export %s', async (headings) => {
    const { lines } = filled(await commented('Good'), `${headings}\nAna,Paz,1,-,`, 3);
    expect(lines).toEqual([headings, 'Ana,Paz,1,2,Good']);
  });

  it.each([
    ['Good work; -1 for being late', '<p>Good work; &#45;1 for being late</p>'],
    ['Good.\n-1 for the name', '<p>Good.<br>-1 for the name</p>'],
    ['a;=-1;\t@b <-', '<p>a;&#61;&#45;1;\t&#64;b &lt;&#45;</p>'],
  ])('gets the comment %j unchanged, and never as a formula', async (comment, cell) => {
    const sheet = `${HEADINGS},Feedback comments\nParticipant 1,Ana Paz,,3,-,`;
    expect(column(filled(await commented(comment), sheet).lines, -1)).toBe(cell);
    expect(inertText(cell)).toBe(cell);
  });

  it('gets a comment as text, and a sheet without a place for it says so', async () => {
    const book = await commented('=Use <name>');
    const { lines, found } = filled(
      book,
      `${HEADINGS},Feedback comments\nParticipant 1,Ana Paz,,3,-,Old`,
    );
    expect([column(lines, -1), found]).toEqual([
      '<p>=Use &lt;name&gt;</p>',
      ['replaced-comment Ana Paz'],
    ]);
    expect(filled(book, canvasSheet(['Ana Paz'], ['Week 1'])).found).toContain('no-comment-column');
  });
});

describe('a sheet that isn’t Unicode', () => {
  const saved = (name: Buffer) => {
    const [before, after] = canvasSheet(['X'], ['Week 1']).toString().slice(1).split('X');
    return Buffer.concat([Buffer.from(before!), name, Buffer.from(after!)]);
  };

  it.each([
    ['学生四', 'GBK', Buffer.from('d1a7c9facbc4', 'hex')],
    ['李娜', 'GBK', Buffer.from('c0eec4c8', 'hex')],
    ['Núñez, Ana', 'Windows-1252', Buffer.from('Núñez, Ana', 'latin1')],
    ['Conceição, Gonçalo', 'Windows-1252', Buffer.from('Conceição, Gonçalo', 'latin1')],
  ])('keeps %s, and says that it was read as %s', async (name, encoding, bytes) => {
    const book = await bookOf({ a: work(name, 3) });
    const sheet = gradebook.readLmsSheet(saved(bytes));
    const { text, count, findings } = gradebook.fillSheet(
      sheet,
      pagesOf(book),
      new Map([[WEEK1.id, 4]]),
    );
    expect([text.includes(name), count]).toEqual([true, 1]);
    expect(gradebook.findingText(findings[0]!)).toContain(`read as ${encoding}. If “${name}”`);
  });
});

it('an assignment that gets no column is named', async () => {
  const book = await bookOf({ a: work('Bo Li', 3), b: work('Bo Li', 3, WEEK2) });
  expect(filled(book, canvasSheet(['Bo Li'], ['Week 1', 'Week 1'])).found).toContain('unplaced');
  expect(filled(book, moodleWorksheet(['Bo Li'], 1)).found).toEqual(['unplaced', 'unplaced']);
});
