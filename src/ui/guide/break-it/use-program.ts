/** The state of a step's program: its text in the editor, and whether that is what the replicas run. */
import { useCallback, useEffect, useMemo } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import type { LabShow } from '../../../labs/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useReading } from '../../state/use-reading.ts';
import { draftKey, useEditor } from '../../terminal/editor/editor-store.ts';
import { readFile } from '../../terminal/editor/machine-files.ts';
import { noteOnFile } from '../../terminal/editor/step-file.ts';
import { useRevision } from '../../terminal/editor/use-revision.ts';
import { tasksWith, type Program } from './deploy.ts';

function noteOf(isSaved: boolean, tasks: number | undefined): string | undefined {
  if (!isSaved) return t`Not saved`;
  if (tasks === undefined) return undefined;
  if (tasks === 0) return t`Saved, but not running`;
  return plural(tasks, form`Running on ${tasks} node`, form`Running on ${tasks} nodes`);
}

export function useProgram(show: LabShow | undefined) {
  const program = useMemo((): Program | undefined => {
    const { edit, deploy } = show ?? {};
    // Trials can't be played on real nodes, so nothing is deployed for them.
    return edit && deploy && currentMode() !== 'real' ? { ...edit, command: deploy } : undefined;
  }, [show]);
  const key = program ? draftKey(program) : '';
  const revision = useRevision();
  const read = useCallback(
    async () => (program && revision ? readFile(program.node, program.path) : undefined),
    [program, revision],
  );
  const disk = useReading(key, read);
  const draft = useEditor((s) => s.drafts[key]);
  const tasks = useModel((model) => disk && tasksWith(disk, model));
  const note = disk && noteOf(draft === undefined, tasks);
  useEffect(() => {
    noteOnFile(note);
    return () => noteOnFile(undefined);
  }, [note]);
  return { program, text: draft ?? disk?.text, isRunning: draft === undefined && !!tasks };
}
