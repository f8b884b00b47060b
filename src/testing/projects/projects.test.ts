import { expect, test } from 'vitest';
import { ALL_PROJECTS, mistakes, newMachine } from './play';

test.each(ALL_PROJECTS)('projects build and respond: %s', (_file, projects) => {
  const cluster = newMachine();
  expect(projects.flatMap((project) => mistakes(cluster, project))).toEqual([]);
});

test('there are as many projects as people are likely to try', () => {
  expect(ALL_PROJECTS.flatMap(([, projects]) => projects).length).toBeGreaterThanOrEqual(60);
});
