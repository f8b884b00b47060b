/**
 * Every way in which a command writes files, as a row of the table that bin/written-files.isolated.test.ts
 * runs.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeRecord } from '../backend/cluster/handover.ts';
import { Accounts } from '../backend/hub/accounts.ts';
import { Roster } from '../backend/server/roster.ts';
import { runBreak } from '../bin/break/main.ts';
import { readBook } from '../bin/class/book-on-disk.ts';
import { runGrade } from '../bin/class/grade.ts';
import { runGrades } from '../bin/class/grades.ts';
import { ClassStore } from '../bin/class/store.ts';
import { runCompare } from '../bin/compare/main.ts';
import { verifyLabs } from '../bin/labs/main.ts';
import { readTree, writeLocal } from '../bin/serve/local-files.ts';
import { writeSite } from '../bin/site.ts';
import { Swarm } from '../bin/testing.ts';
import { runTry } from '../bin/try/main.ts';
import { writeAssignment, writeSubmission } from '../labs/class/index.ts';
import { Gradebook } from '../labs/gradebook/index.ts';
import { canvasSheet } from './class/lms-files.ts';
import { assignmentOf } from './class/scripted-student.ts';
import { SMALL_LAB } from './class/small-lab.ts';
import { inlinePool } from './stack-trials.ts';

/** Returns a path in the row's folder. */
type At = (path: string) => string;

export interface Row {
  /** The command, and its options that name what it writes. */
  readonly name: string;
  /** Writes the inputs. Versions 1 and 2 must lead to different files. */
  readonly prepare?: (at: At, version: number) => unknown;
  readonly run: (at: At, version: number) => unknown;
  /** Readers that throw for a damaged file, for those whose content is random or changes in steps. */
  readonly readers?: Readonly<Record<string, (file: string) => unknown>>;
  readonly isSlow?: true;
}

export function put(file: string, content: string | Uint8Array): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

const ASSIGNMENT = assignmentOf([[['lab.md', SMALL_LAB]]]);
const NAMES = ['Ann Lee', 'Ben Roy'];
const json = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));
const lab = (version: number) => SMALL_LAB.replace('Call the', `Version ${version}. Call the`);
const stack = (version: number) =>
  `services:\n  web${version}:\n    image: nginx:1.28-alpine\n    ports: ["80:80"]\n`;

function handIn(at: At): void {
  put(at('assignment.json'), writeAssignment(ASSIGNMENT));
  for (const name of NAMES)
    put(at(`inbox/${name}.json`), writeSubmission(ASSIGNMENT, name, [null], new Date(0)));
}

const grade = (at: At, version: number, ...args: string[]) =>
  runGrade([
    at('assignment.json'),
    ...NAMES.map((name) => at(`inbox/${name}.json`)),
    '--points',
    `1,1,${version}`,
    ...args,
  ]);

async function makeBook(at: At, version: number): Promise<void> {
  handIn(at);
  put(at('sheet.csv'), canvasSheet(NAMES, [ASSIGNMENT.title, `Week ${version}`]));
  await grade(at, version, '--book', at('book.jsonl'));
}

