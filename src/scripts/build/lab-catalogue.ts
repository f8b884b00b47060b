/**
 * The labs of `src/labs/content` as a list: what their settings say. The page has it before it has their texts, so a
 * new lab needs nothing but its folder. A build's configuration loads no module of the page, so the settings are read
 * here once more, in their plain form; a test holds the list against the labs (labs/lab.test.ts).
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
