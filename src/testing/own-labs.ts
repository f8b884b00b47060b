/** Drydock's own labs, read from their folders. */
import { builtInFolders, labFilesIn } from '../bin/labs/content.ts';
import type { Lab } from '../labs/index.ts';
import { parseLab } from '../labs/format/read-lab.ts';
import { isPractice } from '../labs/lab/lab.ts';
import { playsOf, type LabPlay } from '../labs/authoring/plays.ts';

const FOLDERS = builtInFolders();

/** In teaching order. */
export const ownLabIds = (): string[] => [...FOLDERS.keys()];

/** Without the practice tasks, which have tests of their own and run only in the simulator. */
export const pathLabIds = (): string[] => ownLabIds().filter((id) => !isPractice(ownLab(id)));

export function ownLabFolder(id: string): string {
  const folder = FOLDERS.get(id);
  if (folder === undefined) throw new Error(`there is no built-in lab "${id}"`);
  return folder;
}

export const ownLab = (id: string): Lab => ownVariation(id, 1);

export const ownPlays = (id: string): LabPlay[] => playsOf((number) => ownVariation(id, number));

export function ownVariation(id: string, number: number): Lab {
  const files = labFilesIn(ownLabFolder(id));
  return parseLab(id, files.get('lab.md') ?? '', files, number);
}

/**
 * A lab for a large cluster must also work with this many nodes, which the page offers to devices with little
 * memory.
 */
export const MAX_NODES_PLAYED = 100;

/** The URL at which browser tests play a lab. */
export const labAddress = ({ id, nodes }: Lab): string =>
  `./?lab=${id}${nodes > MAX_NODES_PLAYED ? `&nodes=${MAX_NODES_PLAYED}` : ''}`;
