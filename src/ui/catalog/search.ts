/** Lab search over titles, keywords, summaries and commands. Every word of the query must match. */
import { nearest } from '../../labs';
import { LAB_INDEX, type LabCard } from '../../labs/catalog-index';

export interface LabMatch {
  readonly lab: LabCard;
  /** Whether the title or the keywords match the whole query. */
  readonly isTopic: boolean;
  /** The command that matches, if nothing else does. Undefined if it would give away a solution. */
  readonly command: string | undefined;
}

/** The weight of each term in a text. */
type Terms = ReadonlyMap<string, number>;

const WEIGHTS = { topic: 6, title: 4, keyword: 8, summary: 2, command: 1 };
/** Keywords are listed by importance, so each one counts less than the one before. */
const KEYWORD_DECAY = 0.85;
const PREFIX_FACTOR = 0.4;
/** Two words in the query's order count for more than the same words apart. */
const PHRASE_FACTOR = 3;
/** A lab that teaches a topic ranks above one that tests it. */
const EXERCISE_FACTOR = 0.5;
const FILLER = new Set('a an and do how i in is my of on the to what with'.split(' '));
const QUERY_WORDS_MAX = 12;

/** Splits at punctuation, except that a flag keeps its dashes. */
const wordsIn = (text: string): string[] =>
  (text.toLowerCase().match(/(?<!\S)--?[a-z][\w-]*|[\p{L}\d]+/gu) ?? []).filter(
    (word) => !FILLER.has(word),
  );

/** Gives the forms of a word one spelling: "cache", "caches" and "caching" all become "cach". */
const stem = (word: string): string =>
  word.length <= 3 || word.startsWith('-')
    ? word
    : word
        .replace(/ies$/, 'y')
        .replace(/(?<!s)s$/, '')
        .replace(/(?<=...)(ing|ed|e)$/, '')
        .replace(/([gnp])\1$/, '$1');

/** Each pair of neighbors is also a term, so that "health check" and "healthcheck" find each other. */
function termsOf(texts: readonly (readonly [string, number])[]): Terms {
  const terms = new Map<string, number>();
  for (const [text, weight] of texts) {
    const words = wordsIn(text);
    const pairs = words.slice(1).map((word, i) => words[i] + word);
    for (const term of [...words, ...pairs].map(stem))
      terms.set(term, Math.max(terms.get(term) ?? 0, weight));
  }
  return terms;
}

/** A flag is also found by its words: `--health-cmd` by "health". */
function commandTerms(command: string): Terms {
  const [name = '', ...flags] = command.split(/ (?=-)/);
  const words = flags.filter((flag) => flag.startsWith('--')).map((flag) => flag.slice(2));
  return termsOf([name, ...flags, ...words].map((text) => [text, WEIGHTS.command]));
}

const DOCUMENTS = LAB_INDEX.map((lab) => {
  const [topic = ''] = lab.title.split(':');
  const topics = [
    termsOf([
      [topic, WEIGHTS.topic],
      [lab.title, WEIGHTS.title],
    ]),
    termsOf(lab.keywords.map((keyword, i) => [keyword, WEIGHTS.keyword * KEYWORD_DECAY ** i])),
  ];
  const texts = [...topics, termsOf([[lab.summary, WEIGHTS.summary]])];
  const commands = lab.commands.map(commandTerms);
  return {
    lab,
    topics,
    texts,
    commands,
    all: [...texts, new Map(commands.flatMap((c) => [...c]))],
  };
});

function weightIn(terms: Terms, word: string): number {
  const exact = terms.get(stem(word));
  if (exact !== undefined || /^-\w$/.test(word)) return exact ?? 0;
  const longer = [...terms].flatMap(([term, weight]) => (term.startsWith(word) ? weight : []));
  return PREFIX_FACTOR * Math.max(0, ...longer);
}

/** The best way to match all the words, each alone or joined to the one before. 0 if there is none. */
function scoreOf(fields: readonly Terms[], words: readonly string[]): number {
  const weight = (word: string) =>
    fields.reduce((sum, terms) => sum + weightIn(terms, word), 0) || -Infinity;
  let [before, best] = [-Infinity, 0];
  for (const [i, word] of words.entries()) {
    const joined = i === 0 ? -Infinity : before + PHRASE_FACTOR * weight(words[i - 1] + word);
    [before, best] = [best, Math.max(best + weight(word), joined)];
  }
  return Math.max(best, 0);
}

/** Returns the matching labs, best first. Equal matches keep the catalog's order. */
export function searchLabs(query: string): LabMatch[] {
  const words = wordsIn(query).slice(0, QUERY_WORDS_MAX);
  const matches = DOCUMENTS.flatMap(({ lab, topics, texts, commands, all }) => {
    const isLesson = lab.kind === 'lesson';
    const score = scoreOf(all, words) * (isLesson ? 1 : EXERCISE_FACTOR);
    if (score === 0) return [];
    const showsCommand = isLesson && scoreOf(texts, words) === 0;
    const command = lab.commands.find((_, i) => showsCommand && scoreOf([commands[i]!], words) > 0);
    const isTopic = scoreOf(topics, words) > 0;
    return { lab, score, isTopic, command: command && withFlagsOf(words, command) };
  });
  return matches.sort((a, b) => b.score - a.score);
}

/** Leaves out the flags that the query doesn't mention. */
const withFlagsOf = (words: readonly string[], command: string): string =>
  command
    .split(' ')
    .filter((part) => !part.startsWith('-') || words.some((word) => part.includes(word)))
    .join(' ');

const VOCABULARY = new Set(
  LAB_INDEX.flatMap(({ title, keywords }) => wordsIn([title, ...keywords].join(' '))),
);

/** For a query without results: its corrected spelling, or else those of its words that have results. */
export function similarQueries(query: string): string[] {
  const hasResults = (text: string) => searchLabs(text).length > 0;
  const words = wordsIn(query)
    .slice(0, QUERY_WORDS_MAX)
    .map((word) => (hasResults(word) ? word : (nearest(word, VOCABULARY) ?? word)));
  return hasResults(words.join(' ')) ? [words.join(' ')] : [...new Set(words)].filter(hasResults);
}
