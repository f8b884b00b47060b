/**
 * Completion in the lab editor: settings, block types, `show` lines, check sentences and the cluster's objects.
 */
import {
  autocompletion,
  snippetCompletion,
  startCompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { localized, t } from '../../../i18n/index.ts';
import { CONTROL_NAMES, OBJECT_KINDS, VIEW_NAMES } from '../../../labs/index.ts';
import { fenceLike } from '../../../labs/format/fences.ts';
import { parseCheck, plainSentence } from '../../../labs/texts.ts';
import {
  BLOCKS,
  LATEST_FORMAT,
  namesOf,
  SENTENCE_EXAMPLES,
  SPLITS,
  valueRanges,
} from '../../../labs/writing.ts';
import { TOPICS } from '../../../model/host/topics.ts';
import { RELEASES } from '../../../api/versions/index.ts';
import { LAB_INDEX, LAB_PATHS } from '../../../labs/built-in/catalog-index.ts';
import { BEFORE_SENTENCE, sectionAfter, START } from './lab-language.ts';

/** Returns the cluster's objects as `KIND:NAME`. */
type ReadObjects = () => Promise<readonly string[]>;

const BLOCK_DETAILS: Readonly<Record<(typeof BLOCKS)[number], string>> = localized(() => ({
  run: t`a command with a Run button`,
  type: t`a command that the learner types`,
  file: t`a file that the learner creates`,
  check: t`conditions that complete the step`,
  hint: t`a hint, shown on request`,
  solution: t`commands that solve the step`,
  question: t`a question and its answer`,
  predict: t`a question about the next command`,
  setup: t`commands that run before the step`,
  chaos: t`faults to inject`,
  picture: t`a diagram of boxes and arrows`,
  show: t`the view and the objects to highlight`,
  task: t`a goal without its command`,
  experiment: t`a slider and two runs, after the last step`,
  recap: t`a summary after the last step`,
  assume: t`conditions that the step relies on`,
  evidence: t`a script that verifies the setup`,
  accept: t`another fix that the checks must accept`,
  reject: t`a wrong fix that the checks must reject`,
  vary: t`choices that make variations of the lab`,
  trial: t`requests and faults that test a store`,
  drill: t`something that happens to the learner’s app`,
  whatif: t`two copies of the cluster, side by side`,
  'lesson-page': t`the start of an imported lesson’s page`,
  'lesson-headings': t`the headings above a step of an imported lesson`,
  'lesson-image': t`a picture of an imported lesson`,
}));

/** The possible values of settings and of `show` lines. */
const VALUES = new Map<string, readonly string[]>([
  ['format', [String(LATEST_FORMAT)]],
  ['engine', RELEASES],
  ['view', VIEW_NAMES],
  ['views', VIEW_NAMES],
  ['controls', [...CONTROL_NAMES, 'none']],
  ['path', LAB_PATHS.map(({ id }) => id)],
  ['requires', LAB_INDEX.map(({ id }) => id)],
  ['split', SPLITS],
  ['screen', ['plain', 'full']],
  ['story', ['on', 'off']],
  ['settings', TOPICS],
]);

/** Each name and number in a sentence is a field that Tab moves to. */
const SENTENCE_OPTIONS = SENTENCE_EXAMPLES.map((label) => {
  const template = valueRanges(label).reduceRight(
    (text, [from, to], i) =>
      `${text.slice(0, from)}\${${i + 1}:${text.slice(from, to)}}${text.slice(to)}`,
    label,
  );
  return snippetCompletion(`${template}\${}`, { label });
});

const option = (label: string): Completion => ({ label });

/** An option that inserts `text`, and then offers what can follow it. */
const prefixOption = (label: string, text = label): Completion => ({
  label,
  apply(view: EditorView, _option, from, to) {
    view.dispatch({
      changes: { from, to, insert: text },
      selection: { anchor: from + text.length },
    });
    startCompletion(view);
  },
});

/** The cursor's section, and its line up to the cursor. */
function cursorOf({ state, pos }: CompletionContext) {
  const { number, from } = state.doc.lineAt(pos);
  const { name } = [...state.doc.iterLines(1, number)].reduce(sectionAfter, START);
  const line = state.sliceDoc(from, pos);
  const start = BEFORE_SENTENCE[name]?.exec(line)?.[0].length;
  return { section: name, line, sentence: start === undefined ? undefined : line.slice(start) };
}

export function completeSentence(context: CompletionContext): CompletionResult | null {
  const { sentence } = cursorOf(context);
  // After a complete sentence, Enter must start a new line.
  if (sentence === undefined || parseCheck(plainSentence(sentence))) return null;
  if (sentence === '' && !context.explicit) return null;
  return { from: context.pos - sentence.length, options: SENTENCE_OPTIONS };
}

export async function completeWord(
  context: CompletionContext,
  readObjects: ReadObjects,
): Promise<CompletionResult | null> {
  const [typed, options] = (await wordOptions(cursorOf(context), readObjects)) ?? [];
  if (!options || options.some(({ label, apply }) => label === typed && !apply)) return null;
  return { from: context.pos - typed!.length, options };
}

/** Returns the typed part of the word at the cursor, and its completions. */
async function wordOptions(
  { section, line, sentence }: ReturnType<typeof cursorOf>,
  readObjects: ReadObjects,
): Promise<[string, Completion[]] | undefined> {
  const named = async (kind: string) =>
    (await readObjects())
      .filter((object) => object.startsWith(`${kind}:`))
      .map((object) => option(object.slice(kind.length + 1)));
  if (sentence !== undefined) {
    const [, word = '', typed = ''] = /(\w+) (\S*)$/.exec(sentence) ?? [];
    const kind = word === 'on' || word === 'from' ? 'node' : word;
    return OBJECT_KINDS.includes(kind) && kind !== 'port' ? [typed, await named(kind)] : undefined;
  }
  if (section === 'prose' || section === 'start') {
    const fence = fenceLike(line);
    if (!fence) return undefined;
    const [, type, node] =
      /^(\w*)(?: (\w*))?$/.exec(line.slice(fence.before.length + fence.mark.length)) ?? [];
    if (node !== undefined && type === 'question')
      return [node, [{ ...option('open'), detail: t`students answer in their own words` }]];
    if (node !== undefined)
      return /^(run|type|file|check|assume|setup)$/.test(type!)
        ? [node, await named('node')]
        : undefined;
    const blocks = BLOCKS.map((label) => ({ label, detail: BLOCK_DETAILS[label] }));
    return type === undefined ? undefined : [type, blocks];
  }
  if (section !== 'settings' && section !== 'show') return undefined;
  const [, name, value] = /^\s*(\w*)(?::(?:.*,)? *(.*))?$/.exec(line) ?? [];
  if (name === undefined) return undefined;
  if (value === undefined) {
    const names: string[] = namesOf(section === 'show' ? 'showSetting' : 'setting');
    const offered = names.filter((each) => each !== 'machines');
    return [name, offered.map((each) => prefixOption(each, `${each}: `))];
  }
  if (name === 'inside') return [value, await named('node')];
  if (name !== 'highlight') return [value, (VALUES.get(name) ?? []).map(option)];
  const kinds = OBJECT_KINDS.map((kind) => ({ ...prefixOption(`${kind}:`), boost: -99 }));
  return [value, [...(await readObjects()).map(option), ...(value.includes(':') ? [] : kinds)]];
}

export const labCompletion = (readObjects: ReadObjects): Extension =>
  autocompletion({
    icons: false,
    override: [completeSentence, (context) => completeWord(context, readObjects)],
  });
