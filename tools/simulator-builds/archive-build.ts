/** Archiving of a simulator build in `releases/`. It changes no file that the build's name depends on. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Archives } from '../../src/host/node/archives.ts';
import { writeArchive, writeJson } from './write-archive.ts';

/** An entry of `builds.json`, which host/connections/older-connection.ts describes. */
interface Listed {
  readonly commit: string;
  readonly entry: string;
  readonly messages: number;
}

type Files = ReadonlyMap<string, Uint8Array>;

const LIST = 'builds.json';

export const buildsIn = (releases: string) =>
  JSON.parse(readFileSync(join(releases, LIST), 'utf8')) as Record<string, Listed>;

/** Adds a new build. The list is written last, so an interrupted run can be repeated. */
export function archiveBuild(
  releases: string,
  name: string,
  listed: Listed,
  files: { readonly builds: Files; readonly packing: Files },
): void {
  const earlier = buildsIn(releases);
  for (const chain of ['builds', 'packing'] as const)
    writeArchive(new Archives(releases, chain), name, Object.keys(earlier).at(-1), files[chain]);
  writeJson(join(releases, LIST), { ...earlier, [name]: listed });
}
