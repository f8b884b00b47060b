/**
 * `grading-inputs.ts FOLDER COUNT MINUTES`: writes submissions for FOLDER/assignment.json to FOLDER/inbox. It uses
 * the simulator of the checkout in the working directory, which may be an earlier release.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Assignment } from '../../src/labs/class/index.ts';
import type * as Student from '../../src/testing/class/scripted-student.ts';

/** The time between keystrokes, for each scripted student. */
const KEY_US = [120_000, 170_000, 230_000];

const [folder = '', count, minutes] = process.argv.slice(2);
const { doAssignment, handIn } = (await import(
  pathToFileURL('src/testing/class/scripted-student.ts').href
)) as typeof Student;
const assignment = JSON.parse(readFileSync(join(folder, 'assignment.json'), 'utf8')) as Assignment;
const works = [];
for (const keyUs of KEY_US.slice(0, Number(count)))
  works.push(await doAssignment(assignment, '', { minutes: Number(minutes), keyUs }));
mkdirSync(join(folder, 'inbox'), { recursive: true });
for (let i = 0; i < Number(count); i++)
  writeFileSync(
    join(folder, 'inbox', `${i}.json`),
    handIn(assignment, `student-${i}`, works[i % works.length]!),
  );