export const ROWS: readonly Row[] = [
  {
    name: 'site --course --article',
    prepare(at, version) {
      put(at('own/course/course.md'), '# A course\n');
      put(
        at('own/course/1/week.md'),
        `---\nexam: exam.md\n---\n# One\n\n- [Notes](notes-${version}.txt)\n`,
      );
      put(at(`own/course/1/notes-${version}.txt`), 'Notes');
      put(at('own/course/1/exam.md'), lab(version));
      put(at('own/text.md'), `---\nformat: 2\ntype: article\n---\n# Text\n\nVersion ${version}.\n`);
    },
    run: (at) =>
      writeSite([at('www/site'), '--course', at('own/course'), '--article', at('own/text.md')]),
    readers: { 'www/site/.drydock-site.json': json },
  },
  { name: 'site --single', run: (at) => writeSite(['--single', at('drydock.html')]) },
  {
    name: 'labs --write',
    prepare: (at, version) => put(at('lab.md'), lab(version)),
    run: (at, version) =>
      verifyLabs([at('lab.md'), '--read', '--write', at(`labs-${version}`)], 'labs'),
  },
  {
    name: 'labs --translate',
    prepare: (at, version) => put(at('web/lab.md'), lab(version)),
    run: (at) => verifyLabs([at('web/lab.md'), '--translate', 'es'], 'labs'),
  },
  {
    name: 'break --save',
    run: async (at, version) => {
      const options = ['--promise=agreement', '-e', `PEERS=nobody${version}`, '--save', at('runs')];
      await runBreak(['docs/store', ...options], inlinePool());
      // Only a store that fails has a run to save.
      if (process.exitCode === 1) process.exitCode = 0;
    },
    isSlow: true,
  },
  {
    name: 'try --convert --html',
    prepare: (at, version) => put(at('compose.yml'), `name: shop\n${stack(version)}`),
    run: (at, version) =>
      runTry(
        [
          at('compose.yml'),
          '--nodes=1',
          '--convert',
          at(`stack-${version}.yml`),
          '--html',
          at('report.html'),
        ],
        inlinePool(),
      ),
    isSlow: true,
  },
  {
    name: 'compare --html --state',
    prepare: (at, version) =>
      put(
        at('lab.md'),
        `---\ntitle: Echo\nnodes: 1\n---\n## Echo\n\n~~~run\necho ${version}\n~~~\n`,
      ),
    run: (at) => runCompare([at('lab.md'), '--html', at('report.html'), '--state', at('state')]),
  },
  {
    name: 'grade --book --csv',
    prepare: handIn,
    run: (at, version) => grade(at, version, '--book', at('book.jsonl'), '--csv', at('out.csv')),
    readers: { 'book.jsonl': readBook },
  },
  {
    name: 'grades --csv --feedback --out',
    prepare: makeBook,
    run: (at) =>
      runGrades([
        at('book.jsonl'),
        '--csv',
        at('out.csv'),
        '--feedback',
        at('feedback'),
        '--sheet',
        at('sheet.csv'),
        '--out',
        at('filled.csv'),
      ]),
  },
  {
    name: 'class --state',
    async run(at, version) {
      const store = new ClassStore(at('class'));
      store.state.address = `http://laptop-${version}/join`;
      await store.save();
      await store.work.write('ann', 'week1', `The work, version ${version}`);
      const book = new Gradebook();
      store.state.assignment = book.addAssignment(assignmentOf([[['lab.md', SMALL_LAB]]]));
      book.changeSettings(store.state.assignment.id, { term: `Term ${version}` });
      await store.book.exchange('', book.records, {});
    },
    readers: { 'class/class.json': json, 'class/gradebook.jsonl': readBook },
  },
  {
    name: 'serve --writable',
    run(at, version) {
      const data = Buffer.from(`A container's file, version ${version}`);
      const known = readTree(at('shared'), [], () => {})!.get('/out.txt')?.stamp;
      writeLocal(at('shared'), '/out.txt', known, {
        type: 'file',
        mode: 0o644,
        mtimeUs: 0,
        target: '',
        data,
      });
    },
  },
  {
    name: 'serve, through saveRun',
    run: (at, version) =>
      Swarm.prototype.saveRun.call({ fetch: () => `{"run":${version}}` }, at('run.json')),
  },
  {
    name: 'real --state',
    prepare: (at) => mkdirSync(at('sessions/ann'), { recursive: true }),
    run(at, version) {
      new Roster(at('pupils.json')).add('class', [`Student ${version}`], { until: 2e12 });
      new Accounts(at('accounts.json'), undefined).admit({ name: `user${version}`, password: 'x' });
      writeRecord(at('sessions/ann'), JSON.stringify({ number: version }));
    },
    readers: { 'pupils.json': json, 'accounts.json': json },
  },
];
