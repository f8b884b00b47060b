/** The editor: the project's tree, and a tab for each open file. Ctrl-S writes a file to its node's disk. */
import { PanelLeft, X } from 'lucide-react';
import { useEffect, useRef, useState, type MouseEvent } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { Tabs, type Tab } from '../../kit/controls/Tabs.tsx';
import { rich } from '../../kit/language.ts';
import { useIsNarrow } from '../../kit/use-is-phone.ts';
import { closeSafely } from './close-file.ts';
import {
  bringForward,
  draftKey,
  hideEditor,
  isWithin,
  openTree,
  useEditor,
  type OpenFile,
} from './editor-store.ts';
import { FileEditor } from './FileEditor.tsx';
import { HOME, nameOf, parentOf, projectAround, type Project } from './project.ts';
import { useStepFile } from './step-file.ts';
import './editor.css';

const FileTree = lazyPart(() => import('../tree/FileTree.tsx').then((m) => m.FileTree));

/** A tab names its folder and its node only where the file's name isn't enough. */
function tabOf(file: OpenFile, files: readonly OpenFile[], isUnsaved: boolean): Tab<string> {
  const name = nameOf(file.path);
  const hasNamesake = files.some(({ path }) => path !== file.path && nameOf(path) === name);
  const close = (event: MouseEvent) => {
    event.stopPropagation();
    void closeSafely(file);
  };
  return {
    id: draftKey(file),
    attributes: {
      title: t`${file.path} on ${file.node}`,
      'aria-keyshortcuts': 'Delete',
      onKeyDown: ({ key }) => key === 'Delete' && void closeSafely(file),
      onAuxClick: (event) => event.button === 1 && close(event),
    },
    label: (
      <>
        <span className="editor-name" translate="no">
          <bdi dir="ltr">{hasNamesake ? file.path.split('/').slice(-2).join('/') : name}</bdi>
        </span>{' '}
        {files.some(({ node }) => node !== 'node1') && <small translate="no">{file.node}</small>}
        {isUnsaved && <i role="img" aria-label={t`not saved`} />}
        <span className="editor-close" title={t`Close this file`} aria-hidden onClick={close}>
          <X size={12} />
        </span>
      </>
    ),
  };
}

/** The tree's root: the folder that the user chose while it holds the active file, or else that file's project. */
function useRoot(active: OpenFile | undefined): Project | undefined {
  const folder = useEditor((s) => s.folder);
  const isChosen = folder !== undefined && (!active || isWithin(active, folder));
  const [found, setFound] = useState<Project>();
  useEffect(() => {
    if (isChosen || !active) return undefined;
    let isWanted = true;
    void projectAround(active.node, parentOf(active.path)).then((it) => isWanted && setFound(it));
    return () => void (isWanted = false);
  }, [active, isChosen]);
  return isChosen ? { ...folder, isSingle: false } : found;
}

export function EditorPane({ hasRoom = false }: { readonly hasRoom?: boolean }) {
  const { files, active, drafts, isTreeOpen } = useEditor();
  const root = useRoot(active);
  // The home folder holds everything that a lab has set up, and a step is about one file of it.
  const isDirected = useStepFile(({ file }) => !!file && root?.path === HOME);
  const isWide = !useIsNarrow() && hasRoom;
  const hasTree = !active || (isTreeOpen ?? (isWide && root?.isSingle === false && !isDirected));
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const tab = bar.current!.querySelector<HTMLElement>('[aria-selected="true"]');
    tab?.parentElement!.scrollTo({
      left: tab.offsetLeft + tab.offsetWidth - tab.parentElement!.clientWidth,
    });
  }, [active, hasTree]);
  return (
    <section className="editor" aria-label={t`Editor`} data-wide={isWide}>
      {hasTree && root && (
        <Boundary name={t`The file tree`}>
          <FileTree key={draftKey(root)} root={root} staysOpen={isWide} />
        </Boundary>
      )}
      <div className="editor-bar" ref={bar}>
        <button
          type="button"
          className="terminal-tool"
          aria-label={t`File tree`}
          title={t`File tree`}
          aria-expanded={hasTree}
          hidden={!active}
          onClick={() => openTree(!hasTree)}
        >
          <PanelLeft size={14} aria-hidden />
        </button>
        <Tabs
          className="editor-tabs"
          label={inContext('list of tabs')`Open files`}
          tabs={files.map((file) => tabOf(file, files, draftKey(file) in drafts))}
          selected={active && draftKey(active)}
          onSelect={(id) => bringForward(files.find((file) => draftKey(file) === id)!)}
        />
        <button
          type="button"
          className="terminal-tool"
          aria-label={t`Close the editor`}
          title={t`Close the editor`}
          onClick={hideEditor}
        >
          <X size={14} aria-hidden />
        </button>
      </div>
      {!active && (
        <p className="editor-hint">{rich`In the terminal, ${<code>edit app.py</code>} opens a file here. ${<code>vi</code>} and ${<code>nano</code>} work too.`}</p>
      )}
      {files.map((file) => (
        <FileEditor key={draftKey(file)} file={file} front={file === active} />
      ))}
    </section>
  );
}
