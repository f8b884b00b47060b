/** Export, import and reset of lab progress. */
import { ClipboardList, Download, RotateCcw, Upload } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../i18n/index.ts';
import { forgetLabs, type LabRecords } from '../lab-state/lab-records.ts';
import { offerStoredStep } from '../guide/steps/lab-steps.ts';
import { confirmLoss } from '../kit/controls/confirm-loss.tsx';
import { EvictionWarning } from '../kit/EvictionWarning.tsx';
import { requestPersistence } from '../kit/persistence.ts';
import { setCatalog, setDesk } from '../state/page-store.ts';
import { downloadProgress, importProgress } from '../guide/progress/progress-file.ts';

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
  const reset = async () => {
    const isConfirmed = await confirmLoss({
      question: t`Reset your progress?`,
      loss: t`This deletes your progress in all labs and puzzles, your written answers and your practice schedule. Your saved runs are kept.`,
      action: t`Reset`,
    });
    if (!isConfirmed) return;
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
      {hasProgress && (
        <button type="button" onClick={() => void reset()}>
          <RotateCcw size={14} aria-hidden /> {t`Reset progress`}
        </button>
      )}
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
