/** Writes the submissions for class.ts. It is a separate program, because Playwright can't load the simulator. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readAssignment } from '../../src/labs/class/index.ts';
import { doAssignment, handIn } from '../../src/testing/class/scripted-student.ts';

/** The typo that each student makes, as the correct text and its misspelling. */
const SLIPS: readonly (readonly [string, string] | undefined)[] = [
  undefined,
  undefined,
  ['80:80 nginx:1.29', '80:80 ngnix:1.29'],
  undefined,
  ['80:80 nginx:1.29', '80:80 ngnix:1.29'],
  undefined,
  ['-v pages:', '-V pages:'],
  undefined,
] as const;

const folder = process.argv[2]!;
const assignment = readAssignment(readFileSync(join(folder, 'assignment.json'), 'utf8'));
const works: Record<string, unknown> = {};
for (const [i, slip] of SLIPS.entries()) {
  const name = `student-0${i + 1}`;
  const mistype = (line: string) => (slip ? line.replace(...slip) : line);
  const parts = await doAssignment(assignment, name, {
    minutes: 10 + 3 * (i % 4),
    keyUs: 150_000 + 20_000 * i,
    mistype,
  });
  works[name] = parts[0];
  writeFileSync(join(folder, `${name}.json`), handIn(assignment, name, parts));
}
writeFileSync(join(folder, 'works.json'), JSON.stringify(works));
