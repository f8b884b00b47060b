/**
 * The text of a lab in an exam. It is written from a list of what students may have, so a block or setting that is
 * added to the lab format stays out until it is listed here.
 */
import { writePo } from '../../i18n/po.ts';
import { Fingerprint } from '../../lib/base/index.ts';
import { isAboutRequests, isAboutTerminal } from '../format/check.ts';
import { readChecks } from '../format/blocks.ts';
import { readSettings } from '../format/front-matter.ts';
import { markdownNodes } from '../format/markdown-nodes.ts';
import { isOpenQuestion, readOpenQuestion } from '../format/open-question.ts';
import { withoutComments } from '../format/passage-text.ts';
import { piecesOf, type Block } from '../format/pieces.ts';
import { plainText } from '../format/plain-text.ts';
import { EXAM_FILE, LAB_FILE, Problems } from '../format/problems.ts';
import { readQuestion } from '../format/question.ts';
import { parseLab } from '../format/read-lab.ts';
import { applyVariation } from '../format/variations.ts';
import type { Check, Lab } from '../lab/lab.ts';
import { filledFor, overlayOf } from '../translation/overlay.ts';
import { labPassages } from '../translation/passages.ts';
import { languageOfFile } from '../format/po-files.ts';
import type { FileList } from '../variants/variation.ts';

interface Paper {
  /** Whether to keep the solutions and the right answers, for the grader. */
  readonly hasKey: boolean;
  /** The student's variant, which orders the choices. With '', they stay in order. */
  readonly variant: string;
}
type Piece = ReturnType<typeof piecesOf>['pieces'][number];

const KEPT_SETTING =
  /^\s*((format|title|minutes|machines|nodes|seed|engine|container-start|start|views?|controls|project)\s*:|path: *incidents)/i;
const KEPT_BLOCKS = new Set([
  'run',
  'type',
  'file',
  'picture',
  'setup',
  'chaos',
  'lesson-page',
  'lesson-image',
  'lesson-headings',
]);
const KEPT_SHOW = /^\s*(view|split)\s*:/i;

/** A student's copy has a file for each variation, because the `vary` block may name causes and answers. */
const variationFile = (number: number) => (number === 1 ? LAB_FILE : `.variation-${number}.md`);
const labIn = (files: ReadonlyMap<string, string>, variation = 1) =>
  parseLab('exam', files.get(LAB_FILE) ?? '', files, variation);
const numberOf = (text: string) =>
  Number.parseInt(new Fingerprint().text(text).digest().slice(0, 8), 16);

/** Each variation of the teacher's lab. */
export function variationsIn(written: FileList): Lab[] {
  const files = new Map(written);
  return Array.from({ length: labIn(files).variation?.count ?? 1 }, (_, i) => labIn(files, i + 1));
}

/** The files that students get. The exam's marker file holds the number of variations. */
export function sealedFiles(written: FileList): [string, string][] {
  const files = new Map(written);
  const labs = variationsIn(written);
  const used = new Set(labs.flatMap(textsUsedBy));
  const papers = labs.map((lab, i): [string, string] => [
    variationFile(i + 1),
    paperOf(files.get(LAB_FILE)!, lab, { hasKey: false, variant: '' }),
  ]);
  const sealed: [string, string][] = [
    ...papers,
    ...[...files].filter(([, text]) => used.has(text)),
    [EXAM_FILE, `${labs.length}`],
  ];
  const translations = [...files].flatMap(([path, po]): [string, string][] => {
    const language = used.has(po) ? undefined : languageOfFile(path);
    return language ? [[path, sealedTranslation(po, language, sealed, labs)]] : [];
  });
  return [...sealed, ...translations];
}

/** A translation of only the text in the students' files. `variations` fill in its placeholders. */
function sealedTranslation(
  po: string,
  language: string,
  sealed: FileList,
  variations: readonly Lab[],
): string {
  const overlay = overlayOf(po, variations.map(filledFor));
  const entries = sealed
    .filter(([path]) => path === LAB_FILE || path.startsWith('.variation-'))
    .flatMap(([, paper]) => labPassages(parseLab('exam', paper, new Map(sealed))))
    .map(({ source }) => ({ source, translation: overlay(source) ?? '' }));
  return writePo(
    entries.filter(({ translation }) => translation !== ''),
    language,
  );
}

const textsUsedBy = ({ run, setup, steps }: Lab) => [
  run,
  ...[...setup, ...steps.flatMap((step) => [...step.setup, ...step.parts])].flatMap((each) =>
    each.kind === 'file' ? each.file.text : [],
  ),
];

/** The number of the lab's variation that a student gets, from either copy. */
export function variationFor(written: FileList, variant: string): number {
  const files = new Map(written);
  const count = Number(files.get(EXAM_FILE) ?? labIn(files).variation?.count ?? 1);
  return variant === '' ? 1 : 1 + (numberOf(variant) % count);
}

/**
 * The order in which a student gets a question's choices. It doesn't depend on their text, so a
 * corrected typo keeps it.
 */
export function choiceOrder(choices: number, question: number, variant: string): number[] {
  const rank = (i: number) => (variant ? numberOf(`${i} ${question} ${variant}`) : i);
  return Array.from({ length: choices }, (_, i) => i).sort((a, b) => rank(a) - rank(b));
}

