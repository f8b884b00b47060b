/** The interface's catalogs, by language. `tools/build/catalogs.ts` fills this table from the PO files. */
import type { Catalog } from '../../../i18n/catalog.ts';

export const CATALOGS: Readonly<Record<string, () => Promise<{ catalog: Catalog }>>> = {};
