/** The link to the run of a trial. */
import type { TrialRecording } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { LINK_MAX_LENGTH } from '../../../labs/files/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { copyText } from '../../kit/clipboard.ts';
import { download } from '../../kit/download.ts';
import { typedLines } from '../../state/command-store.ts';
import { maskRun } from '../../state/run/mask-run.ts';
import { additionsText } from '../../state/run/private-additions.ts';
import { addressOf, type SharedRun } from '../../state/run/run-link.ts';

/** The link plays the second before `at`, so that the story says what led to it. */
function linkAt(run: string, at: number, lines: SharedRun['lines']): string {
  const times = { from: String(Math.max(0, at - SECOND_US)), at: String(at) };
  const page = new URL(`?${new URLSearchParams({ ...times, roles: 'off' })}`, location.href);
  return addressOf(page.href, { run, lines, lab: null });
}

function saveAsFile(link: string): string {
  download('drydock-broken-run.txt', link);
  return t`Saved the run as a file. To open it, drop it onto the page.`;
}

/** Returns what to tell the user. Nobody typed in a folder's run. */
export async function shareRunAt(
  { run = '' }: TrialRecording,
  at: number,
  isOfFolder = false,
): Promise<string> {
  const link = linkAt(await maskRun(run), at, isOfFolder ? [] : [...typedLines()]);
  const isCopied = link.length <= LINK_MAX_LENGTH && (await copyText(link));
  const copied = isOfFolder
    ? t`Copied a link. It contains the folder's files, and your variables and arguments.`
    : t`Copied a link. It contains everything you typed in this run.`;
  return `${isCopied ? copied : saveAsFile(link)} ${additionsText(run)}`.trim();
}
