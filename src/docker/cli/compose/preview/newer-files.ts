/**
 * Build context files that changed since the image was built. Compose does not check for these: `up` reuses
 * the existing image, which often surprises new users. The check uses the time a file arrived or changed on
 * this host, because the file's modification time may come from an archive made on another host.
 */
import { ignoreRules, isPatternFailure, readIgnoreFile } from '../../../../api/index.ts';
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';

/** Only this many entries of a large directory are scanned. */
const ENTRIES_MAX = 3000;

export function* newerFiles(
  context: string,
  sinceUs: number,
  isLeftOut: (path: string) => boolean,
): Sys<string[]> {
  const ignored = yield* sys.attempt(sys.readFile(joinPath(context, '.dockerignore')));
  const patterns = ignored instanceof SysError ? [] : readIgnoreFile(decodeUtf8(ignored));
  const rules = ignoreRules(patterns);
  const isIgnored = (path: string) => !isPatternFailure(rules) && rules.matches(path) === true;
  const newer: string[] = [];
  const pending = [''];
  let seen = 0;
  for (let folder = pending.pop(); folder !== undefined; folder = pending.pop()) {
    const entries = yield* sys.attempt(sys.readdir(joinPath(context, folder)));
    if (entries instanceof SysError) continue;
    for (const { name, type } of entries) {
      if (++seen > ENTRIES_MAX) return newer.sort();
      const path = folder === '' ? name : `${folder}/${name}`;
      if (name === '.git' || isIgnored(path)) continue;
      if (type === 'dir') pending.push(path);
      else if (type === 'file' && !isLeftOut(joinPath(context, path))) {
        const stat = yield* sys.attempt(sys.lstat(joinPath(context, path)));
        if (!(stat instanceof SysError) && stat.ctimeUs > sinceUs) newer.push(path);
      }
    }
  }
  return newer.sort();
}
