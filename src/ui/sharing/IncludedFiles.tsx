/** The list of the files that a shared run contains. */
import { form, formatNumber, plural } from '../../i18n/index.ts';
import './share.css';

/** A longer list starts closed. */
const OPEN_MAX = 5;

export function IncludedFiles({ files }: { readonly files: readonly string[] }) {
  if (files.length === 0) return null;
  const count = formatNumber(files.length);
  return (
    <details className="share-files" open={files.length <= OPEN_MAX}>
      <summary>
        {plural(
          files.length,
          form`It includes ${count} file that was dropped or saved, even if it was deleted later`,
          form`It includes ${count} files that were dropped or saved, even those deleted later`,
        )}
      </summary>
      <pre tabIndex={0} dir="ltr" translate="no">
        {files.join('\n')}
      </pre>
    </details>
  );
}