/** One student's lab, from either copy. Both give the same steps, parts, checks and order of choices. */
export function examFiles(written: FileList, variant: string): FileList {
  const files = new Map(written);
  const hasKey = !files.has(EXAM_FILE);
  const number = variationFor(written, variant);
  if (!hasKey) files.set(LAB_FILE, files.get(variationFile(number)) ?? '');
  const lab = labIn(files, hasKey ? number : 1);
  files.set(LAB_FILE, paperOf(files.get(LAB_FILE)!, lab, { hasKey, variant })).set(EXAM_FILE, '1');
  return [...files].filter(([path]) => !path.startsWith('.variation-'));
}

/** `lab` was parsed from `source`, so its problems have been reported already. */
function paperOf(source: string, lab: Lab, paper: Paper): string {
  const { format = 1, variation } = lab;
  const ignored = new Problems('', format === 1);
  const written = plainText(source, ignored).split('\n');
  const { lines } = applyVariation(written, variation?.number ?? 1, ignored);
  const { length } = readSettings(lines, format, ignored);
  const settings = lines.splice(0, length).filter((line) => KEPT_SETTING.test(line));
  const { title, pieces } = piecesOf(lines, markdownNodes(lines, ignored), { format }, ignored);
  const sections: Piece[][] = [[]];
  for (const piece of pieces) {
    if (piece.kind === 'heading') sections.push([]);
    sections.at(-1)!.push(piece);
  }
  let questions = 0;
  const write = (piece: Piece): string => {
    if (piece.kind === 'heading') return `## ${piece.text}`;
    if (piece.kind === 'prose') return withoutComments(piece.markdown);
    if (isOpenQuestion(piece, format)) return openQuestionText(piece);
    if (piece.block === 'question') return questionText(piece, ++questions, format, paper);
    return blockText(piece, lab, paper);
  };
  const body = sections.flatMap(arranged).map(write);
  const head = ['---', ...settings, '---'].join('\n');
  return `${[head, title && `# ${title}`, ...body].filter(Boolean).join('\n\n')}\n`;
}

const kindOf = (piece: Piece | undefined) => (piece?.kind === 'block' ? piece.block : piece?.kind);

/** Drops the text that discusses a step's last question, and puts solutions where they don't split the prose. */
function arranged(step: readonly Piece[]): Piece[] {
  const has = (kind: string) => step.some((piece) => kindOf(piece) === kind);
  const last = step.findLastIndex((piece) =>
    /^(question|task|run|type|file)$/.test(kindOf(piece)!),
  );
  // In a step with goals but no task block, that text may be the instructions.
  const isDiscussed =
    kindOf(step[last]) === 'question' && (has('task') || !(has('check') || has('drill')));
  const kept = step.filter(({ kind }, i) => !(isDiscussed && i > last && kind === 'prose'));
  const rank = (piece: Piece) => Number(kindOf(piece) === 'solution');
  return kept.sort((a, b) => rank(a) - rank(b));
}

function fenced(info: string, lines: readonly string[]): string {
  const text = lines.join('\n');
  const longest = (text.match(/~+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2);
  const fence = '~'.repeat(longest + 1);
  return [fence + info.trim(), ...lines, fence].join('\n');
}

/** `echo` can pass a check of the output, and a check of a command gives that command away. */
const checksBehavior = (check: Check): boolean =>
  !isAboutTerminal(check) ||
  isAboutRequests(check) ||
  check.statement!.kind === 'node1 got an answer from port 8080';

function blockText(block: Block, { nodes, format = 1 }: Lab, { hasKey }: Paper): string {
  const keep = (isKept: (line: string) => boolean) =>
    fenced(`${block.block} ${block.rest}`, block.lines.filter(isKept));
  if (block.block === 'show') return keep((line) => KEPT_SHOW.test(line));
  if (block.block === 'drill') return keep((line) => !/^\s*hint /.test(line));
  if (block.block === 'check') {
    const reading = { problems: new Problems(''), beside: new Map(), nodes, format, shells: [] };
    return keep((line) => readChecks({ ...block, lines: [line] }, reading).every(checksBehavior));
  }
  if (block.block === 'task') return fenced('task', [withoutComments(block.lines.join('\n'))]);
  const isKept = KEPT_BLOCKS.has(block.block) || (hasKey && block.block === 'solution');
  return isKept ? keep(() => true) : '';
}

function openQuestionText(block: Block): string {
  const { markdown } = readOpenQuestion(block, new Problems(''));
  // untranslated: lab syntax
  return fenced('question open', [withoutComments(markdown)]);
}

function questionText(block: Block, number: number, format: number, paper: Paper): string {
  const { hasKey, variant } = paper;
  const question = readQuestion(block, new Problems(''), format, true);
  const { ask, choices, answers, asks, sealed, puzzle } = question;
  if (puzzle) return fenced('question', block.lines);
  const hasSeveral = sealed === 'several' || choices.filter(({ isRight }) => isRight).length > 1;
  const listed = choiceOrder(choices.length, number, variant)
    .map((i) => choices[i]!)
    .map(({ text, isRight }) => `- [${hasKey && isRight ? 'x' : ' '}] ${withoutComments(text)}`);
  const typed = hasKey ? [...answers, ...(asks ? [`${asks.node}$ ${asks.text}`] : [])] : [];
  // untranslated: lab syntax
  return fenced(hasSeveral ? 'question several' : 'question', [
    withoutComments(ask),
    ...listed,
    ...typed.map((answer) => `= ${answer}`),
  ]);
}
