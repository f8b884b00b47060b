/** The passages of a lab or demo that a translation can replace. Untranslated: the notes are for translators. */
import type { Passage } from '../../i18n/po.ts';
import type { Demo } from '../../sim/loop/demos/demo.ts';
import { observationsIn } from '../checks/observation.ts';
import { readDemo } from '../demos/read-demo.ts';
import { readWhatIf } from '../format/what-if.ts';
import { textsWithTables } from '../format/markdown-html.ts';
import { markdownNodes } from '../format/markdown-nodes.ts';
import { passageText } from '../format/passage-text.ts';
import { PLACEHOLDER } from '../format/placeholders.ts';
import { LAB_FILE, Problems } from '../format/problems.ts';
import { readLab, type LabFiles } from '../format/read-lab.ts';
import { hasTables } from '../format/vocabulary.ts';
import type { Lab, LabPart, LabQuestion, LabStep } from '../lab/lab.ts';
import { viewsNamedIn } from './passage-problem.ts';

type Text = string | undefined;

const hasWords = (text: string) =>
  /\p{L}{2}/u.test(text.replace(/`[^`]*`|\{[\w-]+\}|node\d+/g, ''));

/** One passage for each text that has words. */
export const plainPassages = (note: string, ...texts: Text[]): Passage[] =>
  texts
    .map((text = '') => passageText(text))
    .filter(hasWords)
    .map((source) => {
      const views = viewsNamedIn(source).map(
        (name) =>
          `Keep ${name} in English: the page shows a button with the view's translated name.`,
      );
      return { source, notes: [note, ...views].filter(Boolean) };
    });

interface Paragraph extends Passage {
  /** The passages that replace it in a lab that has tables. */
  readonly cells?: Passage[];
}

const paragraphs = (note: string, text: string): Paragraph[] =>
  plainPassages(note, text).map((passage) =>
    text.includes('|')
      ? { ...passage, cells: plainPassages(note, ...textsWithTables(text)) }
      : passage,
  );

/** One passage for each paragraph, heading and list item. */
export const prose = (note: string, ...texts: Text[]): Passage[] =>
  texts
    .flatMap((text = '') => markdownNodes(text.split('\n'), new Problems('')))
    .flatMap((node) => ('text' in node && node.kind !== 'code' ? paragraphs(note, node.text) : []));

function whatIfPassages(text = ''): Passage[] {
  const { titles = [], parameter, words } = readWhatIf(text.split('\n')) ?? {};
  return [
    ...plainPassages('Short title of one side of a comparison', ...titles),
    ...plainPassages('Label of a slider', words?.slider ?? parameter?.name),
    ...plainPassages('Question of a comparison', words?.ask),
    ...plainPassages('What happens in a comparison', words?.caption),
    ...plainPassages('Reason for the result of a comparison', words?.why),
  ];
}

function questionPassages({ ask, answers, choices, mistakes = [], after }: LabQuestion): Passage[] {
  const typed = `Question. The accepted answers aren't translated: ${answers.join(', ')}`;
  return [
    ...prose(answers.length > 0 ? typed : 'Question', ask),
    ...choices.flatMap(({ text, why }) => [...prose('Choice', text), ...prose('Feedback', why)]),
    ...mistakes.flatMap(({ why }) => prose('Feedback', why)),
    ...prose('Explanation', after),
  ];
}

function partPassages(part: LabPart): Passage[] {
  if (part.kind === 'open')
    return [...prose('Open question', part.markdown), ...prose('Sample answer', part.sample)];
  if ('markdown' in part) return prose(part.kind === 'task' ? 'Task' : '', part.markdown);
  if ('question' in part) return questionPassages(part.question);
  if (part.kind === 'whatif') return whatIfPassages(part.text);
  return (part.kind === 'picture' ? part.rows.flat() : []).flatMap(({ arrow, name, note, holds }) =>
    plainPassages(
      "Label in a diagram. If it is an object's name, copy it.",
      arrow,
      name,
      note,
      ...holds,
    ),
  );
}

