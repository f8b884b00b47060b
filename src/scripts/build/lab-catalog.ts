/**
 * The catalog of the labs in `src/labs/content`. It is generated from the labs themselves, so adding a lab takes
 * only a new folder.
 */
import { join } from 'node:path';
import { require as requireSource } from 'tsx/cjs/api';
import type * as Content from '../../bin/labs/content.ts';
import type { LabEntry } from '../../labs/built-in/catalog.ts';
import type * as LabReader from '../../labs/format/read-lab.ts';
import type * as LabCards from '../../labs/built-in/lab-card.ts';
import type * as Released from '../../labs/progress/released-steps.ts';

// Load these modules at run time. With static imports they would become part of Vite's
// configuration, and Vite would warn that their own imports have no file extensions.
const load = (file: string): unknown => requireSource(`../../labs/${file}`, import.meta.url);
const { readLab } = load('format/read-lab.ts') as typeof LabReader;
const { cardOf } = load('built-in/lab-card.ts') as typeof LabCards;
const { RELEASED_STEPS } = load('progress/released-steps.ts') as typeof Released;
const { builtInFolders, labFilesIn } = load('../bin/labs/content.ts') as typeof Content;

/**
 * Returns the constants for Vite's `define` option: each lab's settings, which the page needs at startup, and
 * each lab's summary card, which loads with the lab catalog. A lab without steps is left out. Errors in a lab
 * don't stop the build; labs/built-in/lab.test.ts reports them.
 */
export function labConstants(root: string) {
  const labs = [...builtInFolders(join(root, 'src/labs/content'))].flatMap(([id, folder]) => {
    const files = labFilesIn(folder);
    return readLab(id, files.get('lab.md') ?? '', files).lab ?? [];
  });
  const entries = labs.map(
    ({
      id,
      nodes,
      managers,
      seed,
      engine,
      containerStartUs,
      path,
      variation,
      renumbered,
    }): LabEntry => ({
      id,
      nodes,
      seed,
      ...(managers && { managers }),
      ...(engine && { engine }),
      ...(containerStartUs && { containerStartUs }),
      ...(path && { path }),
      ...(variation && { variations: variation.count }),
      ...(renumbered && { renumbered, stepCount: RELEASED_STEPS.get(id)!.length }),
    }),
  );
  return {
    DRYDOCK_LABS: JSON.stringify(entries),
    DRYDOCK_LAB_CARDS: JSON.stringify(labs.map(cardOf)),
  };
}
