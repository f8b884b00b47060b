/**
 * The structure of check sentences, for the lab editor's highlighting and completion.
 * Untranslated: its strings are lab syntax.
 */
import { ALL_CONDITIONS, SENTENCES } from '../../sim/conditions/index.ts';
import { VOLUME_SENTENCE } from '../../sim/script/index.ts';
import { FORMAT_2_SENTENCES } from '../format/check.ts';

/** Example check sentences for alternative wordings. `SENTENCES` has only one example for each pattern. */
const VARIANTS = [
  'volume data exists on node1',
  'volume data is gone from node1',
  'container web is gone from node1',
  'container web mounts /root/site on node1',
  'container web is not in network front on node1',
  'image app:1 is gone from node1',
  'network front is gone from node1',
  'service web is gone',
  'config site exists',
];

export const SENTENCE_EXAMPLES: readonly string[] = [
  ...[...SENTENCES, ...FORMAT_2_SENTENCES].map(([example]) => example),
  ...VARIANTS,
];

const PATTERNS = [
  ...[...ALL_CONDITIONS, ...FORMAT_2_SENTENCES].map(([, pattern]) => pattern),
  VOLUME_SENTENCE,
].map(({ source, flags }) => new RegExp(source, `${flags}d`));

/** The start and end of each part of a sentence that its author fills in, such as a name, a number or a state. */
export function valueRanges(sentence: string): [number, number][] {
  const match = PATTERNS.find((pattern) => pattern.test(sentence))?.exec(sentence);
  // Skip regex groups that capture fixed wording, such as "is gone from", rather than a value.
  return (match?.indices?.slice(1) ?? []).flatMap((range) =>
    range && !/^(exists|is gone( from)?|gone|not |secret|config)$/.test(sentence.slice(...range))
      ? [range]
      : [],
  );
}
