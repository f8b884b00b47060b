/** The notices for a build that uses other versions of the library or of modules than it would for real. */
import type { Sys } from '../../../linux/kernel/index.ts';
import ADDED from '../../names/go-added.json' with { type: 'json' };
import { lackedBy } from '../../names/name-list.ts';
import { reportNewer, reportReplaced } from '../../names/other-versions.ts';
import type { PackageText } from '../program.ts';
import { importsOf, type Module } from './project.ts';
import { VERSIONS } from './requirements.ts';

export function* reportOtherVersions(
  packages: readonly PackageText[],
  module: Module | undefined,
  release: string,
): Sys<void> {
  const lacked = lackedBy(ADDED, release);
  const newer = packages
    .flatMap(({ files }) => files)
    .flatMap(({ text }) =>
      importsOf(text).flatMap(({ path }) => {
        if (lacked['packages']?.includes(path)) return [path];
        const names = (lacked[path] ?? []).map((name) => `${path.replace(/.*\//, '')}.${name}`);
        return names.filter(
          (name) => text.includes(name) && new RegExp(`\\b${name}\\b`).test(text),
        );
      }),
    );
  if (newer.length > 0) yield* reportNewer(`Go ${release}`, [...new Set(newer)].join(', '));
  yield* reportReplaced(
    (module?.requires ?? []).map(([name, version]) => [
      name,
      version,
      VERSIONS.get(name) ?? version,
    ]),
  );
}
