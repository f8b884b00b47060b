/** Marks the first use of each glossary term in a step's HTML. */
import { memoized } from '../../../lib/base/index.ts';
import { splitList } from '../../../i18n/words.ts';
import { glossaryText } from '../../../labs/index.ts';
import { escapeHtml } from '../../../labs/markdown.ts';
import { GLOSSARY } from './glossary.ts';

/** Chinese has no spaces, so its characters don't continue a word. */
const LETTER = String.raw`(?!\p{sc=Han})[\p{L}\d_]`;
/** These turn a Chinese term into another word, such as "service" into "server". */
const SUFFIX = '[器商]';

const anyOf = (words: readonly string[]) =>
  words.map((word) => word.replace(/[$()*+.?[-^{|}]/g, '\\$&')).join('|') || '(?!)';

/** The English terms count in every language, because some paragraphs may be untranslated. */
const termsOf = memoized(1, (_language: string) => {
  const entries = new Map(
    GLOSSARY.flatMap((entry) =>
      [...entry.words, ...splitList(glossaryText(entry.words.join(', ')))].map(
        (word) => [word.toLowerCase(), entry] as const,
      ),
    ),
  );
  const longestFirst = [...entries.keys()].toSorted((a, b) => b.length - a.length);
  const chinese = anyOf(longestFirst.filter((word) => /\p{sc=Han}/u.test(word)));
  // Skips quoted words, which may not mean the term.
  const spaced = `(?<!${LETTER}|[«“./-]|&quot;)(?:${anyOf(longestFirst)})(?!${LETTER}|[/-]|\\.\\w)`;
  return { entries, pattern: new RegExp(`(?:${chinese})(?!${SUFFIX})|${spaced}`, 'giu') };
});

/** Headings, links, buttons, bold text and code are left alone. A table would cut the definition off. */
const SKIPPED = /^<(\/?)(code|pre|a|button|strong|table|h\d)\b/;
const BOLD = /<strong>([^<]*)<\/strong>/g;

/** Takes a step's texts in order. A term in bold is skipped, because the text explains it. */
export function explainWords(texts: readonly string[], language = 'en'): readonly string[] {
  const { entries, pattern } = termsOf(language);
  const explained = new Set(
    texts
      .flatMap((html) => [...html.matchAll(BOLD)])
      .flatMap(([, bold = '']) => [...bold.matchAll(pattern)])
      .map(([word]) => entries.get(word.toLowerCase())),
  );
  return texts.map((html) => {
    let depth = 0;
    const parts = html.split(/(<[^>]*>)/).map((part) => {
      const [tag, ends] = SKIPPED.exec(part) ?? [];
      if (tag !== undefined) depth += ends === '/' ? -1 : 1;
      return depth > 0 || part.startsWith('<') ? part : part.replace(pattern, explain);
    });
    return parts.join('');
  });

  function explain(word: string): string {
    const entry = entries.get(word.toLowerCase());
    if (!entry || explained.has(entry)) return word;
    explained.add(entry);
    return `<dfn tabindex="0" aria-description="${escapeHtml(glossaryText(entry.definition))}">${word}</dfn>`;
  }
}
