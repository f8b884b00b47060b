/** Drydock's own labs, read from their folders. */
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Lab } from '../labs';
import { parseLab } from '../labs/format/read-lab';
import { playsOf, type LabPlay } from '../labs/plays';

export const LABS = fileURLToPath(new URL('../labs/content', import.meta.url));

/** Dot files such as .DS_Store are skipped. */
const namesIn = (folder: string) => readdirSync(folder).filter((name) => !name.startsWith('.'));

/** Lists the paths of all files in a folder and its subfolders, relative to the folder. */
function filesIn(folder: string): string[] {
  return namesIn(folder).flatMap((name) =>
    statSync(join(folder, name)).isDirectory()
      ? filesIn(join(folder, name)).map((path) => `${name}/${path}`)
      : name,
  );
}

export const ownLabIds = (): string[] => namesIn(LABS).sort();

export const ownLab = (id: string): Lab => ownVariation(id, 1);

export const ownPlays = (id: string): LabPlay[] => playsOf((number) => ownVariation(id, number));

export function ownVariation(id: string, number: number): Lab {
  const names = filesIn(join(LABS, id));
  const files = new Map(names.map((name) => [name, readFileSync(join(LABS, id, name), 'utf8')]));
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
