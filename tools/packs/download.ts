/** Downloading of pinned packages, where one unavailable package doesn't affect the others. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installLocked } from '../install-pinned.ts';
import { specOf, type Pinned } from './lock.ts';

/** By default, npm retries an unreachable registry for over a minute. */
const FLAGS = '--fetch-retries=1 --fetch-retry-mintimeout=500 --fetch-timeout=60000';

/**
 * Installs the packages side by side, without their dependencies. They are all optional, so npm skips those that
 * it can't get. Returns the folders of the others, by `NAME@VERSION`.
 */
export function download(wanted: readonly Pinned[], folder: string): ReadonlyMap<string, string> {
  const all = [...new Map(wanted.map((each) => [specOf(each), each])).values()];
  const pathOf = (i: number) => `node_modules/p${i}`;
  const aliases = all.map((each, i) => [`p${i}`, `npm:${specOf(each)}`] as const);
  const project = { optionalDependencies: Object.fromEntries(aliases) };
  const entries = all.map(
    ({ name, version, integrity, bin }, i) =>
      [pathOf(i), { name, version, integrity, bin, optional: true }] as const,
  );
  const lock = { lockfileVersion: 3, packages: { '': project, ...Object.fromEntries(entries) } };
  const installed = () =>
    all
      .map((each, i) => [specOf(each), join(folder, pathOf(i))] as const)
      .filter(([, path]) => existsSync(join(path, 'package.json')));
  writeFileSync(join(folder, 'package.json'), JSON.stringify(project));
  const isComplete = () => installed().length === all.length;
  installLocked(folder, JSON.stringify(lock), { flags: FLAGS, isComplete });
  return new Map(installed());
}
