/** The constants that builds inject with Vite's `define` option. */
import { join } from 'node:path';
import about from '../../package.json' with { type: 'json' };
import { nameOfFiles } from '../simulator-builds/name.ts';
import { addressesIn, bugFormOf } from './addresses.ts';
import { labConstants } from './lab-catalog.ts';

const ROOT = join(import.meta.dirname, '../..');

/** The constants that the development server and the unit tests have too. */
export const sourceConstants = () => ({
  DRYDOCK_VERSION: JSON.stringify(about.version),
  DRYDOCK_BUG_FORM: JSON.stringify(bugFormOf(addressesIn(process.env)) ?? ''),
  ...labConstants(ROOT),
});

/** The simulator build's name, which saved runs record. A development build has no name. */
export const nameConstant = () => ({ DRYDOCK_SIMULATOR_BUILD: JSON.stringify(nameOfFiles(ROOT)) });

export const buildConstants = () => ({ ...sourceConstants(), ...nameConstant() });
