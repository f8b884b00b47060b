/** The lab editor's buttons that save the draft as a file, and replace it with a file or an earlier draft. */
import { Download, FolderOpen, History } from 'lucide-react';
import { useRef } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import { LAB_FILE, readLab } from '../../../labs/texts.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { download } from '../../kit/download.ts';
import { DRAFT } from '../../lab-state/lab-store.ts';
import type { CodeEditor } from '../../terminal/editor/code-mirror.ts';
import { setAside, storeDraft, useEarlierDrafts } from './stored-drafts.ts';

interface Props {
  readonly editor: { readonly current: Pick<CodeEditor, 'text' | 'setText'> | undefined };
  readonly tell: (text: string) => void;
}

export function DraftButtons({ editor, tell }: Props) {
  const input = useRef<HTMLInputElement>(null);
  const earlier = useEarlierDrafts();
  const replace = (text: string) => {
    if (!editor.current) return;
    const { text: old } = editor.current;
    setAside(old, text);
    if (useEarlierDrafts.getState().includes(old)) tell(t`Your old text is under Earlier drafts.`);
    storeDraft(text);
    editor.current.setText(text);
  };
  const items = () =>
    earlier.map((text) => {
      const lines = text.trimEnd().split('\n').length;
      return {
        label: readLab(DRAFT, text).lab?.title || t`Untitled draft`,
        hint: plural(lines, form`${lines} line`, form`${lines} lines`),
        run: () => replace(text),
      };
    });
  return (
    <>
      <button
        type="button"
        onClick={() => download(LAB_FILE, editor.current!.text, 'text/markdown')}
      >
        <Download size={14} aria-hidden /> {t`Save`}
      </button>
      <button type="button" onClick={() => input.current?.click()}>
        <FolderOpen size={14} aria-hidden /> {t`Open`}
      </button>
      {earlier.length > 0 && (
        <MenuButton label={t`Earlier drafts`} items={items}>
          <History size={14} aria-hidden /> {t`Earlier drafts`}
        </MenuButton>
      )}
      <input
        ref={input}
        type="file"
        hidden
        accept=".md,.markdown,.txt"
        aria-label={t`Lab file`}
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file) void readTextFile(file).then(replace);
          target.value = '';
        }}
      />
    </>
  );
}
