/** A small browser beside the host. It shows what a port serves right now, and points at that port. */
import { t } from '../../../i18n';
import { useScreen } from '../../state/screen-store';
import './browser.css';
import type { Layout } from './layout';
import { styleOf } from './Objects';

export function Browser({ layout: { boxes } }: { readonly layout: Layout }) {
  const page = useScreen((s) => s.page);
  const [box, arrow] = [boxes.get('browser'), boxes.get('browser-arrow')];
  if (!page || !box) return null;
  const address = `localhost:${page.port}`;
  return (
    <>
      <figure
        className="host-browser"
        aria-label={t`Web page at ${address}`}
        data-error={page.isError}
        data-small={!arrow}
        style={styleOf(box)}
      >
        <code>{address}</code>
        <p aria-live="polite" translate={page.isError ? undefined : 'no'}>
          {page.text}
        </p>
      </figure>
      {arrow && <i className="host-browser-arrow" style={styleOf(arrow)} />}
    </>
  );
}
