/**
 * The catalog of the labs in `src/labs/content`, built from their settings. The page gets it before the lab
 * texts, so a new lab needs only its folder. The build configuration cannot load the page's modules, so the
 * settings are parsed again here in their plain form; a test compares the catalog with the labs
 * (labs/lab.test.ts).
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { LabEntry } from '../../labs/catalogue.ts';

export function labCatalogue(root: string): LabEntry[] {
  const folder = join(root, 'src/labs/content');
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort()
    .map((id) => entryOf(id, readFileSync(join(folder, id, 'lab.md'), 'utf8')));
}

function entryOf(id: string, text: string): LabEntry {
  const head = text.split(/^---\s*$/m)[1] ?? '';
  const value = (name: string) =>
    new RegExp(`^${name}:[ \\t]*(\\S.*?)\\s*$`, 'im').exec(head)?.[1]?.replace(/^"(.*)"$/, '$1');
  const engine = value('engine');
  const path = value('path');
  return {
    ...{ id, title: value('title') ?? id },
    ...{ minutes: Number(value('minutes')), nodes: Number(value('machines') ?? value('nodes')) },
    seed: Number(value('seed') ?? 1),
    ...(engine === undefined ? {} : { engine }),
    ...(path === undefined ? {} : { path }),
  };
}
