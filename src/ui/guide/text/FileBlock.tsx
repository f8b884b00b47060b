/** A lab file, which the learner can type in the editor or have the guide write. */
import { Check, FilePen } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import type { LabFile } from '../../../labs/index.ts';
import { openFile } from '../../terminal/editor/editor-store.ts';
import { showError, showCard, showTerminal } from '../../state/page-store.ts';
import './command.css';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { shortPath, useWritten, writeStepFile } from '../steps/step-files.ts';

interface Props {
  readonly file: LabFile;
  readonly isAction?: boolean;
  /** The file's text with colors. */
  readonly text?: ReactNode;
}

export function FileBlock({ file, isAction, text = file.text }: Props) {
  const isWritten = useWritten((files) => files.has(file));
  const isWaiting = useLab(isBusy);
  const name = shortPath(file);
  const edit = () => {
    showTerminal(file.node);
    showCard('terminal');
    openFile(file.node, file.path);
  };
  const write = () => void writeStepFile(file).catch((error: Error) => showError(error.message));
  return (
    <figure className="lab-file" data-action={isAction && !isWritten}>
      <figcaption>
        <code>{name}</code>{' '}
        <span className="command-where" translate="no">
          {file.node}
        </span>
      </figcaption>
      <pre>{text}</pre>
      <p>
        <button
          type="button"
          className="file-write"
          data-written={isWritten}
          disabled={isWaiting}
          onClick={write}
        >
          {isWritten && <Check size={14} aria-hidden />}
          {isWritten ? t`Written` : t`Write it for me`}
          <span className="visually-hidden">: {name}</span>
        </button>
        <button type="button" className="file-edit" onClick={edit}>
          <FilePen size={13} aria-hidden /> {t`Edit`}
          <span className="visually-hidden"> {name}</span>
        </button>
      </p>
    </figure>
  );
}
