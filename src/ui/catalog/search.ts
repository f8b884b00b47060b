/** Lab search over titles, keywords, summaries, commands and error messages. */
import { english, language, translated } from '../../i18n/index.ts';
import { memoized } from '../../lib/base/index.ts';
import { splitList, wordsOf } from '../../i18n/words.ts';
import { labText } from '../../labs/index.ts';
import { distance, nearest } from '../../lib/base/index.ts';
import { LAB_INDEX, type LabCard } from '../../labs/built-in/catalog-index.ts';
import { commandsIn } from '../../labs/built-in/lab-card.ts';
import { ERROR_MESSAGES } from './errors.generated.ts';
import { SYNONYMS } from './synonyms.ts';

export interface LabMatch {
  readonly lab: LabCard;
  /** Whether the title or the keywords match the whole query. */
  readonly isTopic: boolean;
  /** The command that matches, if nothing else does. Undefined if it would give away a solution. */
  readonly command: string | undefined;
  /** The query that matched, if the one that was typed has no results. */
  readonly correction?: string;
}

/** The weight of each term in a text. */
type Terms = ReadonlyMap<string, number>;

const WEIGHTS = {
  topic: 6,
  title: 4,
  keyword: 8,
  summary: 2,
  command: 1,
  error: 0.5,
  wholeError: 40,
};
/** Keywords are listed by importance, so each one counts less than the one before. */
const KEYWORD_DECAY = 0.85;
const PREFIX_FACTOR = 0.4;
/** Two words in the query's order count for more than the same words apart. */
const PHRASE_FACTOR = 3;
/** A lab that teaches a topic ranks above one that tests it. */
const EXERCISE_FACTOR = 0.5;
// translators: Words that search ignores. List your language's own, separated by spaces.
const FILLER = english`a an and do how i in is my of on the to what with`;
const QUERY_WORDS_MAX = 12;
const QUERY_LENGTH_MAX = 1000;
/** With more typos than this, a word is close to unrelated ones. */
const LETTERS_PER_TYPO = 4;

const fillerOf = memoized(2, (own: string) => new Set(wordsOf(`${FILLER} ${own}`)));

function wordsIn(text: string): string[] {
  const filler = fillerOf(translated(FILLER));
  return wordsOf(text).filter((word) => !filler.has(word));
}

/** A lab's keywords in the active language. */
const keywordsOf = ({ keywords }: LabCard): string[] => splitList(labText(keywords.join(', ')));

/** Learners also search with the English terms. */
const inBothLanguages = (text: string) => [...new Set([text, labText(text)])];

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

function documentOf(lab: LabCard) {
  const topics = [
    termsOf(
      inBothLanguages(lab.title).flatMap((title) => [
        [title.split(/[:：]/)[0]!, WEIGHTS.topic] as const,
        [title, WEIGHTS.title] as const,
      ]),
    ),
    termsOf(
      [lab.keywords, keywordsOf(lab)].flatMap((keywords) =>
        keywords.map((keyword, i) => [keyword, WEIGHTS.keyword * KEYWORD_DECAY ** i] as const),
      ),
    ),
  ];
  const errors = ERROR_MESSAGES[lab.id] ?? [];
  const texts = [
    ...topics,
    termsOf(inBothLanguages(lab.summary).map((summary) => [summary, WEIGHTS.summary])),
    termsOf(errors.map((error) => [error, WEIGHTS.error])),
  ];
  const commands = lab.commands.map(commandTerms);
  return {
    lab,
    errors: errors.map(wordsIn),
    topics,
    texts,
    commands,
    all: [...texts, new Map(commands.flatMap((c) => [...c]))],
  };
}

