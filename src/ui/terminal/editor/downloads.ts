/** The entry points of downloads, whose code loads on first use. */
import { formatList, t } from '../../../i18n/index.ts';
import { applyNotice, currentModel } from '../../state/cluster-store.ts';
import type { Source } from './download-files.ts';

async function start(work: (code: typeof import('./download-files.ts')) => Promise<string>) {
  try {
    return await work(await import('./download-files.ts'));
  } catch {
    return t`Nothing was downloaded. Check your connection.`;
  }
}

/** Resolves to what the user must know about the download, or ''. */
export const downloadFrom = (source: Source): Promise<string> =>
  start(({ downloadPath }) => downloadPath(source));

/** Downloads the home folders of the nodes that are running. */
export async function saveMyFiles(): Promise<string> {
  const { nodes } = currentModel();
  const running = nodes.flatMap(({ name, power }) => (power === 'on' ? name : []));
  const others = nodes.flatMap(({ name, power }) => (power === 'on' ? [] : name));
  const result = running.length > 0 ? await start((code) => code.downloadHomes(running)) : '';
  if (others.length === 0) return result;
  const lacking = t`The files of nodes that aren’t running weren’t downloaded: ${formatList(others)}.`;
  return `${result} ${lacking}`.trim();
}

/** Shows a download's result, for a caller that has no place for it. */
export function announce(result: Promise<string>): void {
  void result.then((text) => text !== '' && applyNotice(text, false));
}
