/** Random-looking text, such as a token, a key or a hash. When in doubt, text is random. */
import { COMMON_PAIRS, ENDING, KNOWN_WORDS } from './vocabulary.ts';

/** Whether a text is public anyway, which makes it an ordinary word however it looks. */
export type IsPublic = (text: string) => boolean;

/** Few words and numbers are this long, and few tokens are shorter. */
const LONG = 12;
const RUN = /[\p{L}\p{N}]+/gu;
const PIECE = /[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;
/** Names, paths and addresses don't have these between their words. */
const SYMBOLS = /[!#$%^&*?~|<>+`(){}]/g;
/** Codes that are written in groups, as in `ABCD-EFGH-IJKL`. */
const GROUPS = /(?<![a-z\d])[a-z\d]{4,6}(?:[ _-][a-z\d]{4,6}){2,}(?![a-z\d])/gi;
/** The JVM's options, as in `-XX:+UseG1GC` and `-Xmx512m`. */
const JVM_OPTION = /-XX:[+-]?(?:Use(?:G1|Z)GC)?|-X(?:m[xsn]|ss)\d{1,6}[kmg]\b/gi;

export const isKnownWord = (word: string): boolean => KNOWN_WORDS.has(word.toLowerCase());

function rarePairs(piece: string): number {
  if (isKnownWord(piece) || /^\d/.test(piece)) return 0;
  const word = piece.toLowerCase();
  let count = 0;
  for (let i = 2; i <= word.length; i++) if (!COMMON_PAIRS.has(word.slice(i - 2, i))) count++;
  return count;
}

/** The number of things in a run of letters and digits that a word wouldn't have. */
function oddities(run: string): number {
  if (isKnownWord(run) || /^v?\d+$|^\d+([kmgt]i?b?|m?s|[hd])$/i.test(run)) return 0;
  const pieces = run.match(PIECE) ?? [];
  const rare = pieces.reduce((sum, piece) => sum + rarePairs(piece), 0);
  // An abbreviation has any letters.
  if (pieces.length <= 1) return run.length <= 3 ? Math.min(rare, 1) : rare;
  const isWord = (piece = '') => /^[a-z]{3}/i.test(piece) || isKnownWord(piece);
  // A number may follow a word, as in `php84`.
  const breaks = pieces.filter(
    (piece, i) => i > 0 && !(isWord(pieces[i - 1]) && (isWord(piece) || /^\d/.test(piece))),
  );
  return rare + breaks.length;
}

function isLongWord(run: string): boolean {
  if (/^\d+$/.test(run))
    return /^[1-9]\d{0,14}$/.test(run) && (+run % 1e9 === 0 || +run % 2 ** 30 === 0);
  if (/^[A-Z]?[a-z]+$|^[A-Z]+$/.test(run))
    return run.length <= 18 && ENDING.test(run.toLowerCase()) && oddities(run) <= 1;
  const pieces = run.match(PIECE) ?? [];
  const isWord = (piece: string) => /^[a-z]{3,11}$/i.test(piece) && /[aeiouy]/i.test(piece);
  return (
    pieces.join('') === run &&
    pieces.every((piece) => isKnownWord(piece) || isWord(piece) || isLongWord(piece)) &&
    oddities(run) === 0
  );
}

/** Tokens may have separators, so this adds up the oddities between two real words. */
function isRandomChunk(chunk: string, isPublic: IsPublic): boolean {
  let start = 0;
  let end = 0;
  let odd = 0;
  const isToken = (to: number) => to - start >= LONG && odd >= Math.max(2, (to - start) / 12);
  for (const { 0: run, index } of chunk.matchAll(RUN)) {
    const own = run.length > 64 ? Infinity : oddities(run);
    const isKnown = run.length >= 4 && (isKnownWord(run) || (isUnusual(run) && isPublic(run)));
    if (!isKnown && run.length >= LONG && (own === Infinity || !isLongWord(run))) return true;
    if (!isKnown && run.length >= 6 && own >= 3 && /\d|[a-z][A-Z]/.test(run)) return true;
    if (end > 0) odd += chunk.slice(end, index).match(SYMBOLS)?.length ?? 0;
    end = index + run.length;
    if (isKnown || (run.length >= 9 && own === 0 && /^[A-Z]?[a-z]+$/.test(run))) {
      if (isToken(index - 1)) return true;
      [start, odd] = [end + 1, 0];
    } else {
      odd += own;
      if (isToken(end)) return true;
    }
  }
  return isToken(chunk.length);
}

function isCode(groups: string, isPublic: IsPublic): boolean {
  const runs = groups.split(/[ _-]/);
  if (runs.some((run) => run.length !== runs[0]!.length)) return false;
  const odd = runs.reduce((sum, run) => sum + (isPublic(run) ? 0 : oddities(run)), 0);
  return groups.includes(' ') ? odd >= runs.length - 1 : odd > 0 || /^[\d_-]+$/.test(groups);
}

const isUnusual = (run: string) => run.length >= LONG || oddities(run) > 0;

/** The words of a text that `looksRandom` may ask about. */
export const unusualWords = (text: string): string[] =>
  (text.match(RUN) ?? []).filter((run) => run.length >= 4 && !isKnownWord(run) && isUnusual(run));

/** Whether any part of a text looks random. */
export function looksRandom(text: string, isPublic: IsPublic = () => false): boolean {
  const rest = text.replace(JVM_OPTION, ' ');
  return (
    (rest.match(GROUPS) ?? []).some((groups) => isCode(groups, isPublic)) ||
    rest
      .split(/\s+|:\/\/|,(?=\w+[:,])|[?&](?=[a-zA-Z_]{3,}=)/)
      .some((chunk) => isRandomChunk(chunk, isPublic))
  );
}
