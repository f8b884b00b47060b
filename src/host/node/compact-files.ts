/**
 * The files of a site that the npm package stores in a compact form: the packs, and the simulator builds and labs
 * of earlier releases. Each function throws an error that names the archive if one is damaged.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CompactPacks } from './compact-packs.ts';
import { releasedFile, releasedPaths } from './releases.ts';

const packs = new CompactPacks(join(fileURLToPath(import.meta.url), '../../../../programs/packs'));

const packAt = (path: string) => /^packs\/([^/]+)\.pack$/.exec(path)?.[1];

/** Their paths in a site, in the order that is fastest to read. */
export const compactPaths = (): string[] => [
  ...packs.names().map((name) => `packs/${name}.pack`),
  ...releasedPaths(),
];

/** Undefined if no archive has this path. */
export async function compactFile(path: string): Promise<Uint8Array | undefined> {
  const pack = packAt(path);
  return pack === undefined ? releasedFile(path) : packs.read(pack);
}

/** A pack from the folder of the page, where a checkout has it, or else from its archive. */
export function readPackSync(page: string, name: string): Uint8Array | undefined {
  const file = join(page, 'packs', `${name}.pack`);
  return existsSync(file) ? new Uint8Array(readFileSync(file)) : packs.readSync(name);
}
