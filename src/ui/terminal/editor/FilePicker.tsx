/** The file browser for a node: open, create or download a file. */
import { Download, File, Folder } from 'lucide-react';
import { useCallback, useState, type FormEvent } from 'react';
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import type { FolderEntry } from '../../../api/index.ts';
import { useReading } from '../../state/use-reading.ts';
import { downloadFrom } from './downloads.ts';
import { mayTakeKeyboard } from './editor-focus.ts';
import { openFile } from './editor-store.ts';
import { readFolder } from './machine-files.ts';

const HOME = '/root';

export function FilePicker({ node }: { readonly node: string }) {
  const [folder, setFolder] = useState(HOME);
  const [name, setName] = useState('');
  const [told, tell] = useState('');
  const read = useCallback(
    () => readFolder(node, folder).catch((error: Error) => error.message),
    [node, folder],
  );
  const entries = useReading(`${node} ${folder}`, read) ?? [];
  const downloadButton = (path: string) => (
    <button
      type="button"
      className="picker-download"
      aria-label={t`Download ${path}`}
      title={t`Download ${path}`}
      onClick={() => void downloadFrom({ node, path }).then(tell)}
    >
      <Download size={13} aria-hidden />
    </button>
  );
  const pathOf = (entry: string) => `${folder === '/' ? '' : folder}/${entry}`;
  const make = (event: FormEvent) => {
    event.preventDefault();
    if (name.trim() !== '') openFile(node, name.startsWith('/') ? name : pathOf(name.trim()));
  };
  const listed = typeof entries === 'string' ? [] : entries;
  const shown = listed.filter((entry) => folder !== HOME || !entry.name.startsWith('.bash_'));
  return (
    <div className="picker">
      <p>
        {rich`${<code>{folder}</code>} on ${node}`} {downloadButton(folder)}
      </p>
      <form onSubmit={make}>
        <input
          aria-label={t`Name of a new file`}
          placeholder={t`New file: app.py`}
          value={name}
          onChange={(event) => setName(event.target.value)}
          autoFocus={mayTakeKeyboard()}
        />
        <button type="submit" disabled={name.trim() === ''}>{t`Open`}</button>
      </form>
      <ul>
        {folder !== '/' && (
          <li>
            <button
              type="button"
              onClick={() => setFolder(folder.slice(0, folder.lastIndexOf('/')) || '/')}
            >
              <Folder size={13} aria-hidden /> ..
            </button>
          </li>
        )}
        {shown.map((entry) => (
          <li key={entry.name} translate="no">
            <Entry
              entry={entry}
              enter={() => setFolder(pathOf(entry.name))}
              open={() => openFile(node, pathOf(entry.name))}
            />
            {entry.type !== 'other' && downloadButton(pathOf(entry.name))}
          </li>
        ))}
      </ul>
      {typeof entries === 'string' && <p>{entries}</p>}
      <p className="picker-hint">{rich`In the terminal, ${<code>edit app.py</code>} opens a file here. ${<code>vi</code>} and ${<code>nano</code>} work too.`}</p>
      <p role="status">{told}</p>
    </div>
  );
}

interface EntryProps {
  readonly entry: FolderEntry;
  readonly enter: () => void;
  readonly open: () => void;
}

function Entry({ entry: { name, type }, enter, open }: EntryProps) {
  const isDir = type === 'dir';
  const Icon = isDir ? Folder : File;
  return (
    <button type="button" disabled={!isDir && type !== 'file'} onClick={isDir ? enter : open}>
      <Icon size={13} aria-hidden /> {name}
    </button>
  );
}
