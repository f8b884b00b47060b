/** Links to the run of a trial. Each function returns what to tell the user. */
import type { TrialRecording } from '../../../api';
import { language, t } from '../../../i18n';
import { LINK_MAX_LENGTH } from '../../../labs/files';
import { SECOND_US } from '../../../lib/base';
import { copyText } from '../../kit/clipboard';
import { download } from '../../kit/download';
import { typedLines } from '../../state/command-store';
import { maskRun } from '../../state/run/mask-run';
import { addressOf } from '../../state/run/run-link';

/** The link plays the second before `at`, so that the story says what led to it. */
function linkAt(run: string, at: number, options: Record<string, string> = {}): string {
  const times = { from: String(Math.max(0, at - SECOND_US)), at: String(at) };
  const page = new URL(`?${new URLSearchParams({ ...times, ...options })}`, location.href);
  return addressOf(page.href, { run, lines: [...typedLines()], lab: null });
}

function saveAsFile(link: string): string {
  download('drydock-broken-run.txt', link);
  return t`Saved the run as a file. To open it, drop it onto the page.`;
}

export function openRunAt({ run = '' }: TrialRecording, at: number): string {
  const host = new URLSearchParams(location.search).get('host') === 'inline' ? 'inline' : 'pool';
  const link = linkAt(run, at, { host, lang: language() });
  if (link.length > LINK_MAX_LENGTH)
    return `${t`This run is too large for a link.`} ${saveAsFile(link)}`;
  window.open(link, '_blank', 'noopener');
  return '';
}

export async function shareRunAt({ run = '' }: TrialRecording, at: number): Promise<string> {
  const link = linkAt((await maskRun(run)).run, at);
  const isCopied = link.length <= LINK_MAX_LENGTH && (await copyText(link));
  return isCopied
    ? t`Copied a link. It contains everything you typed in this run.`
    : saveAsFile(link);
}
