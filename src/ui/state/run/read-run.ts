/**
 * Parses a run from a link, from a message or file that contains a link, or from the output of
 * `ClusterHost.saveRun`.
 */
import { english } from '../../../i18n/index.ts';
import { tryParseRun } from '../../../host/index.ts';
import { unpack, type SharedRun } from './run-link.ts';
import { JSON_MAX_BYTES, RUN_TOO_LARGE, readTextFile } from '../../../labs/files/index.ts';

const NONE = english`No run found. A saved run is a link that contains “#run=”, or a text file with such a link.`;
const CUT = english`This link is incomplete: its end was cut off. Ask for the link again, or for the run as a file.`;
const CHANGED = english`This link is damaged: some of its characters were lost or changed. Ask for the link again, or for the run as a file.`;
const NEWER = english`This run was saved by a newer Drydock, in a format that this page cannot read yet. Open it on the site where it was saved.`;

/** Some email clients wrap the link in a redirect, which percent-encodes it. */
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

/** Returns the run, or an error message. */
export function readRun(text: string): SharedRun | string {
  const link = LINK.exec(text);
  const shared = link ? unpackFrom(text, link) : { run: text.trim(), lines: [] };
  if (shared === 'cut') return CUT;
  if (shared === 'changed') return CHANGED;
  if (shared === 'too large') return RUN_TOO_LARGE;
  const run = tryParseRun(shared.run);
  if (run === 'newer') return NEWER;
  if (run === 'none') return link ? CHANGED : NONE;
  // Input IDs from an abandoned branch are reused.
  const ids = new Set(run.inputs.map((input) => input.id));
  return { ...shared, lines: shared.lines.filter(([id]) => ids.has(id)) };
}

/** Email clients wrap long lines, so a truncated link may continue on the following lines. */
function unpackFrom(text: string, link: RegExpExecArray): ReturnType<typeof unpack> {
  const shared = unpack(link[1]!);
  if (shared !== 'cut') return shared;
  const start = link.index + link[0].length;
  const [rest = ''] = /^(=?\r?\n[> ]*[\w-]+)*/.exec(text.slice(start)) ?? [];
  return rest === '' ? shared : unpack(link[1]! + rest.replace(/[^\w-]/g, ''));
}
