/** A small browser beside the host. It shows what a port serves right now, and points at that port. */
import { t } from '../../../i18n/index.ts';
import { useScreen } from '../../state/screen-store.ts';
import './browser.css';
import type { Layout } from './layout.ts';
import { styleOf } from './Objects.tsx';

/** A wider page is zoomed out, but no further than this. */
const MIN_ZOOM = 0.35;
const MARGIN_PX = 16;

/** The frame runs no scripts, so this applies the styles that `hideInlineCode` hid, and fits the page's width. */
function present(frame: HTMLIFrameElement): void {
  const page = frame.contentDocument;
  const view = page?.defaultView;
  if (!page || !view) return;
  // untranslated: CSS selectors
  for (const { textContent } of page.querySelectorAll('noframes[data-drydock-sheet]')) {
    const sheet = new view.CSSStyleSheet();
    sheet.replaceSync(textContent);
    page.adoptedStyleSheets.push(sheet);
  }
  for (const element of page.querySelectorAll<HTMLElement>('[data-drydock-style]'))
    element.style.cssText = element.dataset['drydockStyle'] ?? '';
  const root = page.documentElement;
  root.style.scrollbarWidth = 'none';
  const { clientWidth, scrollWidth } = root;
  if (scrollWidth > clientWidth)
    root.style.zoom = String(Math.max(MIN_ZOOM, clientWidth / (scrollWidth + 2 * MARGIN_PX)));
  frame.dataset['ready'] = 'true';
}

export function Browser({ layout: { boxes } }: { readonly layout: Layout }) {
  const page = useScreen((s) => s.page);
  const box = boxes.get('browser');
  const arrow = boxes.get('browser-arrow');
  if (!page || !box) return null;
  const address = `localhost:${page.port}`;
  // Below the host there is room for only a line of text.
  const html = arrow && page.html;
  return (
    <>
      <figure
        className="host-browser nopan"
        aria-label={t`Web page at ${address}`}
        data-error={page.isError}
        data-small={!arrow}
        style={styleOf(box)}
        onClick={(event) => event.stopPropagation()}
      >
        <code>{address}</code>
        {html && (
          <iframe
            key={html}
            title={address}
            aria-hidden
            tabIndex={-1}
            sandbox="allow-same-origin"
            srcDoc={html}
            onLoad={({ currentTarget }) => present(currentTarget)}
          />
        )}
        <p
          className={html && 'visually-hidden'}
          aria-live="polite"
          translate={page.isError ? undefined : 'no'}
        >
          {page.text}
        </p>
      </figure>
      {arrow && <i className="host-browser-arrow" style={styleOf(arrow)} />}
    </>
  );
}
