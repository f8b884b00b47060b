/**
 * The record of the private files and values that a user added after a drop. It is a file on the node, so it is an
 * input like any other: it stays with the run through reloads, branches and links, on every simulator build.
 */
import { parseRun, type RunPart } from '../../../host/index.ts';
import { formatList, t } from '../../../i18n/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';

/** Saved runs contain this name. The file has one line for each addition, and no values. */
const RECORD = '.drydock-added';

export const isAdditionsRecord = (path: string): boolean => path.endsWith(`/${RECORD}`);

export const additionsRecord = (names: readonly string[]) => ({
  path: RECORD,
  data: encodeUtf8(`${names.join('\n')}\n`),
});

/** The names of what was added to a run, which may be given as its text. */
export function additionsIn(run: RunPart['run'] | string): string[] {
  const parsed = typeof run !== 'string' ? run : run.includes(RECORD) ? parseRun(run) : undefined;
  const names = (parsed?.inputs ?? []).flatMap(({ action }) => {
    const input = action.kind === 'input' ? action.input : undefined;
    const isRecord = input?.kind === 'write-file' && isAdditionsRecord(input.path);
    return isRecord ? decodeUtf8(input.data).split('\n').filter(Boolean) : [];
  });
  return [...new Set(names)].sort();
}

/** A sentence for a message about a file or link with these runs, or '' if nothing was added to them. */
export function additionsText(...runs: readonly (RunPart['run'] | string)[]): string {
  const all = [...new Set(runs.flatMap(additionsIn))];
  if (all.length === 0) return '';
  const names = formatList(all);
  return t`It contains private files or values that were added after a drop: ${names}.`;
}
