/** The button that downloads a lab's folder. */
import { Download } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { announce, downloadFrom } from '../../terminal/editor/downloads.ts';
import { shortPath } from '../steps/step-files.ts';

export function TakeHome({ path }: { readonly path: string }) {
  return (
    <button
      type="button"
      className="guide-on"
      onClick={() => announce(downloadFrom({ node: 'node1', path, isProject: true }))}
    >
      <strong>{t`Download ${shortPath({ path })}`}</strong>
      <Download size={16} aria-hidden />
    </button>
  );
}
