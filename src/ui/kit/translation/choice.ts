/** The choice of a language: by the menu or `?lang=`, else as on the last visit, else by the browser. */
import { createStore } from 'zustand/vanilla';
import { activate, language, LANGUAGES, matchLanguage, PSEUDO } from '../../../i18n/index.ts';
import { CATALOGS } from './catalogs.ts';

export const LANGUAGE_KEY = 'drydock.language';
const RIGHT_TO_LEFT = /^(ar|fa|he|ur)\b/;
/** The page starts in English if a catalog takes longer than this, and switches when it arrives. */
const PATIENCE_MS = 5000;

export interface Trouble {
  readonly kind: 'unknown' | 'failed';
  readonly tag: string;
}

export const languageTrouble = createStore<Trouble | undefined>(() => undefined);
export const dismissTrouble = (): void => languageTrouble.setState(undefined, true);

type Loader = (language: string) => Promise<unknown>;
const loaders: Loader[] = [];
/** The latest request, which wins over slower downloads. */
let wanted = 'en';
/** Whether a person asked for the language, instead of the browser. */
let isChosen = false;
let isEmbedded = false;
const offered = new Set(['en', ...Object.keys(LANGUAGES)]);

/** The menu's languages. They include the pseudo-language on a page that has shown it. */
export const offeredLanguages = (): string[] => [...offered];

/** Adds a download that must finish before a language other than English is shown. */
export const loadWithLanguage = (loader: Loader): void => void loaders.push(loader);

async function load(tag: string) {
  const [{ catalog }] = await Promise.all([
    CATALOGS[tag]!(),
    ...loaders.map((loader) => loader(tag)),
  ]);
  // The build doesn't fetch this chunk ahead (errors/fetch-first.ts), so a failed import couldn't be tried again.
  const { translatorOf } = await import('../../../i18n/catalog.ts');
  return translatorOf(catalog);
}

async function show(tag: string): Promise<void> {
  wanted = tag;
  if (tag === language()) return;
  const translator = tag === 'en' ? undefined : await load(tag).catch(() => null);
  if (tag !== wanted) return;
  if (translator === null) return languageTrouble.setState({ kind: 'failed', tag });
  document.documentElement.lang = tag;
  document.documentElement.dir = RIGHT_TO_LEFT.test(tag) ? 'rtl' : 'ltr';
  offered.add(tag);
  activate(translator);
}

const browserLanguage = () => navigator.languages.map(matchLanguage).find(Boolean) ?? 'en';

function remembered(): string | undefined {
  try {
    return matchLanguage(
      sessionStorage.getItem(LANGUAGE_KEY) ?? localStorage.getItem(LANGUAGE_KEY) ?? '',
    );
  } catch {
    return undefined;
  }
}

/** Returns whether the choice was stored. The pseudo-language lasts only as long as its tab. */
function remember(tag: string): boolean {
  if (isEmbedded) return false;
  try {
    sessionStorage.removeItem(LANGUAGE_KEY);
    (tag === PSEUDO ? sessionStorage : localStorage).setItem(LANGUAGE_KEY, tag);
    return true;
  } catch {
    return false;
  }
}

/**
 * Follows the value of a `lang` option: a language tag, `auto` for the browser's language, or '' for the default.
 */
export function askForLanguage(option: string): Promise<void> {
  dismissTrouble();
  if (option.toLowerCase() === 'auto') return show(browserLanguage());
  const asked = matchLanguage(option);
  if (asked) remember(asked);
  else if (option !== '') languageTrouble.setState({ kind: 'unknown', tag: option.slice(0, 35) });
  const chosen = asked ?? (isEmbedded ? 'en' : remembered());
  isChosen = chosen !== undefined;
  return show(chosen ?? browserLanguage());
}

/**
 * Resolves when the page can be drawn. An embed is part of somebody else's text, so it is English unless its
 * author says otherwise, and it stores nothing.
 */
export function startLanguage(isEmbed: boolean): Promise<void> {
  isEmbedded = isEmbed;
  return Promise.race([
    askForLanguage(new URLSearchParams(location.search).get('lang') ?? ''),
    new Promise<void>((resolve) => setTimeout(resolve, PATIENCE_MS)),
  ]);
}

/** Follows a choice in the menu, which a reload keeps. */
export function chooseLanguage(tag: string): void {
  const address = new URL(location.href);
  if (!remember(tag) || address.searchParams.has('lang')) {
    address.searchParams.set('lang', tag);
    history.replaceState(history.state, '', address);
  }
  void askForLanguage(tag);
}

/** Sets whether the browser's language applies, or English. A person's choice overrides both. */
export function followBrowserLanguage(follows: boolean): void {
  if (!isChosen) void show(follows ? browserLanguage() : 'en');
}
