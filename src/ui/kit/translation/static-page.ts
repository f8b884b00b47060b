/**
 * The script that translates static HTML. It is a classic script, so it also runs in files and sandboxed frames.
 */
import { languageFor, tagFor } from '../../../i18n/standalone.ts';
import type { LANGUAGE_KEY } from './choice.ts';
import { staticTexts, type StaticText } from './static-texts.ts';

function remembered(): string | null {
  try {
    return localStorage.getItem('drydock.language' satisfies typeof LANGUAGE_KEY);
  } catch {
    return null;
  }
}

const query = new URLSearchParams(location.search);
const fallback = query.has('embed') ? 'en' : (remembered() ?? 'auto');
const language = languageFor(query.get('lang') || fallback);
const texts = staticTexts(tagFor(language));
const code = (textContent: string) =>
  Object.assign(document.createElement('code'), { textContent });

for (const element of document.querySelectorAll<HTMLElement>('[data-text]')) {
  const parts = texts[element.dataset['text'] as StaticText].split('`');
  element.replaceChildren(...parts.map((part, i) => (i % 2 === 1 ? code(part) : part)));
  element.lang = language;
}
