/**
 * The lab parser. A lab is a Markdown file, alone or in a folder with other files. All problems are reported
 * at once, with line numbers. A lab is returned as long as there is at least one step, so that a preview can
 * show what exists.
 * Untranslated: its messages are for lab authors.
 */
import { MAX_COPIED_NODES } from '../../api/index.ts';
import { isAboutTerminal } from './check.ts';
import { readWhatIf } from './what-if.ts';
import type {
  Check,
  Experiment,
  Lab,
  LabAct,
  LabAlternative,
  LabCommand,
  LabPart,
  LabShow,
  LabStep,
  LessonHeading,
  LessonPage,
  SolutionLine,
} from '../lab/lab.ts';
import { isPlayed, puzzleIn, shellName, shownSolution } from '../lab/lab.ts';
import { stepIdOf } from '../lab/step-id.ts';
import {
  adviseOnNodes,
  readAct,
  readChecks,
  readCommand,
  readFile,
  type Reading,
} from './blocks.ts';
import { readDrill } from './drill.ts';
import { readExperiment } from './experiment.ts';
import { readFormat, readSettings } from './front-matter.ts';
import { readHeadings, readImage, readPage } from './lesson-blocks.ts';
import { markdownNodes, type MarkdownNode } from './markdown-nodes.ts';
import { checkOpenStep, isOpenQuestion, readOpenQuestion } from './open-question.ts';
import { fileNamed } from './paths.ts';
import { readPicture } from './picture.ts';
import { piecesOf, type Block } from './pieces.ts';
import { TOKENS, withPlaceholders } from './placeholders.ts';
import { plainText } from './plain-text.ts';
import {
  AS_CODE,
  EXAM_FILE,
  LAB_FILE,
  LabError,
  Problems,
  problemText,
  SOLUTION_FILE,
  type LabProblem,
} from './problems.ts';
import { readQuestion } from './question.ts';
import { readShow } from './show.ts';
import { readSolution, type Placed } from './solution.ts';
import { readTrial, withStoreClaims, withTrials, type StoredTrial } from './trial.ts';
import { applyVariation, MISPLACED_VARY } from './variations.ts';

/** The contents of a lab's files, keyed by their path within the lab's folder. */
export type LabFiles = ReadonlyMap<string, string>;

export interface LabReading {
  readonly lab: Lab | undefined;
  readonly problems: readonly LabProblem[];
}

interface Draft {
  readonly id: string;
  readonly title: string;
  readonly line: number;
  readonly setup: LabAct[];
  readonly parts: LabPart[];
  readonly checks: Check[];
  readonly hints: string[];
  readonly recap: string[];
  readonly experiments: Experiment[];
  solution: Placed[] | undefined;
  show?: LabShow;
  page?: LessonPage;
  headings?: LessonHeading[];
  images?: [name: string, data: string][];
  assumes?: Check[];
  assumesNothingElse?: boolean;
  evidence?: Check[];
  alternatives?: LabAlternative[];
  readonly trials: StoredTrial[];
}

const draftOf = (title: string, line: number, id = stepIdOf(title)): Draft => ({
  id,
  title,
  line,
  setup: [],
  parts: [],
  checks: [],
  hints: [],
  recap: [],
  experiments: [],
  trials: [],
  solution: undefined,
});

