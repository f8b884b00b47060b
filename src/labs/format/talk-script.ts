/**
 * The checks of a talk's script that need no cluster, and the line that its caption waits for.
 * Untranslated: syntax errors are for authors.
 */
import { distance } from '../../lib/base/index.ts';
import { helpOn } from '../../sim/loop/chaos/help.ts';
import { parseScript, problemText, type Action } from '../../sim/script/index.ts';
import { parseCheck } from './check.ts';

export interface ScriptMistake {
  /** The index of the line. */
  readonly at: number;
  readonly text: string;
  readonly isError: boolean;
}

const KEYWORDS = ['wait', 'chaos'];
/** A wait for such text was probably meant as a check sentence or a time. */
const LIKE_A_CHECK =
  /^\d|\b(has|is|swarm|leader|node\d+|(node|service|manager|task|container|request)s?)\b/;

const parse = (script: string) =>
  parseScript(
    script.split('\n').map((line) => line.trimEnd()),
    { defaultNode: 'node1', hasOwnConditions: true },
  );

/** The words of the action, as they would be typed. */
function wordsOf(action: Action): string[] {
  if (action.kind === 'chaos') return ['chaos', ...action.line.split(/\s+/)];
  const isInShell = action.kind === 'command' && action.typed !== 'program';
  return isInShell ? action.command.text.trim().split(/\s+/) : [];
}

const waitsForText = (action: Action) =>
  action.kind === 'wait' && !action.check.script && !parseCheck(action.check.sentence);

function errorOf(action: Action): string | undefined {
  const [word = '', verb = ''] = wordsOf(action);
  const meant = KEYWORDS.find((each) => each !== word && distance(word.toLowerCase(), each) <= 1);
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
  return parse(script).flatMap(({ at, value }) => {
    const error =
      value.kind === 'invalid'
        ? problemText(value.problem)
        : (errorOf(value) ?? missingIn(value, around));
    if (error !== undefined) return { at, text: error, isError: true };
    if (value.kind !== 'wait' || !waitsForText(value)) return [];
    if (!LIKE_A_CHECK.test(value.check.sentence)) return [];
    const text = `"${value.written}" is not a check sentence, so this line waits until a terminal prints that text`;
    return { at, text, isError: false };
  });
}

/**
 * The number of lines that must succeed before a moment's caption is true. They end with its last fault, or its
 * last wait that may never end. A final wait for a condition only lets the audience watch.
 */
export function linesBeforeCaption(script: string): number {
  const steps = parse(script);
  const lastAction = steps.findLastIndex(({ value }) => !/^(wait|pause)$/.test(value.kind));
  const last = steps.findLastIndex(
    ({ value }, i) =>
      value.kind !== 'invalid' &&
      (wordsOf(value)[0] === 'chaos' ||
        waitsForText(value) ||
        (value.kind === 'wait' && i < lastAction)),
  );
  return last < 0 ? 0 : (steps[last + 1]?.at ?? script.split('\n').length);
}
