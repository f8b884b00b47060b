/**
 * Reads a run out of whatever text somebody has of it: a link, a message or a file with the link in it, or the
 * run itself as `ClusterHost.saveRun` gives it.
 */
import { tryParseRun } from '../../host';
import { unpack, type SharedRun } from './run-link';
import { JSON_MAX_BYTES, RUN_TOO_LARGE } from './size-limits';
import { readTextFile } from './text-file';

const NONE =
  'There is no run in this: a saved run is a link with “#run=” in it, or a text file with such a link.';
const CUT =
  'This link is not whole: its end was cut off on the way. Ask for it again, or for the run as a file.';
const CHANGED =
  'This link holds no run that can be repeated: some of its letters were lost or changed on the way. ' +
  'Ask for it again, or for the run as a file.';
const NEWER =
  'This run was saved by a newer Drydock, in a format that this page cannot read yet. ' +
  'Open it on the page that it comes from.';

/** Some mail programs wrap the address in one of their own, with its signs as numbers. */
const LINK = /(?:#|%23)run(?:=|%3D)([\w-]*)/i;

/** The largest run as a link in UTF-16. Its text still fits in a string. */
const FILE_MAX_BYTES = 2.08 * JSON_MAX_BYTES;

export async function readRunFile(file: Blob): Promise<SharedRun | string> {
  return file.size > FILE_MAX_BYTES ? RUN_TOO_LARGE : readRun(await readTextFile(file));
}

/** Whether a text is meant as a run, even a damaged one. */
export function looksLikeRun(text: string): boolean {
  return (
    LINK.test(text) || (/^\s*\{/.test(text) && /"scenario"/.test(text) && /"epochUs"/.test(text))
  );
}

/** The run, or the sentence that says what is wrong with it. */
export function readRun(text: string): SharedRun | string {
  const link = LINK.exec(text);
  const shared = link ? unpackFrom(text, link) : { run: text.trim(), lines: [] };
  if (shared === 'cut') return CUT;
  if (shared === 'changed') return CHANGED;
  if (shared === 'too large') return RUN_TOO_LARGE;
  const run = tryParseRun(shared.run);
  if (run === 'newer') return NEWER;
  if (run === 'none') return link ? CHANGED : NONE;
  // Numbers of inputs on a way that was left are given again.
  const ids = new Set(run.inputs.map((input) => input.id));
  return { ...shared, lines: shared.lines.filter(([id]) => ids.has(id)) };
}

/** Mail programs break long lines: where the link ends too early, the lines below may go on with it. */
function unpackFrom(text: string, link: RegExpExecArray): ReturnType<typeof unpack> {
  const shared = unpack(link[1]!);
  if (shared !== 'cut') return shared;
  const start = link.index + link[0].length;
  const [rest = ''] = /^(=?\r?\n[> ]*[\w-]+)*/.exec(text.slice(start)) ?? [];
  return rest === '' ? shared : unpack(link[1]! + rest.replace(/[^\w-]/g, ''));
}
