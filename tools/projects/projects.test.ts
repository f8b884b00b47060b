import { expect, test } from 'vitest';
import { ALL_PROJECTS, mistakes, newMachine } from './play.ts';

/** The gate has the cheapest file. */
const IN_GATE = 'php.txt';

for (const [file, projects] of ALL_PROJECTS)
  test(`projects build and respond: ${file}`, { tags: file === IN_GATE ? [] : ['slow'] }, () => {
    const cluster = newMachine();
    expect(projects.flatMap((project) => mistakes(cluster, project))).toEqual([]);
  });

test('there are as many projects as people are likely to try', () => {
  expect(ALL_PROJECTS.flatMap(([, projects]) => projects).length).toBeGreaterThanOrEqual(60);
});
