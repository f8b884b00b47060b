/**
 * The catalog of the labs in `src/labs/content`. It is generated from the labs themselves, so adding a lab takes
 * only a new folder.
 */
import { join } from 'node:path';
import { builtInFolders, labFilesIn } from '../../src/bin/labs/content.ts';
import type { LabEntry } from '../../src/labs/built-in/catalog.ts';
import { cardOf } from '../../src/labs/built-in/lab-card.ts';
import { readLab } from '../../src/labs/format/read-lab.ts';
import { RELEASED_STEPS } from '../../src/labs/progress/released-steps.ts';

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
