/** Export and import of lab progress. */
import { Download, Upload } from 'lucide-react';
import { useState } from 'react';
import { offerStoredStep } from '../guide/lab-store';
import { requestPersistence } from '../runs/persistence';
import { download } from '../share/download';
import { exportProgress, importProgress, PROGRESS_FILE } from './progress-file';

interface Props {
  readonly hasProgress: boolean;
  readonly onImported: () => void;
}

export function ProgressButtons({ hasProgress, onImported }: Props) {
  const [result, setResult] = useState<{ text: string; role: 'status' | 'alert' }>();
  const importFile = async (file: File) => {
    try {
      setResult({ text: await importProgress(file), role: 'status' });
      requestPersistence();
      offerStoredStep();
      onImported();
    } catch (error) {
      const text = `${file.name} was not imported: ${(error as Error).message}.`;
      setResult({ text, role: 'alert' });
    }
  };
  return (
    <div className="map-progress">
      {hasProgress && (
        <button
          type="button"
          onClick={() => download(PROGRESS_FILE, exportProgress(), 'application/json')}
        >
          <Download size={14} aria-hidden /> Export progress
        </button>
      )}
      <label>
        <Upload size={14} aria-hidden /> Import progress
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
      {result && <span role={result.role}>{result.text}</span>}
    </div>
  );
}
