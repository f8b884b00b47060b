/** The downloads that search offers. */
import { t } from '../../../i18n/index.ts';
import { host } from '../../state/cluster.ts';
import { announce, downloadFrom, saveMyFiles } from '../../terminal/editor/downloads.ts';
import { useEditor } from '../../terminal/editor/editor-store.ts';
import { frontNode } from '../drop/drop-store.ts';
import type { PaletteItem } from './commands.ts';

const HOME = '/root';

/** A path in the text, as in "download shop" or "/etc/docker on node2", is offered as it is. */
export function downloadResults(text: string): PaletteItem[] {
  if (!host().can.own) return [];
  const group = t`Files`;
  const [named] = /\bnode\d+\b(?![./])/.exec(text) ?? [];
  const node = named ?? frontNode();
  const itemFor = (path: string, on = node): PaletteItem => ({
    group,
    label: t`Download ${path} from ${on}`,
    keywords: t`save export file folder`,
    run: () => announce(downloadFrom({ node: on, path })),
  });
  const path = pathIn(text);
  const open = useEditor.getState().files.filter((file) => file.path !== path);
  return [
    ...(path === undefined ? [] : [{ ...itemFor(path), score: 1 }]),
    ...(path === HOME ? [] : [itemFor(HOME)]),
    ...open.map((file) => itemFor(file.path, file.node)),
    {
      group,
      label: t`Save my files`,
      detail: t`Download the home directories of all nodes as one archive`,
      keywords: t`download`,
      run: () => announce(saveMyFiles()),
    },
  ];
}

function pathIn(text: string): string | undefined {
  const words = text.trim().split(/\s+/);
  const isAsked = [t`download`, 'download'].includes(words[0]!.toLowerCase());
  const word = isAsked ? words[1] : words.find((each) => /^~?\//.test(each));
  if (word === undefined || /^node\d+$/.test(word)) return undefined;
  if (word.startsWith('/')) return word;
  return `${HOME}/${word.replace(/^(~|\.)(\/|$)/, '')}`.replace(/\/$/, '');
}
