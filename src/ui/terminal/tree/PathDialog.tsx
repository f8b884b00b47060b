/** The dialog that asks for a file's name or path. */
import { useState, type FormEvent } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { HOME } from '../editor/project.ts';

export interface PathQuestion {
  readonly title: string;
  /** The folder that a relative path starts in. */
  readonly folder: string;
  readonly name?: string;
  /** The label of the button. */
  readonly action: string;
  /** Takes the absolute path. Its error is shown in the dialog. */
  readonly run: (path: string) => Promise<void>;
}

export function PathDialog({
  question,
  onClose,
}: {
  readonly question: PathQuestion;
  readonly onClose: () => void;
}) {
  const { title, folder, name = '', action, run } = question;
  const [typed, setTyped] = useState(name);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const text = typed.trim().replace(/^~(?=\/|$)/, HOME);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isBusy || text === '') return;
    setBusy(true);
    run(cleanPath(text.startsWith('/') ? text : `${folder}/${text}`)).then(
      onClose,
      (error: Error) => {
        setProblem(translated(error.message));
        setBusy(false);
      },
    );
  };
  return (
    <Dialog title={title} className="confirm path-dialog" isModal isBare onClose={onClose}>
      <h2>{title}</h2>
      <form onSubmit={submit}>
        <label>
          {t`Name or path, relative to ${folder}`}
          <input
            data-autofocus
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            value={typed}
            // A new name usually keeps the extension.
            onFocus={({ target }) =>
              typed === name && target.setSelectionRange(0, name.replace(/(?<=.)\.\w+$/, '').length)
            }
            onChange={({ target }) => setTyped(target.value)}
          />
        </label>
        <p role="alert">{problem}</p>
        <div className="confirm-buttons">
          <button type="button" onClick={onClose}>{t`Cancel`}</button>
          <button type="submit" disabled={text === ''}>
            {action}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
