/**
 * Renders a lab's Markdown. Raw HTML is shown as text. A view's name in bold becomes a button that opens the view.
 */
import { language } from '../../../i18n/index.ts';
import { useLanguage } from '../../kit/language.ts';
import { labText, langOf } from '../../../labs/index.ts';
import { useMemo, type KeyboardEvent, type MouseEvent } from 'react';
import { escapeHtml, hasTables, htmlWithTables, markdownHtml } from '../../../labs/markdown.ts';
import { VIEW_LINKS } from '../../views/links.ts';
import { showCard } from '../../state/page-store.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { openLocalLink } from '../../terminal/web/open-link.ts';
import { withLocalLinks } from './local-links.ts';
import { plainHtml } from './plain-html.ts';
import { withStackedTables } from './stacked-tables.ts';

const NAMES = new RegExp(`<strong>(${[...VIEW_LINKS.keys()].join('|')})</strong>`, 'g');

/** Opens the first view that a text names, as a click on it would. */
export function openNamedView(markdown: string): void {
  const [[, name = ''] = []] = markdownHtml(markdown).matchAll(NAMES);
  VIEW_LINKS.get(name)?.open();
}

const titleOf = (name: string) => (language() === 'en' ? name : VIEW_LINKS.get(name)!.title());

/** A wide table scrolls, also by keyboard. A site's policy may block the style that aligns a cell. */
const withPlainTables = (html: string) =>
  html
    .replaceAll('<table>', '<table tabindex="0">')
    .replace(/<(t[hd]) style="text-align:/g, '<$1 class="');

export function htmlOf(
  markdown: string,
  { isForeign, format }: { readonly isForeign: boolean; readonly format: number | undefined },
  say = labText,
): string {
  const translate = (text: string) => ({
    text: say(text),
    lang: say(text) === text ? langOf(text) : undefined,
  });
  const isRich = hasTables({ format });
  const made = isRich
    ? withPlainTables(htmlWithTables(markdown, translate, isForeign))
    : markdownHtml(markdown, translate);
  const fitted = withStackedTables(isForeign ? plainHtml(made, isRich) : made);
  return withViewButtons(isForeign ? withLocalLinks(fitted) : fitted);
}

export function withViewButtons(html: string): string {
  return html.replace(
    NAMES,
    (_, name: string) =>
      `<button type="button" value="${name}">${escapeHtml(titleOf(name))}</button>`,
  );
}

interface Props {
  readonly markdown: string;
  /** Translates one paragraph. */
  readonly say?: typeof labText;
}

export function Prose({ markdown, say }: Props) {
  const isForeign = useLab((s) => s.isForeign);
  const format = useLab((s) => s.lab.format);
  const active = useLanguage();
  const html = useMemo(
    () => htmlOf(markdown, { isForeign, format }, say),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `say` depends on the language
    [markdown, isForeign, format, say, active],
  );
  return <ProseHtml html={html} />;
}

export function ProseHtml({ html }: { readonly html: string }) {
  return (
    <div
      className="prose"
      onClick={open}
      onKeyDown={leaveWord}
      dangerouslySetInnerHTML={{ __html: html }}
    />
  );
}

/** Escape closes a glossary definition. */
function leaveWord({ key, target }: KeyboardEvent): void {
  if (key === 'Escape' && target instanceof HTMLElement) target.blur();
}

function open({ target }: MouseEvent): void {
  const button = (target as Element).closest('button');
  const address = button?.dataset['address'];
  if (address) return openLocalLink(address);
  // The button's text may have been translated.
  const link = VIEW_LINKS.get(button?.value ?? '');
  if (!link) return;
  link.open();
  showCard('canvas');
}
