/** The tree of a project's files. It reads only the folders that are open, and only while it is shown. */
import { CornerLeftUp, Ellipsis } from 'lucide-react';
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import {
  isWithin,
  keepFolder,
  openFile,
  openTree,
  showFolder,
  useEditor,
  type OpenFile,
} from '../editor/editor-store.ts';
import { lineageOf, nameOf, parentOf } from '../editor/project.ts';
import { PathDialog, type PathQuestion } from './PathDialog.tsx';
import { Rows } from './Rows.tsx';
import { rootActions, type TreeControl } from './tree-actions.ts';
import './tree.css';
import { useListings } from './use-listings.ts';

interface Props {
  readonly root: OpenFile;
  /** Otherwise the tree covers the text, and folds when a file is opened. */
  readonly staysOpen: boolean;
}

/** The open folders of each node, which outlast a folded tree. */
const remembered = new Map<string, string[]>();

const withFoldersAbove = (open: readonly string[], path: string | undefined) => [
  ...new Set([
    ...open,
    ...(path === undefined ? [] : lineageOf(parentOf(path))).map((each) => `${each}/`),
  ]),
];

/** The open folders. Those above a file open when it becomes the active one. */
function useExpanded(node: string, active: string | undefined) {
  const [expanded, setExpanded] = useState(() =>
    withFoldersAbove(remembered.get(node) ?? [], active),
  );
  const [revealed, setRevealed] = useState(active);
  if (revealed !== active) {
    setRevealed(active);
    setExpanded(withFoldersAbove(expanded, active));
  }
  useEffect(() => void remembered.set(node, expanded), [node, expanded]);
  return [expanded, setExpanded] as const;
}

export function FileTree({ root: { node, path }, staysOpen }: Props) {
  const root = { node, path };
  const active = useEditor((s) =>
    s.active && isWithin(s.active, root) ? s.active.path : undefined,
  );
  const [expanded, setExpanded] = useExpanded(node, active);
  const { listings, problem } = useListings(root, expanded);
  const [question, ask] = useState<PathQuestion>();
  const [told, tell] = useState('');
  const control: TreeControl = {
    root,
    ask,
    tell,
    open: (file) => {
      tell('');
      keepFolder(root);
      openFile(node, file);
      if (!staysOpen) openTree(false);
    },
    reveal: (file) => {
      // The change may remove the file that the project was found by.
      keepFolder(root);
      setExpanded((open) => withFoldersAbove(open, file));
    },
  };
  const up = t`Go up to ${parentOf(path)}`;
  return (
    <div className="file-tree">
      <header>
        <strong translate="no" title={t`${path} on ${node}`}>
          {nameOf(path)} {node !== 'node1' && <small>{node}</small>}
        </strong>
        <button
          type="button"
          aria-label={up}
          title={up}
          hidden={path === '/'}
          onClick={() => showFolder({ node, path: parentOf(path) })}
        >
          <CornerLeftUp size={14} aria-hidden />
        </button>
        <MenuButton
          label={t`Folder actions`}
          title={t`Folder actions`}
          items={() => rootActions(control)}
        >
          <Ellipsis size={14} aria-hidden />
        </MenuButton>
      </header>
      <Rows
        control={control}
        listings={listings}
        active={active}
        expanded={expanded}
        setExpanded={setExpanded}
      />
      <p role="status">
        {problem ||
          told ||
          (listings.get(path)?.names.length === 0 ? t`This folder is empty.` : '')}
      </p>
      {question && <PathDialog question={question} onClose={() => ask(undefined)} />}
    </div>
  );
}
