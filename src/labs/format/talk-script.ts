/**
 * The script of a talk or an embed: its parser, the checks that need no cluster, and the line that a caption
 * waits for.
 * Untranslated: syntax errors are for authors.
 */
import { distance } from '../../lib/base/index.ts';
import { helpOn } from '../../sim/loop/chaos/help.ts';
import { parseScript, problemText, type Action, type Parsed } from '../../sim/script/index.ts';
import { parseCheck } from './check.ts';
import { isKnown, newerName } from './vocabulary.ts';

export { LATEST_FORMAT } from './vocabulary.ts';

export interface ScriptMistake {
  /** The index of the line. */
  readonly at: number;
  readonly text: string;
  readonly isError: boolean;
}

export interface TalkLine extends Parsed<never> {
  /** The line starts with `fails`. */
  readonly isMeantToFail: boolean;
}

const KEYWORDS = ['wait', 'chaos'];
const FAILS = /^\s*fails\s+(?=\S)/;
/** A wait for such text was probably meant as a check sentence or a time. */
const LIKE_A_CHECK =
  /^\d|\b(has|is|swarm|leader|node\d+|(node|service|manager|task|container|request)s?)\b/;

/** Whether a failed command is an error. Earlier formats can't mark one as intended. */
export const isStrict = (format: number): boolean => isKnown('talkLine', 'fails', format);

export function parseTalkScript(
  script: string,
  format: number,
  defaultNode = 'node1',
  shells: string[] = [],
): TalkLine[] {
  const lines = script.split('\n').map((line) => line.trimEnd());
  const plain = isStrict(format) ? lines.map((line) => line.replace(FAILS, '')) : lines;
  return parseScript(plain, { defaultNode, shells, hasOwnConditions: true }).map((parsed) => ({
    ...parsed,
    isMeantToFail: plain[parsed.at] !== lines[parsed.at],
  }));
}

/** The words of the action, as they would be typed. */
function wordsOf(action: Action): string[] {
  if (action.kind === 'chaos') return ['chaos', ...action.line.split(/\s+/)];
  const isInShell = action.kind === 'command' && action.typed !== 'program';
  return isInShell ? action.command.text.trim().split(/\s+/) : [];
}

const waitsForText = (action: Action) =>
  action.kind === 'wait' && !action.check.script && !parseCheck(action.check.sentence);

/** The error message for a `fails` before a line that has no exit status. */
export const misplacedMark = ({ value, isMeantToFail }: TalkLine): string | undefined =>
  isMeantToFail && value.kind !== 'command' ? '"fails" must come before a command' : undefined;

function errorOf(action: Action, format: number): string | undefined {
  const [word = '', verb = ''] = wordsOf(action);
  const keywords = isStrict(format) ? [...KEYWORDS, 'fails'] : KEYWORDS;
  const meant = keywords.find((each) => each !== word && distance(word.toLowerCase(), each) <= 1);
  if (meant && /^\w+$/.test(word)) return `there is no command "${word}"; did you mean "${meant}"?`;
  // A node answers `chaos limits` itself.
  if (word !== 'chaos' || !/^\w[\w-]*$/.test(verb) || verb === 'limits') return undefined;
  try {
    return void helpOn(verb);
  } catch (error) {
    return (error as Error).message;
  }
}

/** The cluster that a script runs on. */
export interface Surroundings {
  readonly format: number;
  readonly nodes: number;
  /** All lines of its block. Undefined if it starts from a saved run, which may have any service. */
  readonly lines: readonly string[] | undefined;
}

/** A wait for something that doesn't exist would keep a false caption until it times out. */
function missingIn(action: Action, { nodes, lines }: Surroundings): string | undefined {
  if (action.kind !== 'wait' || action.check.script || waitsForText(action)) return undefined;
  const { sentence } = action.check;
  const node = sentence.match(/\bnode\d+\b/g)?.find((name) => Number(name.slice(4)) > nodes);
  if (node) return `there is no ${node}: this cluster has nodes=${nodes}`;
  const service = /^service ([\w-]+) /.exec(sentence)?.[1];
  const commands = lines?.filter((line) => !/^\s*(wait |>)/.test(line)).join('\n');
  // A stack or a variable can name a service that no line spells out.
  if (!service || commands === undefined || /stack|\$[{(\w]/.test(commands)) return undefined;
  return commands.includes(service) ? undefined : `no line creates a service named ${service}`;
}

export function mistakesIn(script: string, around: Surroundings): ScriptMistake[] {
  const { format } = around;
  return parseTalkScript(script, format).flatMap((line) => {
    const { at, value } = line;
    const error =
      value.kind === 'invalid'
        ? problemText(value.problem)
        : (misplacedMark(line) ?? errorOf(value, format) ?? missingIn(value, around));
    if (error !== undefined) return { at, text: error, isError: true };
    const isMarked = value.kind !== 'invalid' && wordsOf(value)[0] === 'fails';
    const newer = isMarked && newerName('talkLine', 'fails', format);
    if (newer) return { at, text: newer, isError: false };
    if (value.kind !== 'wait' || !waitsForText(value)) return [];
    if (!LIKE_A_CHECK.test(value.check.sentence)) return [];
    const text = `"${value.written}" is not a check sentence, so this line waits until a terminal prints that text`;
    return { at, text, isError: false };
  });
}

/**
 * The number of lines that must succeed before a moment's caption is true. Timed waits at its end only let the
 * audience watch, unless the moment has nothing else.
 */
export function linesBeforeCaption(script: string, format: number): number {
  const lines = parseTalkScript(script, format);
  const values = lines.map(({ value }) => value);
  const lastAction = values.findLastIndex(({ kind }) => kind !== 'wait' && kind !== 'pause');
  const lastUntimed = values.findLastIndex(({ kind }) => kind !== 'pause');
  // In earlier formats, a caption announces its commands, and the conditions that follow them.
  const lastNeeded = values.findLastIndex(
    (value, i) =>
      value.kind !== 'invalid' &&
      (wordsOf(value)[0] === 'chaos' ||
        waitsForText(value) ||
        (value.kind === 'wait' && i < lastAction)),
  );
  const last =
    lastUntimed < 0
      ? values.length - 1
      : isStrict(format) || lastAction < 0
        ? lastUntimed
        : lastNeeded;
  return last < 0 ? 0 : (lines[last + 1]?.at ?? script.split('\n').length);
}
