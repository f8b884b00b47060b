/** Verification of one translated passage of a lab. Untranslated: the messages are for translators. */
import { proseProblem } from '../../i18n/verify.ts';
import { parser } from '../format/markdown-parser.ts';
import { FORMER_VIEW_NAMES, VIEW_NAMES } from '../lab/screen-names.ts';

const MAX_LENGTH = 5000;

/** The bold names in a passage that open a view. */
export const viewsNamedIn = (text: string): string[] =>
  [...VIEW_NAMES, ...FORMER_VIEW_NAMES]
    .map((name) => `**${name}**`)
    .filter((name) => text.includes(name));

const tokensOf = (text: string) => parser.parseInline(text, {})[0]?.children ?? [];

/** The elements that a passage renders, with their attributes. */
const elementsOf = (text: string) =>
  tokensOf(text)
    .filter(({ tag, type }) => tag !== '' && type !== 'softbreak')
    .map(({ tag, attrs }) => `<${[tag, attrs?.[0]?.[1]].join(' ').trim()}>`);

const showsAsterisks = (text: string) =>
  tokensOf(text).some(({ type, content }) => type === 'text' && content.includes('*'));

function markdownProblem(source: string, translation: string): string | undefined {
  const view = viewsNamedIn(source).find((name) => !translation.includes(name));
  if (view) return `Keep ${view} in English: the page turns it into a button, and translates that`;
  if (showsAsterisks(translation) && !showsAsterisks(source))
    return 'Markdown would show these asterisks: move punctuation and spaces out of the emphasized text';
  const allowed = new Set(elementsOf(source));
  const added = elementsOf(translation).find((element) => !allowed.has(element));
  return added && `The translation adds the markup ${added}`;
}

/** Why a translation can't be shown, if there is a reason. */
export function passageProblem(source: string, translation: string): string | undefined {
  if (Math.max(source.length, translation.length) > MAX_LENGTH)
    return `A passage can have at most ${MAX_LENGTH} characters`;
  if (translation.trim() === '') return 'The translation is blank';
  if (translation.includes('\ufffd')) return 'This text is not UTF-8: save the file as UTF-8';
  const nodesIn = (text: string): string[] => text.match(/(?<![a-z])node\d+/g) ?? [];
  const node = nodesIn(source).find((name) => !nodesIn(translation).includes(name));
  return (
    proseProblem(source, translation) ??
    (node ? `The translation drops the name ${node}` : markdownProblem(source, translation))
  );
}