const drillChecks = (checks: LabStep['checks']) =>
  checks.flatMap(({ drill = [] }) => drill.filter((line) => line.kind === 'check'));

const stepPassages = ({ title, parts, checks, assumes = [], hints }: LabStep): Passage[] => [
  ...plainPassages('Step title', title),
  ...parts.flatMap(partPassages),
  // The interface words the checks that have no label.
  ...[...checks, ...assumes].flatMap(({ goal, statement, sentence }) =>
    plainPassages('Goal. Keep the names of objects.', goal ?? (statement ? '' : sentence)),
  ),
  ...plainPassages(
    'Observation below an unmet goal',
    ...checks.flatMap(({ script }) => observationsIn(script?.text ?? '')),
    ...drillChecks(checks).flatMap(({ text }) => observationsIn(text)),
  ),
  ...prose('Hint', ...hints, ...drillChecks(checks).map(({ hint }) => hint)),
];

/** For a built-in lab, `catalog.po` translates these. */
export const headPassages = ({ title, summary }: Lab): Passage[] => [
  ...plainPassages('Lab title', title),
  ...plainPassages('Summary', summary),
];

const labParagraphs = (lab: Lab): Paragraph[] => [
  ...headPassages(lab),
  ...prose('', lab.intro),
  ...lab.steps.flatMap(stepPassages),
  ...plainPassages('Shown at the end', lab.ending),
  ...prose('Recap', lab.recap),
  ...plainPassages('Experiment', lab.experiment?.ask),
  ...whatIfPassages(lab.experiment?.text),
];

export const labPassages = (lab: Lab): Passage[] =>
  labParagraphs(lab).flatMap(({ cells, ...whole }) => (hasTables(lab) && cells) || whole);

export const demoPassages = ({ title, summary, group, beats, whatIf }: Demo): Passage[] => [
  ...plainPassages('Group of demos', group),
  ...plainPassages('Demo title', title),
  ...plainPassages('Summary', summary),
  ...beats.flatMap(({ caption, notes }) => [
    ...plainPassages('Caption. Keep it short.', caption),
    ...prose('Speaker notes', notes),
  ]),
  ...whatIfPassages(whatIf),
];

export const distinct = (passages: readonly Passage[]): Passage[] => [
  ...new Map(passages.map((passage) => [passage.source, passage])).values(),
];

/** Puts a variation's placeholders back into its passages, so that one translation serves all variations. */
function asWritten(lab: Lab, source: string): Passage[] {
  const values = lab.variation?.values;
  if (!values) return labPassages(lab);
  const written = passageText(source.replace(/^(\{if [^}\n]+\})?[ \t>]*/gim, ''));
  /** For each character of `filled`, the text that it came from. */
  const origins = written.split('');
  const filled = written.replace(PLACEHOLDER, (whole, name: string, at: number) => {
    const value = values.get(name.toLowerCase());
    if (value === undefined) return whole;
    origins.splice(
      at + origins.length - written.length,
      whole.length,
      whole,
      ...Array<string>(value.length - 1).fill(''),
    );
    return value;
  });
  return labPassages(lab).flatMap((passage) => {
    const at = filled.lastIndexOf(passage.source);
    const end = at + passage.source.length;
    if (at < 0 || origins[at] === '' || origins[end] === '') return passage;
    const template = origins.slice(at, end).join('');
    return hasWords(template) ? { ...passage, source: template } : [];
  });
}

/** The passages of the lab or demo in these files, in all its variations. */
export function passagesIn(files: LabFiles): Passage[] {
  const source = files.get(LAB_FILE) ?? '';
  const demo = readDemo('', source)?.demo;
  if (demo) return distinct(demoPassages(demo));
  const variation = (number: number) => readLab('', source, files, number).lab;
  const first = variation(1);
  const others = Array.from({ length: (first?.variation?.count ?? 1) - 1 }, (_, i) =>
    variation(i + 2),
  );
  return distinct([first, ...others].flatMap((lab) => (lab ? asWritten(lab, source) : [])));
}
