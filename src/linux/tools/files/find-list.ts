/** The output line of `find -ls`. */
import { shownSize } from '../../../lib/base/index.ts';
import type { FileStat, Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import { modeText } from './mode.ts';
import { groupName, readNames, userName } from './owners.ts';

export function* longLine(path: string, stat: FileStat): Sys<string> {
  const names = yield* readNames();
  const blocks = stat.type === 'symlink' ? 0 : Math.ceil(shownSize(stat) / 4096) * 4;
  const owner = `${userName(names, stat.uid).padEnd(8)} ${groupName(names, stat.gid).padEnd(8)}`;
  return `${String(stat.ino).padStart(9)} ${String(blocks).padStart(6)} ${modeText(stat)} ${String(stat.nlink).padStart(3)} ${owner} ${String(shownSize(stat)).padStart(8)} ${formatTime('%b %e  %Y', stat.mtimeUs)} ${path}\n`;
}
