/** The preview of a Dockerfile's next build: marks in the editor, a summary, and an offer for the adviser. */
import { useEffect, useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { improve, marksOf, previewBuild, summaryOf } from '../../../model/build-preview/index.ts';
import type { Draft, Improvement, Preview } from '../../../model/build-preview/index.ts';
import { simulated } from '../../state/cluster.ts';
import type { CodeEditor } from './code-mirror.ts';
import { writeFile } from './machine-files.ts';
import { expireOffer, setOffer, usePreview } from './preview-store.ts';
import { useRevision } from './use-revision.ts';

const PAUSE_MS = 300;
/** Trials wait for a longer pause, because their work would delay the next preview. */
const TRIAL_PAUSE_MS = 700;

interface Props extends Required<Draft> {
  readonly editor: CodeEditor;
  readonly tell: (status: string) => void;
}

async function apply({ files }: Improvement, editor: CodeEditor): Promise<void> {
  setOffer(undefined);
  editor.setText(files[0]!.text);
  editor.focus();
  for (const { node, path, text } of files) await writeFile(node, path, text);
}

export function BuildPreview({ node, path, text, mode, editor, tell }: Props) {
  const [shown, show] = useState<{ preview?: Preview; revision: string; text: string }>();
  const help = usePreview((s) => s.help);
  const dismissed = usePreview((s) => s.dismissed[path]);
  const revision = useRevision();
  useEffect(() => {
    const control = new AbortController();
    const open = () => simulated().background(control.signal);
    const run = async () => {
      const copy = await open();
      const preview = await previewBuild(copy, { node, path, text, mode });
      show({ preview, revision, text });
      await new Promise((resume) => setTimeout(resume, TRIAL_PAUSE_MS));
      const improvement = help === 'offers' && (await improve(copy, preview, open, dismissed));
      control.signal.throwIfAborted();
      if (!improvement) return setOffer(undefined);
      const report = (error: Error) => tell(translated(error.message));
      setOffer({ path, improvement, apply: () => void apply(improvement, editor).catch(report) });
    };
    // Nobody asked, so a cluster that has gone away is no reason for an error message.
    const fail = (error: unknown) => {
      if (control.signal.aborted) return;
      console.warn(error);
      show({ revision, text });
    };
    const timer = setTimeout(
      () =>
        void run()
          .catch(fail)
          .finally(() => control.abort()),
      PAUSE_MS,
    );
    return () => {
      clearTimeout(timer);
      control.abort();
      expireOffer();
    };
  }, [node, path, text, mode, editor, tell, revision, help, dismissed]);
  useEffect(() => () => setOffer(undefined), []);
  const preview = shown?.preview;
  const summary = preview && summaryOf(preview);
  useEffect(() => {
    // The summary changes with the language, and so must the marks.
    if (preview && summary) editor.setMarks(marksOf(preview, help !== 'none'));
    return () => editor.setMarks([]);
  }, [editor, preview, summary, help]);
  useEffect(() => {
    const line = help === 'none' ? undefined : preview?.error?.line;
    editor.setErrors(line && summary ? [{ line, text: summary }] : []);
  }, [editor, preview, summary, help]);
  const isStale = shown?.text !== text || shown.revision !== revision;
  return (
    <span
      className="editor-preview"
      aria-live="polite"
      aria-busy={isStale}
      title={preview && `${summary}\n$ ${preview.command.text}`}
    >
      {isStale ? t`Building on a copy…` : summary}
    </span>
  );
}
