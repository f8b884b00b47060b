/**
 * The translations of labs, demos and the glossary that the page shows. Components look up a text as they draw
 * it, so nothing else ever sees a translation. English needs only this file.
 */
import { language } from '../../i18n/index.ts';
import type { Lab } from '../lab/lab.ts';
import { tradeNames, type NodePair } from '../lab/trade-names.ts';
import type { Content, Sources } from './load.ts';

let sources: Sources = {};
/** The language that is active, or about to be. */
let wanted = 'en';
const loaded = new Map<string, Content>();

async function load(tag: string): Promise<void> {
  if (tag === 'en') return;
  const asked = sources;
  const content = await (await import('./load.ts')).contentOf(tag, asked);
  if (asked === sources) loaded.set(tag, content);
  else await load(tag);
}

/** Call this before activating a language. */
export function loadContent(tag: string): Promise<void> {
  wanted = tag;
  return load(tag);
}

/** Call this before showing a lab or an external demo. It opens even if its translation can't be loaded. */
export async function loadTranslation(opened: Sources): Promise<void> {
  sources = { ...sources, ...opened };
  await Promise.allSettled([...new Set([language(), wanted])].map(load));
}

/** Call this before showing a draft, whose author must see exactly what they write. */
export function forgetLabTranslation(): void {
  sources = { ...sources, lab: undefined };
  for (const [tag, content] of loaded) loaded.set(tag, { ...content, lab: undefined });
}

const active = () => loaded.get(language());

/** The latest comes first. */
let trades: readonly NodePair[] = [];

/** Call this when the lab follows the learner's choice of nodes, which its translations don't know of. */
export function followTrades(pairs: readonly NodePair[]): void {
  trades = pairs.toReversed();
}

function passage(text: string, [pair, ...earlier] = trades): string | undefined {
  if (!pair || !active()?.lab) return active()?.lab?.find(text);
  const written = passage(tradeNames(text, pair), earlier);
  return passage(text, earlier) ?? (written && tradeNames(written, pair));
}

/** A passage of the open lab, or a built-in lab's title or summary. */
export const labText = (text: string): string => passage(text) ?? active()?.catalog(text) ?? text;

/** A passage of a demo. A caption may have its nodes filled in. */
export const demoText = (text: string): string => active()?.demo(text) ?? text;

/** A passage that may come from either. */
export const demoOrLabText = (text: string): string => active()?.demo(text) ?? labText(text);

export const glossaryText = (text: string): string => active()?.glossary(text) ?? text;

/** The `lang` attribute for a passage of the open lab. */
export const langOf = (text: string): 'en' | undefined =>
  active()?.lab?.isEnglish && passage(text) === undefined ? 'en' : undefined;

/** A built-in lab's translations as files, or none if they can't be downloaded. */
export const translationsOf = (lab: Lab) =>
  import('./load.ts').then(
    (module) => module.builtInTranslations(lab),
    () => [],
  );
