/** Marks the first use of each glossary term in a step's HTML. */
import { GLOSSARY } from './glossary';

const ENTRIES = new Map(
  GLOSSARY.flatMap((entry) => entry.words.map((word) => [word.toLowerCase(), entry] as const)),
);
const longestFirst = [...ENTRIES.keys()].toSorted((a, b) => b.length - a.length);
/** Skips quoted words, which may not mean the term. */
const WORDS = new RegExp(`(?<![\\w./-]|&quot;)(${longestFirst.join('|')})(?![\\w/-]|\\.\\w)`, 'gi');

/** Headings, links, buttons, bold text and code are left alone. */
const SKIPPED = /^<(\/?)(code|pre|a|button|strong|h\d)\b/;
const BOLD = /<strong>([^<]*)<\/strong>/g;

/** Takes a step's texts in order. A term in bold is skipped, because the text explains it. */
export function explainWords(texts: readonly string[]): readonly string[] {
  const explained = new Set(
    texts
      .flatMap((html) => [...html.matchAll(BOLD)])
      .flatMap(([, bold = '']) => [...bold.matchAll(WORDS)])
      .map(([word]) => ENTRIES.get(word.toLowerCase())),
  );
  return texts.map((html) => {
    let depth = 0;
    const parts = html.split(/(<[^>]*>)/).map((part) => {
      const [tag, ends] = SKIPPED.exec(part) ?? [];
      if (tag !== undefined) depth += ends === '/' ? -1 : 1;
      return depth > 0 || part.startsWith('<') ? part : part.replace(WORDS, explain);
    });
    return parts.join('');
  });

  function explain(word: string): string {
    const entry = ENTRIES.get(word.toLowerCase())!;
    if (explained.has(entry)) return word;
    explained.add(entry);
    return `<dfn tabindex="0" aria-description="${entry.definition}">${word}</dfn>`;
  }
}
