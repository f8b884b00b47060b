/** The notes after a SCORM export: the site's snapshots that the package has, and what it may lack. */
import { formatList, t } from '../../../i18n/index.ts';
import type { Needs, Unsolved } from './measure-needs.ts';

function unsolvedNote({ title, hasSolutions, missing }: Unsolved): string {
  const names = formatList(missing);
  if (missing.length > 0)
    return t`“${title}” uses ${names}, which this site and the package lack. Publish the site with --image or --repo, and export again.`;
  return hasSolutions
    ? t`“${title}” has no solution that passes, so the package has every runtime and server, but may lack npm packages.`
    : t`This copy of “${title}” has no solutions to play, so the package has every runtime and server, but may lack npm packages that only a solution installs.`;
}

export function packageNotes({ snapshots, unsolved }: Pick<Needs, 'snapshots' | 'unsolved'>) {
  const names = formatList([...new Set([...snapshots].map(({ name }) => name))]);
  return [...(snapshots.size > 0 ? [t`It includes ${names}.`] : []), ...unsolved.map(unsolvedNote)];
}