/** Starts a step. From format 2 on, a heading can end with the step's ID: `## Publish a port {#ports}`. */
function headed(
  text: string,
  line: number,
  { format, problems }: Reading,
  taken: Map<string, boolean>,
): Draft {
  const named = format > 1 ? /\{#([\w-]+)\}$/.exec(text) : null;
  const draft = named
    ? draftOf(text.slice(0, named.index).trim(), line, stepIdOf(named[1]!))
    : draftOf(text, line);
  // Steps may share a title, but not an ID that the author chose.
  if (taken.get(draft.id) || (named && taken.has(draft.id)))
    problems.error(line, `an earlier step has the ID ${draft.id}`);
  taken.set(draft.id, named !== null);
  return draft;
}

export function readLab(
  id: string,
  source: string,
  beside: LabFiles = new Map(),
  variationNumber = 1,
): LabReading {
  const first = new Problems(LAB_FILE);
  const written = plainText(source, first).split('\n');
  const format = readFormat(written, first);
  if (format === undefined) return { lab: undefined, problems: first.all };
  const problems = new Problems(LAB_FILE, format === 1);
  append(problems.all, first.all);
  const { lines: all, variation, asCode } = applyVariation(written, variationNumber, problems);
  const { settings, title, length, startLine } = readSettings(all, format, problems);
  const lines = withPlaceholders(all.fill('', 0, length), TOKENS);
  const reading: Reading = { problems, beside, nodes: settings.nodes, format, shells: [] };
  const text = {
    lines,
    nodes: markdownNodes(lines, problems),
    hasRun: settings.start !== undefined,
  };
  const { heading, start, steps } = readDrafts(text, reading, new Set(asCode));
  if (steps.length === 0 && !problems.hasError)
    problems.error(1, 'this lab has no steps: add a heading such as "## What to do"');
  const own = new Problems(SOLUTION_FILE);
  takeSolutionFile(steps, fileNamed(beside, SOLUTION_FILE), { ...reading, problems: own });
  const run = settings.start === undefined ? undefined : fileNamed(beside, settings.start);
  if (settings.start !== undefined && run === undefined)
    problems.error(startLine, `the saved run ${settings.start} is missing from the lab's folder`);
  for (const { line } of settings.nodes > MAX_COPIED_NODES ? steps.filter(runsScripts) : [])
    problems.tolerate(
      line,
      `a lab with more than ${MAX_COPIED_NODES} nodes cannot use checks or questions that run commands`,
    );
  const recap = steps.flatMap((step) => step.recap).join('\n\n');
  const [experiment, second] = steps.flatMap((step) => step.experiments);
  if (second) problems.error(second.line, 'a lab can have only one experiment');
  const lab: Lab = {
    id,
    title: title ?? heading ?? id,
    format,
    ...settings,
    intro: introOf(start.parts),
    setup: start.setup,
    ...(run === undefined ? {} : { run }),
    ...(recap === '' ? {} : { recap }),
    ...(experiment && { experiment }),
    ...(variation && { variation }),
    ...(beside.has(EXAM_FILE) && { isExam: true }),
    steps: steps.map((step) => stepOf(step, problems)),
  };
  const sorted = problems.all.toSorted((a, b) => a.line - b.line);
  return { lab: steps.length > 0 ? lab : undefined, problems: [...sorted, ...own.all] };
}

interface LabText {
  readonly lines: readonly string[];
  readonly nodes: readonly MarkdownNode[];
  /** Whether the lab starts from a saved run, which defines its own nodes. */
  readonly hasRun: boolean;
}

interface Drafts {
  readonly heading: string | undefined;
  readonly start: Draft;
  readonly steps: Draft[];
}

/**
 * Reads the steps. A lenient reading that finds an error in a block that used to be code starts again, so that the
 * block stays within the prose around it.
 */
function readDrafts(text: LabText, outer: Reading, asCode: Set<number>, isLast = false): Drafts {
  const problems = new Problems(LAB_FILE, outer.problems.isLenient);
  const reading = { ...outer, problems };
  const dialect = { format: outer.format, asCode };
  const { title: heading, pieces } = piecesOf(text.lines, text.nodes, dialect, problems);
  const start = draftOf('', 0);
  const steps: Draft[] = [];
  const ids = new Map<string, boolean>();
  const known = asCode.size;
  for (const piece of pieces) {
    if (piece.kind === 'heading') steps.push(headed(piece.text, piece.line, reading, ids));
    else if (piece.kind === 'prose')
      (steps.at(-1) ?? start).parts.push({ kind: 'prose', markdown: piece.markdown });
    else {
      const count = problems.all.length;
      if (!text.hasRun) adviseOnNodes(piece, reading);
      if (steps.length > 0) takeBlock(steps.at(-1)!, piece, reading);
      else takeStart(start, piece, reading);
      if (!problems.isLenient || !piece.wasCode || isLast) continue;
      for (const { line, text: why } of problems.all
        .slice(count)
        .filter(({ isError }) => isError)) {
        outer.problems.tolerate(line, why, AS_CODE);
        asCode.add(piece.line);
      }
    }
  }
  if (asCode.size > known) return readDrafts(text, outer, asCode, true);
  append(outer.problems.all, problems.all);
  return { heading, start, steps };
}

/** Parses a lab that must be valid. Throws `LabError` for the first error. */
export function parseLab(id: string, source: string, beside?: LabFiles, variation?: number): Lab {
  const { lab, problems } = readLab(id, source, beside, variation);
  const wrong = problems.find(({ isError }) => isError);
  if (wrong || !lab) throw new LabError(wrong ? problemText(id, wrong) : id);
  return lab;
}

/** Appends items one at a time, because `list.push(...more)` would overflow the stack for a long list. */
function append<T>(list: T[], more: readonly T[]): void {
  for (const each of more) list.push(each);
}

/** Before the first step, only blocks that set up the nodes are allowed. */
function takeStart(start: Draft, block: Block, reading: Reading): void {
  if (block.block === 'setup' || block.block === 'chaos')
    append(start.setup, readAct(block, reading));
  else if (block.block === 'file') {
    const file = readFile(block, reading);
    if (file) start.setup.push({ kind: 'file', file });
  } else if (block.block === 'vary') reading.problems.error(block.line, MISPLACED_VARY);
  else {
    const why =
      'only setup, file and chaos blocks can come before the first step: add a heading such as "## What to do"';
    reading.problems.error(block.line, why);
  }
}

function takeBlock(step: Draft, block: Block, reading: Reading): void {
  const { problems } = reading;
  const text = block.lines.join('\n').trim();
  switch (block.block) {
    case 'run':
    case 'type': {
      const command = readCommand(block, reading);
      if (command) step.parts.push({ kind: 'command', command });
      return;
    }
    case 'file': {
      const file = readFile(block, reading);
      if (file) step.parts.push({ kind: 'file', file });
      return;
    }
    case 'picture':
      return void step.parts.push({ kind: 'picture', rows: readPicture(block, problems) });
    case 'lesson-page':
    case 'lesson-headings':
    case 'lesson-image':
      return takeLessonBlock(step, block, problems);
    case 'whatif':
      if (block.rest !== '') problems.error(block.line, `put "${block.rest}" on a line of its own`);
      readWhatIf(block.lines, block.line + 1, problems, reading.format);
      return void step.parts.push({ kind: 'whatif', text });
    case 'check':
      return append(step.checks, readChecks(block, reading));
    case 'drill':
      return void step.checks.push(readDrill(block, problems));
    case 'trial':
      return void step.trials.push(readTrial(block, reading, problems));
    case 'assume':
      return takeAssumptions(step, block, reading);
    case 'evidence':
      return append((step.evidence ??= []), readChecks(block, reading));
    case 'accept':
    case 'reject':
      return void (step.alternatives ??= []).push(readAlternative(block, step.title, reading));
    case 'vary':
      return problems.error(block.line, MISPLACED_VARY);
    case 'hint':
      return void step.hints.push(text);
    case 'task':
      if (text === '') problems.error(block.line, 'this block is empty: describe the task');
      return void step.parts.push({ kind: 'task', markdown: text });
    case 'experiment':
      return void step.experiments.push(readExperiment(block, problems));
    case 'recap':
      return void step.recap.push(text);
    case 'show':
      if (step.show)
        problems.error(block.line, `this step already has a show block, on line ${step.show.line}`);
      step.show = readShow(block, reading.format, problems);
      return;
    case 'question':
      return void step.parts.push(questionPart(block, reading));
    case 'predict':
      return void step.parts.push({
        kind: 'prediction',
        question: readQuestion(block, problems, reading.format),
      });
    case 'setup':
    case 'chaos':
      return append(step.setup, readAct(block, reading));
    case 'solution':
      step.solution ??= [];
      return append(step.solution, readSolution(block.lines, block.line + 1, step.title, reading));
  }
}

function questionPart(block: Block, { problems, format, beside }: Reading): LabPart {
  if (isOpenQuestion(block, format)) return readOpenQuestion(block, problems);
  const question = readQuestion(block, problems, format, beside.has(EXAM_FILE));
  return { kind: 'question', question };
}

function takeLessonBlock(step: Draft, block: Block, problems: Problems): void {
  if (block.block === 'lesson-page') step.page = readPage(block, problems);
  else if (block.block === 'lesson-headings') step.headings = readHeadings(block, problems);
  else (step.images ??= []).push(readImage(block, problems));
}

function takeAssumptions(step: Draft, block: Block, reading: Reading): void {
  const isClosing = (line: string) => block.rest === '' && /^nothing else\.?$/i.test(line.trim());
  if (block.lines.some(isClosing)) step.assumesNothingElse = true;
  const lines = block.lines.map((line) => (isClosing(line) ? '' : line));
  for (const check of readChecks({ ...block, lines }, reading)) {
    if (!isAboutTerminal(check) && !isPlayed(check)) (step.assumes ??= []).push(check);
    else
      reading.problems.error(
        check.line!,
        'a step can assume a state, but not a command or its output',
      );
  }
}

function readAlternative(block: Block, step: string, reading: Reading): LabAlternative {
  const { problems } = reading;
  const lines = readSolution(block.lines, block.line + 1, step, reading);
  for (const { line } of lines.filter(({ value }) => value.kind === 'write'))
    problems.error(line, 'only a solution can use "write": create the file with a command');
  return {
    title: block.rest || `line ${block.line}`,
    mustFail: block.block === 'reject',
    solution: lines.map(({ value }) => value),
  };
}

/** Reads a separate solution file, whose headings match the step titles. */
function takeSolutionFile(steps: Draft[], source: string | undefined, reading: Reading): void {
  const { problems } = reading;
  if (source === undefined) return;
  const lines = withPlaceholders(plainText(source, problems).split('\n'), TOKENS);
  const byTitle = new Map(steps.toReversed().map((each) => [each.title, each]));
  let step: Draft | undefined;
  for (const placed of readSolution(lines, 1, '', reading)) {
    const { value, line } = placed;
    if (value.kind !== 'step') {
      if (step) step.solution?.push(placed);
      else problems.error(line, 'this line belongs to no step: add a "# Step title" line above it');
      continue;
    }
    step = byTitle.get(value.title);
    if (!step) problems.error(line, `the lab has no step "${value.title}"`);
    else if (step.solution) problems.error(line, `"${value.title}" has two solutions`);
    step &&= Object.assign(step, { solution: [] });
  }
}

function stepOf(draft: Draft, problems: Problems): LabStep {
  const { solution, recap: _, experiments: _experiments, trials, ...step } = draft;
  const files = new Set(step.parts.flatMap((part) => (part.kind === 'file' ? part.file.path : [])));
  for (const { line, value } of solution ?? []) {
    if (value.kind === 'write' && !files.has(value.path))
      problems.error(line, `this step has no file block for ${value.path}`);
  }
  const blocks = [
    step.parts.filter(({ kind }) => kind !== 'prose'),
    step.checks,
    step.hints,
    solution ?? [],
  ];
  if (puzzleIn(step) && blocks.flat().length > 1)
    problems.error(step.line, 'a puzzle fills the screen, so its step can have only text besides');
  const lines = solution?.map(({ value }) => value) ?? shownSolution(step);
  const checks = withTrials(step.checks, trials, problems);
  const parts = withStoreClaims(step.parts, checks, problems);
  const counted = withWritesCounted(withSources(lines, step.parts));
  const whole = { ...step, parts, checks, solution: counted };
  checkOpenStep(whole, problems);
  return whole;
}

/** Replaces a solution's commands with the imported blocks that they repeat, which know their source. */
function withSources(lines: readonly SolutionLine[], parts: readonly LabPart[]): SolutionLine[] {
  const keyOf = (command: LabCommand) => `${shellName(command)} ${command.text.replace(/\s/g, '')}`;
  const shown = new Map<string, LabCommand[]>();
  for (const part of parts.toReversed()) {
    if (part.kind !== 'command' || !part.command.source || part.command.isSkipped) continue;
    const same = shown.get(keyOf(part.command)) ?? [];
    same.push(part.command);
    shown.set(keyOf(part.command), same);
  }
  return lines.map((line) => {
    if (line.kind !== 'command') return line;
    return { ...line, command: shown.get(keyOf(line.command))?.pop() ?? line.command };
  });
}

function withWritesCounted(lines: readonly SolutionLine[]): SolutionLine[] {
  const counts = new Map<string, number>();
  return lines.map((line) => {
    if (line.kind !== 'write') return line;
    const earlier = counts.get(line.path) ?? 0;
    counts.set(line.path, earlier + 1);
    return earlier === 0 ? line : { ...line, earlier };
  });
}

function introOf(parts: readonly LabPart[]): string {
  return parts.flatMap((part) => (part.kind === 'prose' ? part.markdown : [])).join('\n\n');
}

/** Whether a lab step has a check or question that runs a script, which requires a copy of the cluster. */
function runsScripts({ checks, assumes = [], parts }: Draft): boolean {
  return (
    [...checks, ...assumes].some(({ script, drill }) => script ?? drill) ||
    parts.some((p) => 'question' in p && p.question.asks)
  );
}
