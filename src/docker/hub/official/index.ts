/** Release tables of official images, by family name. */
import { wordTable } from '../../../lib/base/index.ts';
import { BASES } from './bases.ts';
import { BUILDERS } from './builders.ts';
import { DATABASES } from './databases.ts';
import { JAVA } from './java.ts';
import { JAVA_SERVERS } from './java-servers.ts';
import { LANGUAGES } from './languages.ts';
import { MONITORING } from './monitoring.ts';
import { NODE } from './node.ts';
import { REDHAT } from './redhat.ts';
import { RUNTIMES } from './runtimes.ts';
import { SERVERS } from './servers.ts';
import { SITES } from './sites.ts';
import { TOOLS } from './tools.ts';
import { officialImages, type OfficialImage } from './table.ts';

export type { OfficialImage };

const TABLES: Readonly<Record<string, string>> = wordTable({
  ...BASES,
  ...BUILDERS,
  ...DATABASES,
  ...JAVA,
  ...JAVA_SERVERS,
  ...LANGUAGES,
  ...MONITORING,
  ...NODE,
  ...REDHAT,
  ...RUNTIMES,
  ...SERVERS,
  ...SITES,
  ...TOOLS,
});

export function officialImagesOf(family: string, pinned?: RegExp): readonly OfficialImage[] {
  const table = Object.hasOwn(TABLES, family) ? TABLES[family] : undefined;
  return table === undefined ? [] : officialImages(table, pinned);
}
