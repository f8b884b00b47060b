/** The notices for code that Drydock runs in another version than the one that was asked for. */
import { VERSION_NOTICE } from '../../api/index.ts';
import { english } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';

export type Replaced = readonly [name: string, wanted: string, actual: string];

const MAX_NAMED = 8;

export function* reportReplaced(packages: readonly Replaced[]): Sys<void> {
  const all = packages
    .filter(([, wanted, actual]) => wanted !== actual)
    .map(([name, wanted, actual]) => `${name} ${wanted} → ${actual}`);
  const names = [...new Set(all)];
  if (names.length === 0) return;
  const list = [...names.slice(0, MAX_NAMED), ...(names.length > MAX_NAMED ? ['…'] : [])].join(
    ', ',
  );
  yield* sys.notice(
    VERSION_NOTICE,
    english`Drydock runs other versions than you asked for, so errors that depend on a version can differ: ${list}`,
  );
}

/** For system packages, of which Drydock has one version. `words` are an installer's operands. */
export function* reportPinned(words: readonly string[]): Sys<void> {
  const list = words.filter((word) => /^[\w.+-]+[=<>~]/.test(word)).join(', ');
  if (list !== '')
    yield* sys.notice(
      VERSION_NOTICE,
      english`Drydock installs its own version instead of ${list}.`,
    );
}

/** For a library that Drydock can't hide from an older image. */
export const reportNewer = (image: string, library: string): Sys<boolean> =>
  sys.notice(
    VERSION_NOTICE,
    english`Drydock runs a newer library than ${image} has, so code that fails in the real image can work here: ${library}`,
  );
