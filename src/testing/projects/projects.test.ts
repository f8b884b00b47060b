import { expect, test } from 'vitest';
import { sample } from '../sample';
import { ALL_PROJECTS, mistakes, newMachine } from './play';

test.each(sample(ALL_PROJECTS, 8))('projects build and respond: %s', (_file, projects) => {
  const cluster = newMachine();
  expect(projects.flatMap((project) => mistakes(cluster, project))).toEqual([]);
});

test('there are as many projects as people are likely to try', () => {
  expect(ALL_PROJECTS.flatMap(([, projects]) => projects).length).toBeGreaterThanOrEqual(60);
});
