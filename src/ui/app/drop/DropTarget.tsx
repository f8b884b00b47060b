/** Drag and drop onto the whole page, and the notice with the result. */
import { X } from 'lucide-react';
import { Suspense, lazy, useEffect } from 'react';
import { Note } from '../../kit/Note.tsx';
import { rich } from '../../kit/language.ts';
import { t, translated } from '../../../i18n/index.ts';
import { usePage } from '../../state/page-store.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';
import './archive.css';
import { Withheld } from './DropChoices.tsx';
import { frontNode, setDrop, useDrop } from './drop-store.ts';

const ProjectReport = lazy(async () => ({
  default: (await import('./ProjectReport.tsx')).ProjectReport,
}));

const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;

function useDropping(): void {
  useEffect(() => {
    const over = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      if (useDrop.getState().drop.kind !== 'over') setDrop({ kind: 'over' });
    };
    const leave = (event: DragEvent) => {
      if (event.relatedTarget === null && useDrop.getState().drop.kind === 'over') {
        setDrop({ kind: 'none' });
      }
    };
    const drop = (event: DragEvent) => {
      const { files, items } = event.dataTransfer ?? {};
      if (!files?.[0]) return;
      event.preventDefault();
      // The entries are only readable during the drop event.
      const entries = [...items!].flatMap((item) => item.webkitGetAsEntry() ?? []);
      const file = files[0];
      void import('./take-drop.ts').then(({ takeDrop }) =>
        takeDrop(file, entries, frontTerminal().id),
      );
    };
    // When the element under the pointer changes, `dragenter` decides whether a drop is accepted.
    addEventListener('dragenter', over);
    addEventListener('dragover', over);
    addEventListener('dragleave', leave);
    addEventListener('drop', drop);
    return () => {
      removeEventListener('dragenter', over);
      removeEventListener('dragover', over);
      removeEventListener('dragleave', leave);
      removeEventListener('drop', drop);
    };
  }, []);
}

export function DropTarget() {
  useDropping();
  const drop = useDrop((s) => s.drop);
  const isSharing = usePage((s) => s.shareOpen);
  // The report would cover the buttons of Share.
  if (drop.kind === 'none' || (drop.kind === 'loaded' && isSharing)) return null;
  if (drop.kind === 'over') {
    return (
      <div className="drop-over">
        <p>
          {rich`Drop to add it to ${<b translate="no">{frontNode()}</b>}`}
          <small>{t`a lab, a project folder, an image archive, or any other file`}</small>
        </p>
      </div>
    );
  }
  return (
    <Note
      className="drop-told"
      subject={drop.kind}
      role={drop.kind === 'loading' || drop.kind === 'loaded' ? 'status' : 'alert'}
    >
      {drop.kind === 'loading' && <p>{t`Loading ${drop.name}…`}</p>}
      {drop.kind === 'loaded' && (
        <div className="drop-result">
          <p>{drop.text}</p>
          {drop.withheld && <Withheld {...drop.withheld} />}
          {drop.problem && <p role="alert">{drop.problem}</p>}
          {drop.openLesson && (
            <button type="button" className="drop-try" onClick={drop.openLesson}>
              {t`Open the Markdown files as a lesson`}
            </button>
          )}
          {drop.tryStack && (
            <button
              type="button"
              className="drop-try"
              onClick={drop.tryStack}
            >{t`What would break this stack?`}</button>
          )}
          {drop.breakStore && (
            <button type="button" className="drop-try" onClick={drop.breakStore}>
              {t`Break it as a replicated store`}
            </button>
          )}
          <Suspense>{drop.services && <ProjectReport services={drop.services} />}</Suspense>
        </div>
      )}
      {drop.kind === 'failed' && <p>{drop.text}</p>}
      {drop.kind === 'refused' && (
        <p>
          {rich`${<b translate="no">{drop.name}</b>} was rejected, and nothing was changed: ${translated(drop.text)}.`}
        </p>
      )}
      <button type="button" aria-label={t`Close`} onClick={() => setDrop({ kind: 'none' })}>
        <X size={14} aria-hidden />
      </button>
    </Note>
  );
}
