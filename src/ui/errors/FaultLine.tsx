/** A status line for contained Drydock bugs that aren't reported anywhere else. */
import { X } from 'lucide-react';
import { t } from '../../i18n/index.ts';
import { useTurn } from '../kit/Note.tsx';
import { CopyReport } from './CopyReport.tsx';
import { closeFaults, faultText, useFaults } from '../state/fault-store.ts';
import './faults.css';

export function FaultLine() {
  const faults = useFaults((s) => s.faults);
  const closed = useFaults((s) => s.closed);
  const open = faults.filter((fault) => !closed.has(fault));
  const hasTurn = useTurn(open.length > 0 ? `${open.length}` : undefined, 'urgent');
  const last = hasTurn ? open.at(-1) : undefined;
  // Always rendered: screen readers only announce changes to a live region that already exists.
  return (
    <div className="fault-line" role="status" data-open={last !== undefined}>
      {last && (
        <>
          <i aria-hidden />
          <p>
            {open.length > 1 && <>{t`${open.length} errors. The latest:`} </>}
            {faultText(last)}. <span>{t`Everything else is still running.`}</span>
          </p>
          <CopyReport key={open.length} />
          <button type="button" aria-label={t`Dismiss this notice`} onClick={closeFaults}>
            <X size={14} aria-hidden />
          </button>
        </>
      )}
    </div>
  );
}