const indexOf = memoized(1, (_language: string) => ({
  documents: LAB_INDEX.map(documentOf),
  vocabulary: new Set(
    [
      ...LAB_INDEX.flatMap((lab) => [
        ...inBothLanguages(lab.title),
        ...lab.keywords,
        ...keywordsOf(lab),
      ]),
      ...LAB_INDEX.flatMap(({ commands }) => commands),
      ...Object.values(ERROR_MESSAGES).flat(),
    ].flatMap(wordsIn),
  ),
}));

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
  let before = -Infinity;
  let best = 0;
  for (const [i, word] of words.entries()) {
    const joined = i === 0 ? -Infinity : before + PHRASE_FACTOR * weight(words[i - 1] + word);
    [before, best] = [best, Math.max(best + weight(word), joined)];
  }
  return Math.max(best, 0);
}

/** Whether a pasted error contains the message, whose words may have a name or an ID between them. */
const quotes = (pasted: string, message: readonly string[]): boolean =>
  new RegExp(`\\b${message.join(' (?:\\S+ )?')}\\b`).test(pasted);

/** The labs that match every word, or whose error message is among the words. */
function matchesOf(typed: readonly string[]) {
  const words = typed.slice(0, QUERY_WORDS_MAX);
  return indexOf(language()).documents.flatMap(({ lab, errors, topics, texts, commands, all }) => {
    const isLesson = lab.kind === 'lesson';
    const quoted = errors.filter((error) => quotes(typed.join(' '), error)).flat().length;
    const score =
      scoreOf(all, words) * (isLesson ? 1 : EXERCISE_FACTOR) + quoted * WEIGHTS.wholeError;
    if (score === 0) return [];
    const showsCommand = isLesson && scoreOf(texts, words) === 0;
    const command = lab.commands.find((_, i) => showsCommand && scoreOf([commands[i]!], words) > 0);
    const isTopic = scoreOf(topics, words) > 0;
    return { lab, score, isTopic, command: command && withFlagsOf(words, command) };
  });
}

const synonymOf = (word: string) => SYNONYMS.get(word) ?? SYNONYMS.get(stem(word));

function matchesWithSynonyms(words: readonly string[]): LabMatch[] {
  const spelled = words.flatMap((word) => wordsIn(synonymOf(word) ?? word));
  // An abbreviation also starts unrelated words ("ha", "hand"), so its meaning ranks first.
  const readings = words.some(synonymOf) ? [spelled, words] : [words];
  return readings
    .flatMap((reading) => matchesOf(reading).sort((a, b) => b.score - a.score))
    .filter(({ lab }, i, all) => all.findIndex((other) => other.lab === lab) === i);
}

/** Returns the matching labs, best first. Equal matches keep the catalog's order. */
export function searchLabs(query: string): LabMatch[] {
  const words = wordsIn(query.slice(0, QUERY_LENGTH_MAX));
  const matches = matchesWithSynonyms(words);
  if (matches.length > 0) return matches;
  // The arguments of a pasted command are the user's own, so only its name and flags count.
  const [command] = /^docker .* -/.test(words.join(' ')) ? commandsIn([words.join(' ')]) : [];
  const guess = corrected(command ? wordsIn(command) : words);
  return matchesWithSynonyms(guess).map((match) => ({
    ...match,
    isTopic: false,
    correction: guess.join(' '),
  }));
}

/** Leaves out the flags that the query doesn't mention. */
const withFlagsOf = (words: readonly string[], command: string): string =>
  command
    .split(' ')
    .filter((part) => !part.startsWith('-') || words.some((word) => part.includes(word)))
    .join(' ');

const hasResults = (word: string) => matchesWithSynonyms([word]).length > 0;

function correctedWord(word: string): string {
  const near = hasResults(word) ? undefined : nearest(word, indexOf(language()).vocabulary);
  return near && distance(word, near) <= word.length / LETTERS_PER_TYPO ? near : word;
}

const corrected = (words: readonly string[]) => words.slice(0, QUERY_WORDS_MAX).map(correctedWord);

/** For a query without results: those of its words that have results. One Chinese character is no help. */
export const similarQueries = (query: string): string[] =>
  [...new Set(corrected(wordsIn(query)))].filter(
    (word) => !/\p{sc=Han}/u.test(word) && hasResults(word),
  );
