/**
 * Generates the files that the source imports, except for those that require network access to build. It is
 * fast if they are already up to date.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeChapters } from './chapters.ts';
import { writeDemos } from './demos.ts';
import { writeGuestTexts } from './guest-texts.ts';
import { writeLabTables } from './lab-tables.ts';

const PUBLIC = join(import.meta.dirname, '../../public');

export function generateSources(): void {
  writeGuestTexts();
  writeChapters();
  writeLabTables();
  writeDemos();
  // An updated checkout may still have expanded simulator builds, which Vite would copy into every site.
  rmSync(join(PUBLIC, 'machines'), { recursive: true, force: true });
}
