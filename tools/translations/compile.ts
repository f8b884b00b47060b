/** The interface's catalogs: the messages in the source, joined with a language's PO file. */
import { existsSync, readFileSync } from 'node:fs';
import { translatorOf, type Catalog } from '../../src/i18n/catalog.ts';
import { VALUE } from '../../src/i18n/keys.ts';
import { LANGUAGES, PSEUDO } from '../../src/i18n/languages.ts';
import { PoError, readPo, type Entry } from '../../src/i18n/po.ts';
import { pseudo } from '../../src/i18n/pseudo.ts';
import type { HeldMessages } from '../../src/i18n/standalone.ts';
import { decodeTextFile } from '../../src/host/platform/text-file.ts';
import { memoized, oncePer } from '../../src/lib/base/index.ts';
import { extract, type SourceMessage } from './extract.ts';
import { compile, keyOfPassage, messageProblem } from './icu.ts';
import { readSources } from './syntax.ts';

export const interfaceFile = (language: string) => `src/i18n/locales/${language}/interface.po`;

export const readIfThere = (file: string): string =>
  existsSync(file) ? decodeTextFile(readFileSync(file)) : '';

let extracted: SourceMessage[] | undefined;
export const sourceMessages = (): SourceMessage[] =>
  (extracted ??= extract(readSources(['src', 'workers'], /^(?!src\/testing\/)/)));

function keyOfEntry(entry: Entry): string {
  try {
    return keyOfPassage(entry);
  } catch {
    throw new PoError(entry.line, 'The msgid above this line is damaged. Edit only msgstr.');
  }
}

/** Cached, because a build compiles each language for the page and for every standalone script. */
const entriesIn = memoized(16, readPo);
const translatedByKey = oncePer((entries: readonly Entry[]) => {
  const translated = entries.filter(({ translation }) => translation !== '');
  return new Map(translated.map((entry) => [keyOfEntry(entry), entry]));
});

/** The messages with their entries. A translated message keeps the placeholder names that its translator saw. */
export function withEntries(messages: readonly SourceMessage[], entries: readonly Entry[]) {
  const byKey = translatedByKey(entries);
  return messages.map((message) => {
    const entry = byKey.get(message.key);
    return { ...message, source: entry?.source ?? message.source, entry };
  });
}

/** Accents a message, except for its code. */
function pseudoText(): (text: string) => string {
  let isCode = false;
  return (text) =>
    text.replace(/`|[^`]+/g, (part) => {
      if (part === '`') isCode = !isCode;
      return isCode ? part : pseudo(part);
    });
}

/** Leaves out stale and unverified translations, so those messages stay English. */
export function compileCatalog(
  language: string,
  sources = sourceMessages(),
  po = readIfThere(interfaceFile(language)),
): Catalog {
  const messages: Catalog['messages'] = {};
  for (const { key, source, entry } of withEntries(sources, entriesIn(po))) {
    if (language === PSEUDO) messages[key] = compile(source, source, pseudoText());
    else if (entry && !entry.isStale && !messageProblem(source, entry.translation))
      messages[key] = compile(source, entry.translation);
  }
  const stored = sources.filter(({ key, isStored }) => isStored && key in messages);
  return { language, messages, stored: stored.map(({ key }) => key) };
}

/** The translations of one source file's messages, in every language. */
export function heldMessages(file: string): HeldMessages {
  const own = sourceMessages().filter(({ places }) => places?.includes(file));
  const held: HeldMessages = {};
  for (const language of Object.keys(LANGUAGES)) {
    const translator = translatorOf(compileCatalog(language, own));
    for (const { key } of own) {
      const positions = [...key.split(VALUE).keys()];
      const parts = translator.parts(key, positions) as (string | number)[] | undefined;
      if (parts) (held[key] ??= {})[language] = parts;
    }
  }
  return held;
}
