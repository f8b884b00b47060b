/** The adviser's button that undoes the command which its message is about. */
import { t } from '../../../i18n/index.ts';
import { askAndUndo } from '../undo/use-undo.ts';

export function UndoButton({ id, isMain }: { readonly id: number; readonly isMain: boolean }) {
  return (
    <button
      type="button"
      className={isMain ? 'adviser-action' : 'adviser-link'}
      onClick={() => void askAndUndo(id)}
    >{t`Undo that command`}</button>
  );
}
