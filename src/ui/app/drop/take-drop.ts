/**
 * Routing of dropped files: a lab, a project, a run, lab progress, an assignment, an image
 * archive, or a plain file.
 */
import { t } from '../../../i18n/index.ts';
import { offerStoredStep } from '../../guide/steps/lab-steps.ts';
import { importProgress } from '../../guide/progress/progress-file.ts';
import { openRun } from '../../sharing/open-run.ts';
import { runOfFile } from '../../state/run/large-runs.ts';
import { setDesk } from '../../state/page-store.ts';
import { loadArchive } from './archive-drop.ts';
import { setDrop } from './drop-store.ts';
import { kindOf } from './file-kind.ts';
import { BYTES_MAX } from '../../kit/dropped-files.ts';
import { dropFile, dropProject } from './project-drop.ts';

/** `file` is the first of `entries`, which may include folders. `terminal` is the active one's ID. */
export async function takeDrop(
  file: File,
  entries: readonly FileSystemEntry[],
  terminal: string,
): Promise<void> {
  const isFolder = entries[0]?.isDirectory ?? false;
  try {
    if (isFolder || /\.(mdx?|markdown|zip|bundle)$/i.test(file.name)) {
      const { dropLab } = await import('./lab-drop.ts');
      if (await dropLab(entries)) return;
    }
    if (isFolder || entries.length > 1) await dropProject(entries, terminal);
    else await takeFile(file, terminal);
  } catch (error) {
    setDrop({ kind: 'refused', name: file.name, text: (error as Error).message });
  }
}

async function takeFile(file: File, terminal: string): Promise<void> {
  setDrop({ kind: 'loading', name: file.name });
  const kind = await kindOf(file, BYTES_MAX);
  if (kind === 'other') return dropFile(file, terminal);
  if (kind === 'submission')
    throw new Error(
      t`it is a submission. To continue that work, open its assignment and click Continue from a file. To grade it, choose Labs, then Teach a class`,
    );
  if (kind === 'assignment') {
    await (await import('../../class/student/desk-store.ts')).takeAssignmentFile(file);
    setDrop({ kind: 'none' });
    return setDesk('open');
  }
  if (kind === 'progress') {
    setDrop({ kind: 'loaded', text: await importProgress(file) });
    return offerStoredStep();
  }
  if (kind === 'image') {
    const megabytes = BYTES_MAX >> 20;
    const hint = t`Only an image archive can be larger than ${megabytes} MB`;
    return loadArchive(file, file.size > BYTES_MAX ? `. ${hint}` : '');
  }
  const shared = await runOfFile(file);
  setDrop({ kind: 'none' });
  return openRun(shared);
}
