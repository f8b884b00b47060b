/** Export, import and reset of lab progress. */
import { ClipboardList, Download, RotateCcw, Upload } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../i18n';
import { forgetLabs, type LabRecords } from '../lab-state/lab-records';
import { offerStoredStep } from '../guide/steps/lab-steps';
import { EvictionWarning } from '../kit/EvictionWarning';
import { requestPersistence } from '../kit/persistence';
import { setCatalog, setDesk } from '../state/page-store';
import { downloadProgress, importProgress } from '../guide/progress/progress-file';

interface Props {
  readonly records: LabRecords;
  readonly onChange: () => void;
}

export function ProgressFooter({ records, onChange }: Props) {
  const [result, setResult] = useState<{ text: string; role: 'status' | 'alert' }>();
  const hasProgress = Object.keys(records).length > 0;
  const importFile = async (file: File) => {
    try {
      setResult({ text: await importProgress(file), role: 'status' });
      requestPersistence();
      void offerStoredStep();
      onChange();
    } catch (error) {
      const text = t`${file.name} was not imported: ${(error as Error).message}.`;
      setResult({ text, role: 'alert' });
    }
  };
  const reset = () => {
    forgetLabs();
    setResult({ text: t`Your progress was reset.`, role: 'status' });
    onChange();
  };
  return (
    <footer>
      <span>{t`Your progress is saved in this browser.`}</span>
      {hasProgress && (
        <button type="button" onClick={downloadProgress}>
          <Download size={14} aria-hidden /> {t`Export progress`}
        </button>
      )}
      <label>
        <Upload size={14} aria-hidden /> {t`Import progress`}
        <input
          type="file"
          className="visually-hidden"
          accept=".json,application/json"
          onChange={({ target }) => {
            if (target.files?.[0]) void importFile(target.files[0]);
            target.value = '';
          }}
        />
      </label>
      {hasProgress && <Reset onConfirm={reset} />}
      <button type="button" onClick={openAssignments}>
        <ClipboardList size={14} aria-hidden /> {t`My assignments`}
      </button>
      {result && <p role={result.role}>{result.text}</p>}
      {hasProgress && <EvictionWarning what={t`your progress`} />}
    </footer>
  );
}

function openAssignments(): void {
  setCatalog(false);
  setDesk('open');
}

function Reset({ onConfirm }: { readonly onConfirm: () => void }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <button type="button" aria-expanded={isAsking} onClick={() => setAsking(!isAsking)}>
        <RotateCcw size={14} aria-hidden /> {t`Reset progress`}
      </button>
      {isAsking && (
        <div role="alert">
          {t`Reset your progress in all labs? Your saved runs are kept.`}
          <button type="button" onClick={onConfirm}>{t`Reset`}</button>
          <button type="button" onClick={() => setAsking(false)}>{t`Cancel`}</button>
        </div>
      )}
    </>
  );
}
