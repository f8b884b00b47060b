/** The dialog used everywhere on the page, built on `<dialog>`. It is open for as long as it is mounted. */
import { X } from 'lucide-react';
import { useLayoutEffect, useRef, type KeyboardEvent, type ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import './controls.css';
import { useReturnFocus } from './use-return-focus.ts';

interface Props {
  /** The heading and accessible name. */
  readonly title: string;
  readonly onClose: () => void;
  /** A modal dialog blocks the rest of the page, and a click on its backdrop closes it. */
  readonly isModal?: boolean;
  /** Leaves out the heading and the Close button, for content that has its own. */
  readonly isBare?: boolean;
  /** The ID of a message that needs an answer. It makes this an alert dialog, which its backdrop doesn't close. */
  readonly alert?: string;
  /** Sets the position and size. The default is a panel below the top bar. */
  readonly className?: string;
  readonly children: ReactNode;
}

export function Dialog(props: Props) {
  const { title, onClose, isModal = false, isBare = false, className = 'bar-panel' } = props;
  const element = useRef<HTMLDialogElement>(null);
  useReturnFocus();
  useLayoutEffect(() => {
    const dialog = element.current!;
    if (isModal) dialog.showModal();
    else dialog.show();
    (dialog.querySelector<HTMLElement>('[data-autofocus]') ?? dialog).focus();
  }, [isModal]);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.nativeEvent.isComposing) return;
    event.preventDefault();
    event.stopPropagation();
    onClose();
  };
  return (
    <dialog
      ref={element}
      className={`dialog ${className}`}
      role={props.alert && 'alertdialog'}
      aria-label={title}
      aria-describedby={props.alert}
      tabIndex={-1}
      onClose={onClose}
      onKeyDown={onKeyDown}
      onPointerDown={({ target, currentTarget, clientX: x, clientY: y }) => {
        if (props.alert) return;
        const { left, right, top, bottom } = currentTarget.getBoundingClientRect();
        if (target === currentTarget && (x < left || x > right || y < top || y > bottom)) onClose();
      }}
    >
      {!isBare && (
        <div className="dialog-head">
          <h2>{title}</h2>
          <button type="button" aria-label={t`Close`} onClick={onClose}>
            <X size={16} aria-hidden />
          </button>
        </div>
      )}
      {props.children}
    </dialog>
  );
}
