/** The size tables of Debian and Alpine. Ubuntu and other Debian releases use the closest Debian table. */
import { oncePer } from '../../lib/base/index.ts';
import { ALPINE_BASE, ALPINE_ROWS } from './alpine.ts';
import BOOKWORM from './bookworm.json' with { type: 'json' };
import { sizeTable, type SizeTable } from './table.ts';
import TRIXIE from './trixie.json' with { type: 'json' };

export interface Distribution {
  readonly manager: 'apt' | 'apk';
  readonly table: SizeTable;
  /** The packages of the base image. */
  readonly base: readonly string[];
  /** What the base packages recommend, which therefore stays once it is installed. */
  readonly recommended?: readonly string[];
}

const debian = oncePer(({ rows, base, recommended, ...sizes }: typeof BOOKWORM) => ({
  ...sizes,
  manager: 'apt' as const,
  table: sizeTable(rows),
  base: base.split(' '),
  recommended: recommended.split(' '),
}));

export const debianOf = (osRelease: string) =>
  debian(/trixie|forky|VERSION_ID="2[4-9]\./.test(osRelease) ? TRIXIE : BOOKWORM);

export const ALPINE: Distribution = {
  manager: 'apk',
  table: new Map([
    // Other packages count as much as Debian's of the same name, whose dependencies would overstate Alpine's.
    ...sizeTable(BOOKWORM.rows.map((row) => row.split(' ', 3).join(' '))),
    ...sizeTable(ALPINE_ROWS),
  ]),
  base: ALPINE_BASE,
};
