/** The adviser's button that undoes the command which its message is about. */
import { t } from '../../../i18n';
import { useUndo } from '../undo/use-undo';

export function UndoButton({ id, isMain }: { readonly id: number; readonly isMain: boolean }) {
  const { undo, question } = useUndo();
  return (
    question ?? (
      <button
        type="button"
        className={isMain ? 'adviser-action' : 'adviser-link'}
        onClick={() => void undo(id)}
      >{t`Undo that command`}</button>
    )
  );
}
