/** The mistakes in a Compose or stack file: a mark at each line, and the first one's text below the editor. */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { mistakesInDraft, mistakeText, type Mistake } from '../../../model/why/mistakes/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import type { CodeEditor } from './code-mirror.ts';
import type { OpenFile } from './editor-store.ts';
import { useRevision } from './use-revision.ts';

/** A line that is half typed isn't a mistake yet. */
const PAUSE_MS = 700;

interface Props extends OpenFile {
  readonly text: string;
  readonly editor: CodeEditor;
}

export function FileMistakes({ node, path, text, editor }: Props) {
  const [mistakes, setMistakes] = useState<readonly Mistake[]>([]);
  const revision = useRevision();
  useEffect(() => {
    let isWanted = true;
    const check = async () => {
      const commands = useCommands.getState().traces?.map(commandFacts);
      const source = { model: currentModel(), commands, look: host().look.bind(host()) };
      const found = await mistakesInDraft(source, { node, path, text });
      if (isWanted) setMistakes(found);
    };
    // Nobody asked, so a cluster that has gone away is no reason for an error message.
    const timer = setTimeout(() => void check().catch(console.warn), PAUSE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [node, path, text, revision]);
  const [first] = mistakes;
  const sentence = first && mistakeText(first);
  useEffect(() => {
    // The sentence changes with the language, and so must the marks.
    if (sentence) editor.setErrors(mistakes.map((each) => ({ ...each, text: mistakeText(each) })));
    return () => editor.setErrors([]);
  }, [editor, mistakes, sentence]);
  return (
    <span className="editor-mistake" aria-live="polite">
      {first && sentence && (
        <>
          <button type="button" onClick={() => editor.goTo(first.line)}>
            {t`Line ${first.line}:`}
          </button>{' '}
          <CodeText text={sentence} />
        </>
      )}
    </span>
  );
}
