/** A step's `file` blocks: writing them, and finding those that a command needs but the node doesn't have. */
import { create } from 'zustand';
import type { Lab, LabCommand, LabFile } from '../../../labs/index.ts';
import { onFileWritten, readFile } from '../../terminal/editor/machine-files.ts';
import { noteWork } from '../../lab-state/lab-store.ts';
import { writeLabFile } from '../../lab-state/run-command.ts';

/** The blocks that are known to have been written, even if a command has since removed the file. */
export const useWritten = create<ReadonlySet<LabFile>>(() => new Set());

const noteWritten = (file: LabFile) => useWritten.setState((all) => new Set([...all, file]), true);

onFileWritten(noteWork);

export async function writeStepFile(file: LabFile): Promise<void> {
  await writeLabFile(file);
  noteWritten(file);
  noteWork();
}

/** The path as the lab shows it, relative to the directory where terminals start. */
export const shortPath = ({ path }: Pick<LabFile, 'path'>): string => path.replace(/^\/root\//, '');

const isSameFile = (a: LabFile, b: LabFile) => a.node === b.node && a.path === b.path;

const filesIn = (blocks: readonly object[]) =>
  blocks.flatMap((block) => ('file' in block ? (block.file as LabFile) : []));

/** The file blocks above `command` in its step that haven't been written. The learner's own version counts. */
export async function unwrittenFiles(lab: Lab, command: LabCommand): Promise<LabFile[]> {
  const isIt = (part: object) => 'command' in part && part.command === command;
  const parts = lab.steps.find((step) => step.parts.some(isIt))?.parts ?? [];
  const above = filesIn(parts.slice(0, parts.findIndex(isIt)));
  const all = filesIn([
    ...lab.setup,
    ...lab.steps.flatMap((step) => [...step.setup, ...step.parts]),
  ]);
  const unwritten: LabFile[] = [];
  for (const file of above) {
    const isReplaced = above.findLast((other) => isSameFile(file, other)) !== file;
    if (isReplaced || useWritten.getState().has(file)) continue;
    // A file that can't be read, as on a node that is powered off, can't be written either.
    const disk = await readFile(file.node, file.path).catch(() => undefined);
    if (!disk) continue;
    const earlier = all.slice(0, all.indexOf(file)).filter((other) => isSameFile(file, other));
    const isOutdated = ['', ...earlier.map(({ text }) => text)].includes(disk.text);
    if (disk.isNew || (isOutdated && disk.text !== file.text)) unwritten.push(file);
    else if (disk.text.trim() === file.text.trim()) noteWritten(file);
  }
  return unwritten;
}

/** After a rewind: forgets that files were written, except those that are still there. */
export const forgetWritten = (isKept: (file: LabFile) => boolean = () => false): void =>
  useWritten.setState((files) => new Set([...files].filter(isKept)), true);
