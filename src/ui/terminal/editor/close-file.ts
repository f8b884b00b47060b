/** Closing a file, with a question if that would lose text. */
import { t } from '../../../i18n/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { closeFile, draftKey, useEditor, type OpenFile } from './editor-store.ts';

export async function closeSafely(file: OpenFile): Promise<void> {
  const loss = {
    question: t`Close ${file.path} without saving?`,
    loss: t`Your unsaved changes will be lost.`,
    action: t`Discard changes`,
  };
  if (!(draftKey(file) in useEditor.getState().drafts) || (await confirmLoss(loss)))
    closeFile(file);
}
