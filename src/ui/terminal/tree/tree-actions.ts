/** The menus of the file tree. */
import { t, translated } from '../../../i18n/index.ts';
import { plainKeys } from '../../kit/controls/action.ts';
import type { MenuItem } from '../../kit/controls/Menu.tsx';
import { downloadFrom } from '../editor/downloads.ts';
import { showFolder, type OpenFile } from '../editor/editor-store.ts';
import { kindAt } from '../editor/machine-files.ts';
import { nameOf, parentOf } from '../editor/project.ts';
import { create, askAndDelete, rename } from './file-changes.ts';
import { folderOf, withoutSlash } from './listing.ts';
import type { PathQuestion } from './PathDialog.tsx';

export interface TreeControl {
  readonly root: OpenFile;
  readonly ask: (question: PathQuestion) => void;
  readonly open: (path: string) => void;
  /** Opens the folders above a path, and reads them again. */
  readonly reveal: (path: string) => void;
  readonly tell: (text: string) => void;
}

const RENAME = plainKeys('F2');
// untranslated: key names
const DELETE = plainKeys('Delete', ['Delete', 'Backspace']);

function creations({ root: { node }, ask, open, reveal }: TreeControl, folder: string): MenuItem[] {
  const item = (title: string, isFolder: boolean): MenuItem => {
    const run = async (path: string) => {
      await create({ node, path }, isFolder);
      reveal(path);
      if (!isFolder) open(path);
    };
    return { label: title, run: () => ask({ title, folder, action: t`Create`, run }) };
  };
  return [item(t`New file`, false), item(t`New folder`, true)];
}

const download = ({ root: { node }, tell }: TreeControl, path: string): MenuItem => ({
  label: t`Download`,
  startsGroup: true,
  run: () => void downloadFrom({ node, path }).then(tell),
});

export function rootActions(control: TreeControl): MenuItem[] {
  const { node, path: folder } = control.root;
  const run = async (path: string) =>
    (await kindAt(node, path)) === 'folder' ? showFolder({ node, path }) : control.open(path);
  const title = t`Open a file or folder`;
  return [
    ...creations(control, folder),
    {
      label: title,
      startsGroup: true,
      run: () => control.ask({ title, folder, action: t`Open`, run }),
    },
    download(control, folder),
  ];
}

/** `id` is the entry's path, with a slash at the end of a folder's. */
export function entryActions(control: TreeControl, id: string): MenuItem[] {
  const {
    root: { node },
    ask,
    reveal,
    tell,
  } = control;
  const path = withoutSlash(id);
  const isFolder = id !== path;
  const renaming: PathQuestion = {
    title: t`Rename ${nameOf(path)}`,
    folder: parentOf(path),
    name: nameOf(path),
    action: t`Rename`,
    run: (to) => rename({ node, path }, to).then(() => reveal(to)),
  };
  const deleting = () =>
    void askAndDelete({ node, path }, isFolder).then(
      () => reveal(path),
      (error: Error) => tell(translated(error.message)),
    );
  return [
    ...creations(control, folderOf(id)),
    {
      label: t`Show only this folder`,
      applies: () => isFolder,
      run: () => showFolder({ node, path }),
    },
    download(control, path),
    { label: t`Rename`, shortcut: RENAME, hint: RENAME.text, run: () => ask(renaming) },
    { label: t`Delete`, shortcut: DELETE, hint: DELETE.text, run: deleting },
  ];
}
