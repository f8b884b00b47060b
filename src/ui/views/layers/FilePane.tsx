/** A file's contents, with its changes since a lower layer or the compared image, or a field to edit them. */
import { X } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useLanguage } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { commandOf, MAX_EDITED } from './file-commands.ts';
import { findNode } from './file-tree.ts';
import { factsOf, runHere } from './FileTools.tsx';
import { focusOn } from './focus.ts';
import { openPane, useLayers } from './layers-store.ts';
import { diffLines, type DiffLine } from './line-diff.ts';
import { visibleVersion } from './overlay.ts';
import { modeText, textOf } from './texts.ts';
import { versionOf } from './upper.ts';
import { useContents } from './use-model.ts';
import type { Scene } from './use-scene.ts';

interface Props {
  readonly scene: Scene;
  readonly path: string;
}

const MAX_LINES = 800;

function close(): void {
  focusOn('paneOpener');
  openPane(undefined);
}

export function FilePane({ scene, path }: Props) {
  const { node, image, models, live, container } = scene;
  const { file, pane } = useLayers();
  const layer = pane === 'edit' ? undefined : file?.layer;
  const own = useMemo(() => live && versionOf(live), [live]);
  const stored = findNode(image!.root, path)?.versions.filter(
    (v) => v.layer <= (layer ?? Infinity),
  );
  const versions = [...(stored ?? []), ...(layer === undefined && own ? [own] : [])];
  const now = versions.at(-1);
  const other = layer !== undefined && models.find((each) => each !== image);
  const before = other ? visibleVersion(other, path) : versions.at(-2);
  const contents = useContents(node, image!, path, pane === 'edit' ? undefined : now);
  const earlier = useContents(node, other || image!, path, pane === 'edit' ? undefined : before);
  return (
    <section className="file-pane" aria-label={t`File ${path}`} data-scrolls>
      <header>
        <code>{path}</code>
        {now &&
          (now === own ? (
            <b translate="no">{container!.name}</b>
          ) : (
            <b>{t`layer ${now.layer + 1}`}</b>
          ))}
        <span translate="no">
          {now?.type === 'file' && `${modeText(now.mode)} ${now.owner} ${sizeText(now.size)}`}
        </span>
        <button
          type="button"
          aria-label={t`Close file`}
          autoFocus={pane !== 'edit'}
          onClick={close}
        >
          <X size={14} aria-hidden />
        </button>
      </header>
      {pane === 'edit' && container ? (
        <Editor scene={scene} path={path} />
      ) : (
        <Content now={contents} before={earlier} />
      )}
    </section>
  );
}

function Editor({ scene, path }: Props) {
  const file = factsOf(scene);
  const [text, setText] = useState(file.text);
  const save = () => {
    close();
    void runHere(scene.node, commandOf('edit', scene.container!.fullName, { ...file, text }));
  };
  return (
    <>
      <textarea
        aria-label={t`Contents of ${path}`}
        autoFocus
        spellCheck={false}
        maxLength={MAX_EDITED}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <div className="layers-actions">
        <button type="button" onClick={save}>{t`Save`}</button>
      </div>
    </>
  );
}

interface ContentProps {
  readonly now: ReturnType<typeof useContents>;
  readonly before: ReturnType<typeof useContents>;
}

function Content({ now, before }: ContentProps) {
  const language = useLanguage();
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the result may be a message
  const lines = useMemo(() => linesOf({ now, before }), [now, before, language]);
  if (typeof lines === 'string') return <p>{lines}</p>;
  return (
    <pre tabIndex={0}>
      {lines.map((line, i) => (
        <span key={i} data-kind={line.kind}>
          {line.kind === 'out' ? '- ' : line.kind === 'in' ? '+ ' : '  '}
          {line.text}
          {'\n'}
        </span>
      ))}
    </pre>
  );
}

function linesOf({ now, before }: ContentProps): readonly DiffLine[] | string {
  if (now === 'loading' || before === 'loading') return t`Loading…`;
  if (now instanceof Error) return now.message;
  if (before instanceof Error) return before.message;
  if (!now || (now.whiteout && !before)) return t`no such file`;
  if (now.type === 'dir') return t`A directory.`;
  if (now.type === 'symlink') return t`A symbolic link to ${now.target}`;
  const was = before && !before.whiteout ? textOf(before.data) : '';
  if (now.whiteout) {
    return was === undefined
      ? t`The deleted file was binary.`
      : diffLines(was, '').slice(0, MAX_LINES);
  }
  const text = textOf(now.data);
  if (text === undefined) return t`This file is binary or too large to show.`;
  const program = /^#!drydock (\S+)\n$/.exec(text)?.[1];
  if (program !== undefined) {
    return t`An executable. Drydock simulates “${program}”, so the file contains no machine code.`;
  }
  if (text === '') return t`An empty file.`;
  const isChange = before !== undefined && !before.whiteout && was !== undefined && was !== text;
  const all = isChange
    ? around(diffLines(was, text))
    : text.split('\n').map((line): DiffLine => ({ kind: 'same', text: line }));
  return all.slice(0, MAX_LINES);
}

/** The changed lines, with three lines of context. */
function around(lines: readonly DiffLine[]): DiffLine[] {
  const near = (i: number) => lines.slice(Math.max(0, i - 3), i + 4).some((l) => l.kind !== 'same');
  return lines.filter((_, i) => near(i));
}
