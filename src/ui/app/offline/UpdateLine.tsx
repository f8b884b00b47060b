/** The notice that a new version is available. */
import { X } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { Note } from '../../kit/Note.tsx';
import { reopen } from '../../runs/way-back.ts';
import { putOff, takeUpdate, useUpdate } from './updates.ts';
import './offline.css';

export function UpdateLine() {
  const isThere = useUpdate((s) => s.next !== undefined);
  return (
    <div className="update" role="status">
      {isThere && (
        <Note rank="minor">
          {t`A new version is available.`}
          <button
            type="button"
            title={t`Reloads the page and restores this run`}
            onClick={() => void takeUpdate().then(reopen)}
          >{t`Update now`}</button>
          <button type="button" aria-label={t`Later`} title={t`Later`} onClick={putOff}>
            <X size={14} aria-hidden />
          </button>
        </Note>
      )}
    </div>
  );
}
