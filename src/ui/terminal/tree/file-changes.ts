/** Creating, renaming and deleting a node's files. Each is a shell command, and an input to the run. */
import { t } from '../../../i18n/index.ts';
import { singleQuote as quote } from '../../../lib/base/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { currentMode, simulated } from '../../state/cluster.ts';
import { askRealShell } from '../real-shell.ts';
import {
  closeFile,
  draftKey,
  isWithin,
  moveFiles,
  useEditor,
  type OpenFile,
} from '../editor/editor-store.ts';
import { checkRunning, kindAt } from '../editor/machine-files.ts';
import { nameOf, parentOf } from '../editor/project.ts';

const PATIENCE_MS = 20_000;

/** Throws the command's own error message. */
async function run(node: string, command: string): Promise<void> {
  checkRunning(node);
  const { exitCode, stdout } =
    currentMode() === 'real'
      ? await askRealShell(node, 'setup', command, PATIENCE_MS)
      : await simulated().exec({ node, command: `(${command}) 2>&1` });
  if (exitCode !== 0) throw new Error(stdout.trim() || t`${node} isn't responding`);
}

async function checkFree({ node, path }: OpenFile): Promise<void> {
  if (await kindAt(node, path)) throw new Error(t`${path} already exists.`);
}

// untranslated: a command
const makeFolder = (path: string) => `mkdir -p ${quote(path)}`;

/** Creates an empty file or folder, and the folders above it. */
export async function create(file: OpenFile, isFolder: boolean): Promise<void> {
  const { node, path } = file;
  await checkFree(file);
  // untranslated: a command
  await run(
    node,
    isFolder ? makeFolder(path) : `${makeFolder(parentOf(path))} && touch ${quote(path)}`,
  );
}

const openWithin = (folder: OpenFile) =>
  useEditor.getState().files.filter((file) => isWithin(file, folder));

export async function rename(from: OpenFile, path: string): Promise<void> {
  if (path === from.path) return;
  const to = { ...from, path };
  if (isWithin(to, from)) throw new Error(t`${from.path} can’t be moved into itself.`);
  await checkFree(to);
  // Such a tab has text that isn't on the disk yet.
  if (openWithin(to).length > 0) throw new Error(t`${path} is open in the editor. Close it first.`);
  // untranslated: a command
  await run(from.node, `${makeFolder(parentOf(path))} && mv ${quote(from.path)} ${quote(path)}`);
  moveFiles(from, path);
}

/** Asks first. */
export async function askAndDelete(file: OpenFile, isFolder: boolean): Promise<void> {
  const { node, path } = file;
  const isUnsaved = openWithin(file).some((open) => draftKey(open) in useEditor.getState().drafts);
  const loss = isFolder
    ? t`This deletes ${path} and everything in it from ${node}.`
    : t`This deletes ${path} from ${node}.`;
  const isConfirmed = await confirmLoss({
    question: t`Delete ${nameOf(path)}?`,
    loss: isUnsaved ? `${loss} ${t`Your unsaved changes will be lost.`}` : loss,
    action: isFolder ? t`Delete folder` : t`Delete file`,
  });
  if (!isConfirmed) return;
  // untranslated: a command
  await run(node, `rm -rf ${quote(path)}`);
  for (const open of openWithin(file)) closeFile(open, { keepsTree: true });
}
