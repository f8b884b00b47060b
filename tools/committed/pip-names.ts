/** The names and programs of the bundled Python packages, which pip needs before the Python runtime loads. */
import { PACKAGES } from '../../src/guests/python/packages/catalog.ts';
import { isByName } from '../../src/guests/python/packages/index-of.ts';
import type { Files } from './generator.ts';

export function pipNamesFiles(): Files {
  const lines = [...PACKAGES]
    .filter(([, each]) => !isByName(each))
    .map(([name, { scripts = {} }]) => {
      const programs = Object.keys(scripts).map((each) => `"${each}"`);
      return `  "${name}": [${programs.join(', ')}]`;
    });
  return { 'src/guests/python/packages/own.json': `{\n${lines.join(',\n')}\n}\n` };
}
