/**
 * The catalog of the labs in `src/labs/content`, which the page loads before any lab's text. It is generated
 * from each lab's settings, so adding a lab takes only a new folder.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { require as requireSource } from 'tsx/cjs/api';
import type { LabEntry } from '../../labs/catalogue.ts';
import type * as LabReader from '../../labs/format/read-lab.ts';

// Load the lab parser at run time: it has imports without file extensions, which Vite warns about in code
// that its configuration imports.
const { readLab } = requireSource(
  '../../labs/format/read-lab.ts',
  import.meta.url,
) as typeof LabReader;

/** A lab without steps is left out. Errors in a lab don't stop the build; labs/lab.test.ts reports them. */
export function labCatalogue(root: string): LabEntry[] {
  const folder = join(root, 'src/labs/content');
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort()
    .flatMap((id) => {
      const { lab } = readLab(id, readFileSync(join(folder, id, 'lab.md'), 'utf8'));
      if (!lab) return [];
      const { title, minutes, nodes, seed, engine, path, renumbered } = lab;
      return {
        ...{ id, title, minutes, nodes, seed },
        ...(engine === undefined ? {} : { engine }),
        ...(path === undefined ? {} : { path }),
        ...(renumbered === undefined ? {} : { renumbered }),
      };
    });
}
