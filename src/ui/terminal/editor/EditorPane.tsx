/** The file editor. Ctrl-S writes the file to its node's disk. */
import { FolderOpen, X } from 'lucide-react';
import { inContext, t } from '../../../i18n/index.ts';
import { Tabs, type Tab } from '../../kit/controls/Tabs.tsx';
import {
  bringForward,
  draftKey,
  hideEditor,
  showFiles,
  useEditor,
  type OpenFile,
} from './editor-store.ts';
import { FileEditor } from './FileEditor.tsx';
import { FilePicker } from './FilePicker.tsx';
import { useStepFile } from './step-file.ts';
import './editor.css';

function tabOf(file: OpenFile, isUnsaved: boolean): Tab<string> {
  return {
    id: draftKey(file),
    attributes: { title: t`${file.path} on ${file.node}` },
    label: (
      <>
        <span translate="no">
          <bdi dir="ltr">
            {file.path
              .split('/')
              .slice(-2)
              .join('/')
              .replace(/^(root)?\//, '')}
          </bdi>
        </span>{' '}
        <small translate="no">{file.node}</small>
        {isUnsaved && <i role="img" aria-label={t`not saved`} />}
      </>
    ),
  };
}

export function EditorPane() {
  const { files, active, node, drafts } = useEditor();
  const isStepsOwn = useStepFile(
    ({ file }) => !!file && !!active && draftKey(file) === draftKey(active),
  );
  return (
    <section className="editor" aria-label={t`Editor`}>
      <div className="editor-bar">
        <button
          type="button"
          className="terminal-tool"
          aria-label={t`Browse files`}
          title={t`Browse files`}
          aria-pressed={active === undefined}
          hidden={isStepsOwn && files.length === 1}
          onClick={() => showFiles(active?.node ?? node)}
        >
          <FolderOpen size={14} aria-hidden />
        </button>
        <Tabs
          className="editor-tabs"
          label={inContext('list of tabs')`Open files`}
          tabs={files.map((file) => tabOf(file, draftKey(file) in drafts))}
          selected={active && draftKey(active)}
          onSelect={(id) => bringForward(files.find((file) => draftKey(file) === id)!)}
        />
        <button
          type="button"
          className="terminal-tool"
          aria-label={t`Close the editor`}
          onClick={hideEditor}
        >
          <X size={14} aria-hidden />
        </button>
      </div>
      {active === undefined && <FilePicker node={node} key={node} />}
      {files.map((file) => (
        <FileEditor key={draftKey(file)} file={file} front={file === active} />
      ))}
    </section>
  );
}
