/** The warning that a shared run contains private files or values, with their names. */
import { t } from '../../i18n/index.ts';
import './share.css';

export function PrivateAdditions({ names }: { readonly names: readonly string[] }) {
  if (names.length === 0) return null;
  return (
    <div className="share-mask share-private" role="note">
      <p>
        <b>{t`This run contains private files or values that were added after a drop.`}</b>{' '}
        {t`Anyone who gets the link or the file can read them.`}
      </p>
      <pre tabIndex={0} dir="ltr" translate="no">
        {names.join('\n')}
      </pre>
    </div>
  );
}
