/** The README's counts of built-in labs. */
import { readFileSync } from 'node:fs';
import { ownLab, ownLabIds } from '../../src/testing/own-labs.ts';
import { pathOf, type Files } from './generator.ts';

const PATHS: Readonly<Record<string, readonly string[]>> = {
  labs: ['containers', 'swarm', 'inside'],
  challenges: ['challenges'],
  incidents: ['incidents'],
  'practice tasks': ['practice'],
};

export function countsFiles(): Files {
  const paths = ownLabIds().map((id) => ownLab(id).path ?? '');
  let readme = readFileSync(pathOf('README.md'), 'utf8').replaceAll('\r\n', '\n');
  for (const [noun, own] of Object.entries(PATHS)) {
    const { length } = paths.filter((path) => own.includes(path));
    readme = readme.replace(new RegExp(`\\d+ ${noun}`), `${length} ${noun}`);
  }
  return { 'README.md': readme };
}
