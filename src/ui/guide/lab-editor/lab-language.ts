/**
 * Syntax highlighting for the lab format. It reads line by line, and leaves the finer points of CommonMark to the
 * lab parser, whose errors the editor lists.
 */
import { StreamLanguage } from '@codemirror/language';
import { fenceAfter, type OpeningFence } from '../../../labs/format/fences.ts';
import { parseCheck, plainSentence } from '../../../labs/texts.ts';
import { isBlock, valueRanges } from '../../../labs/writing.ts';

/** The part of a lab that a line is in. */
export interface Section {
  /** 'start', 'settings', 'prose', a block's type, or 'code' in any other fenced block. */
  readonly name: string;
  /** The opening fence of the block. */
  readonly fence?: OpeningFence;
}

export const START: Section = { name: 'start' };
const PROSE: Section = { name: 'prose' };
const SETTINGS_MARK = /^ {0,3}---\s*$/;

/** The section of the line that follows `line`. */
export function sectionAfter(section: Section, line: string): Section {
  const fence = fenceAfter(section.fence, line);
  if (section.fence !== undefined) return fence === section.fence ? section : PROSE;
  if (section.name === 'settings') return SETTINGS_MARK.test(line) ? PROSE : section;
  if (section === START && SETTINGS_MARK.test(line)) return { name: 'settings' };
  if (fence === undefined) return line.trim() === '' ? section : PROSE;
  // An assume block has the syntax of a check block.
  const type = fence.word.toLowerCase().replace(/^assume$/, 'check');
  const isScript = type === 'check' && fence.info !== fence.word;
  return { name: isBlock(type) && !isScript ? type : 'code', fence };
}

/** The text before a check sentence, in the sections that have them. */
export const BEFORE_SENTENCE: Readonly<Record<string, RegExp>> = {
  check: /^\s*(?:[-*+] +)?(?:\[[^\]]*\]\s*)?/,
  predict: /^\s*expect:\s*/,
  solution: /^\s*wait (?!\s*\d)\s*/,
};

/** A styled part of a line: its start, its end and the name of a highlighting tag. */
type Span = readonly [number, number, string];

const INLINE = /(?<string>`[^`]+`)|(?<heading>\*\*[^*]+\*\*)|(?<comment><!--.*?-->)/dg;
const SETTING = /^\s*(?<propertyName>[\w-]+:)|^\s*(?<comment>#.*)/dg;
const QUESTION = /^\s*(?<keyword>- \[[ xX]\]|[=>]|see:|expect:)|(?<string>`[^`]+`)/dg;
/** The patterns to highlight in each section. A group's name is its highlighting tag. */
const PATTERNS: Readonly<Record<string, RegExp>> = {
  start: INLINE,
  prose: INLINE,
  task: INLINE,
  hint: INLINE,
  recap: INLINE,
  settings: SETTING,
  show: SETTING,
  question: QUESTION,
  predict: QUESTION,
  check: /^\s*(?:[-*+] +)?(?<string>\[[^\]]*\])/dg,
  solution: /^\s*(?<keyword>\w+(?::\d)?[$>&^]|(?:wait|write|chaos)\b)/dg,
};

export function spansOf(section: Section, line: string): Span[] {
  const next = sectionAfter(section, line);
  if (next.fence !== undefined && section.fence === undefined) {
    const { before, mark, word } = next.fence;
    const start = line.indexOf(word, before.length + mark.length);
    const end = start + word.length;
    const type = isBlock(word.toLowerCase()) ? 'keyword' : 'meta';
    return [
      [0, start, 'meta'],
      [start, end, type],
      [end, line.length, 'atom'],
    ];
  }
  if (next !== section && (section.fence !== undefined || SETTINGS_MARK.test(line)))
    return [[0, line.length, 'meta']];
  // untranslated: highlighting tags
  if (next === PROSE && /^ {0,3}#{1,6} /.test(line)) return [[0, line.length, 'heading keyword']];
  const pattern = PATTERNS[section.name];
  const spans = [...(pattern ? line.matchAll(pattern) : [])].flatMap(({ indices }) =>
    Object.entries(indices!.groups!).flatMap(([tag, range]): Span[] =>
      range ? [[...range, tag]] : [],
    ),
  );
  const start = BEFORE_SENTENCE[section.name]?.exec(line)?.[0].length;
  return start === undefined ? spans : [...spans, ...sentenceSpans(line.slice(start), start)];
}

function sentenceSpans(written: string, offset: number): Span[] {
  if (!parseCheck(plainSentence(written))) return [[offset, offset + written.length, 'invalid']];
  return valueRanges(written.trimEnd()).map(([from, to]) => [offset + from, offset + to, 'atom']);
}

export const labLanguage = StreamLanguage.define<{ section: Section; spans: readonly Span[] }>({
  name: 'lab',
  startState: () => ({ section: START, spans: [] }),
  copyState: (state) => ({ ...state }),
  token(stream, state) {
    if (stream.sol()) {
      state.spans = spansOf(state.section, stream.string);
      state.section = sectionAfter(state.section, stream.string);
    }
    const { pos, string } = stream;
    const [from = string.length, to = from, tag = null] =
      state.spans.find(([start, end]) => end > Math.max(start, pos)) ?? [];
    stream.pos = from > pos ? from : to;
    return from > pos ? null : tag;
  },
});
