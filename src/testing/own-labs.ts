/** Drydock's own labs, read from their folders. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Lab } from '../labs';
import { readLab } from '../labs/format/read-lab';

export const LABS = fileURLToPath(new URL('../labs/content', import.meta.url));

/** Dot files such as .DS_Store are skipped. */
const namesIn = (folder: string) => readdirSync(folder).filter((name) => !name.startsWith('.'));

export const ownLabIds = (): string[] => namesIn(LABS).sort();

export function ownLab(id: string): Lab {
  const names = namesIn(join(LABS, id));
  const files = new Map(names.map((name) => [name, readFileSync(join(LABS, id, name), 'utf8')]));
  const { lab, problems } = readLab(id, files.get('lab.md') ?? '', files);
  if (!lab) throw new Error(`${id}: ${problems.map(({ text }) => text).join(', ')}`);
  return lab;
}
