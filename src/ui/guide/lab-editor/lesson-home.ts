/** The repository, branch and folder of a lesson that is read from GitHub. */
import type { LessonHome } from '../../../labs/import/index.ts';
import { RAW_FILES } from './fetch-file.ts';

/** `git clone -b` takes no commit, and the usual names need no flag. */
const USUAL_REF = /^(HEAD|main|master|[\da-f]{40})$/;
/** Nearly every repository has one of these in its top folder. */
const TOP_FILES = ['README.md', '.gitignore', 'LICENSE'];
const BRANCH_PARTS_MAX = 4;

/** Unlike decodeURIComponent, this accepts a stray percent sign. */
export const decodedPath = (path: string): string =>
  new URLSearchParams(`path=${path.replace(/[&+]/g, encodeURIComponent)}`).get('path')!;

/**
 * A URL doesn't say where a branch such as `fall/2027` ends. Git allows no branch `fall` beside it, so it is the
 * shortest name under which the top folder's files exist.
 */
export async function homeOnGitHub(
  folder: URL,
  read: (address: URL) => Promise<string | undefined>,
): Promise<LessonHome | undefined> {
  const path = folder.pathname.replace(/^((?:\/[^/]+){2})\/refs\/(?:heads|tags)\//, '$1/');
  const [owner, name, ...parts] = path.split('/').filter(Boolean);
  if (folder.hostname !== RAW_FILES || parts.length === 0) return undefined;
  const isTop = async (ref: string) => {
    for (const file of TOP_FILES)
      if ((await read(new URL(`/${owner}/${name}/${ref}/${file}`, folder))) !== undefined)
        return true;
    return false;
  };
  let length = 1;
  if (parts.length > 1 && !USUAL_REF.test(parts[0]!) && (await isTop('HEAD'))) {
    const most = Math.min(parts.length, BRANCH_PARTS_MAX);
    while (length <= most && !(await isTop(parts.slice(0, length).join('/')))) length++;
    if (length > most) length = 1;
  }
  const branch = decodedPath(parts.slice(0, length).join('/'));
  return {
    repository: `github.com/${owner}/${name}`,
    folder: decodedPath(parts.slice(length).join('/')),
    branch: USUAL_REF.test(branch) ? undefined : branch,
  };
}
