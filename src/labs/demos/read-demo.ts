/**
 * The parser for failure demos. A demo is a lab file with `type: demo`, whose steps are its beats. It is compiled
 * to the script language that the simulator plays.
 * Untranslated: syntax errors are for authors.
 */
import { isLarge } from '../../api/index.ts';
import type { Beat, Demo, ScriptLine } from '../../sim/loop/demos/demo.ts';
import { DEMO_SIZES, demoDirective, isDemoSize, isPlayable } from '../../sim/loop/demos/script.ts';
import { parseScript, problemText } from '../../sim/script/index.ts';
import { plainSentence, similarSentence } from '../format/check.ts';
import { hasDemoType, readFormat, readSettings } from '../format/front-matter.ts';
import { fenceLike } from '../format/fences.ts';
import { markdownNodes } from '../format/markdown-nodes.ts';
import { piecesOf, type Block } from '../format/pieces.ts';
import { PLACEHOLDER, TOKENS, withPlaceholders } from '../format/placeholders.ts';
import { plainText } from '../format/plain-text.ts';
import { LAB_FILE, Problems, type LabProblem } from '../format/problems.ts';
import { readLab } from '../format/read-lab.ts';
import { readShow } from '../format/show.ts';
import { isDrawn } from './highlights.ts';
import { readWhatIf } from '../format/what-if.ts';

export interface DemoReading {
  /** Undefined if there are errors. */
  readonly demo: Demo | undefined;
  readonly problems: readonly LabProblem[];
}

interface Draft {
  readonly caption: string;
  readonly notes: string[];
  readonly actions: ScriptLine[];
  readonly facts: ScriptLine[];
  view: Beat['view'] | undefined;
  highlight: string;
  showLine: number;
  whatIf: string;
}

const MAX_BEATS = 50;
const MAX_LENGTH = 50_000;
/** The word limit for a caption. A demo shows at most 40 words at once, and its diagram's labels need the rest. */
const CAPTION_WORDS = 14;
const PLACEHOLDERS = ['leader', ...TOKENS];

const opensPlay = (line: string) => /^play\b/i.test(fenceLike(line)?.info ?? '');

const draftOf = (caption: string): Draft => ({
  caption,
  notes: [],
  actions: [],
  facts: [],
  view: undefined,
  highlight: '',
  showLine: 0,
  whatIf: '',
});

/** Returns undefined if the text isn't a demo. */
export function readDemo(name: string, source: string): DemoReading | undefined {
  const problems = new Problems(LAB_FILE);
  const all = plainText(source, problems).split('\n');
  if (!hasDemoType(all)) return undefined;
  const format = readFormat(all, problems);
  if (format === undefined) return { demo: undefined, problems: problems.all };
  const reading = readBeats(name, source, all, format, problems);
  // Before there were demos, "type: demo" was an unknown setting of a lab.
  const mayBeLab = format === 1 && !reading.demo && !all.some(opensPlay);
  const isLab = mayBeLab && !readLab(name, source).problems.some(({ isError }) => isError);
  return isLab ? undefined : reading;
}

function readBeats(
  name: string,
  source: string,
  all: readonly string[],
  format: number,
  problems: Problems,
): DemoReading {
  const { settings, title, length, swarm } = readSettings(all, format, problems, true);
  if (source.length > MAX_LENGTH) {
    problems.error(1, `a demo can have at most ${MAX_LENGTH} characters`);
    return { demo: undefined, problems: problems.all };
  }
  const lines = withPlaceholders(all, PLACEHOLDERS).fill('', 0, length);
  const { title: heading, pieces } = piecesOf(
    lines,
    markdownNodes(lines, problems),
    { format, isDemo: true },
    problems,
  );
  const drafts = [draftOf('')];
  for (const piece of pieces) {
    const draft = drafts.at(-1)!;
    if (piece.kind === 'prose') draft.notes.push(piece.markdown);
    else if (piece.kind === 'block') takeBlock(draft, piece, drafts.length === 1, format, problems);
    else {
      drafts.push(draftOf(piece.text.replace(/\s+/g, ' ')));
      adviseOnCaption(piece.text, piece.line, problems);
    }
  }
  const [start, ...steps] = drafts as [Draft, ...Draft[]];
  if (steps.length === 0 || steps.length > MAX_BEATS)
    problems.error(1, `a demo needs 1 to ${MAX_BEATS} beats, such as "## The leader crashes."`);
  const added = drafts
    .flatMap(({ actions }) => actions)
    .filter(({ text }) => text.startsWith('add '));
  const nodes = swarm.managers + swarm.workers + added.length;
  if (!isDemoSize(nodes - added.length, added.length)) problems.error(1, DEMO_SIZES);
  if (isLarge(nodes) && start.whatIf !== '')
    problems.error(1, 'a large demo cannot have a what-if');
  steps[0]?.notes.unshift(...start.notes);
  const view =
    sceneNamed(settings.view, 1, problems) ??
    (swarm.managers > 1 && !isLarge(nodes) ? 'raft' : 'overview');
  const demo: Demo = {
    name,
    title: title ?? heading ?? name,
    summary: settings.summary ?? '',
    group: settings.path ?? '',
    seed: settings.seed,
    ...(settings.engine && { engine: settings.engine }),
    ...(settings.otherEngines && { otherEngines: settings.otherEngines }),
    ...swarm,
    setup: start.actions,
    ...(settings.containerStartUs && { containerStartUs: settings.containerStartUs }),
    whatIf: start.whatIf,
    beats: steps.map((step, i) => beatOf(step, drafts.slice(0, i + 1), view, nodes, problems)),
  };
  const sorted = problems.all.toSorted((a, b) => a.line - b.line);
  return { demo: problems.hasError ? undefined : demo, problems: sorted };
}

function adviseOnCaption(caption: string, line: number, problems: Problems): void {
  if (caption.split(/\s+/).length > CAPTION_WORDS)
    problems.advise(line, `shorten this caption to ${CAPTION_WORDS} words`);
  for (const [whole, name] of caption.matchAll(PLACEHOLDER)) {
    if (!PLACEHOLDERS.includes(name!) && !/^node\d+$/.test(name!))
      problems.advise(line, `${whole} is shown as written; for the leader's name, write {leader}`);
  }
}

function beatOf(
  draft: Draft,
  before: readonly Draft[],
  usual: Beat['view'],
  nodes: number,
  problems: Problems,
): Beat {
  const { caption, notes, highlight, showLine, actions, facts, view = usual } = draft;
  const played = [...before, draft].flatMap((each) => [...each.actions, ...each.facts]);
  if (
    highlight !== '' &&
    !isDrawn(highlight, view, nodes, played.map(({ text }) => text).join('\n'))
  )
    problems.error(showLine, `this beat's picture has no ${highlight}`);
  else if (highlight.startsWith('wall:') && highlight !== 'wall:1')
    problems.advise(showLine, `${highlight} marks every wall, as wall:1 does`);
  if (isLarge(nodes) && view !== 'overview')
    problems.error(showLine || 1, 'a large demo can show only the Overview');
  const last = actions.at(-1);
  if (last?.text.startsWith('wait '))
    problems.error(
      last.line,
      'a beat pauses on a condition, not after a delay: add "wait CONDITION"',
    );
  const script = [...actions, ...facts];
  return { caption, notes: notes.join('\n\n'), view, highlight, script };
}

function takeBlock(
  draft: Draft,
  block: Block,
  isSetup: boolean,
  format: number,
  problems: Problems,
): void {
  const { block: kind, line, rest } = block;
  const allowed = isSetup ? ['play', 'whatif'] : ['play', 'check', 'show'];
  if (!allowed.includes(kind)) {
    const where = isSetup ? 'the setup of a demo' : 'a beat';
    problems.error(line, `${where} can have only these blocks: ${allowed.join(', ')}`);
  } else if (kind === 'show') {
    const { view, split, inside, highlight, goals, edit, chart, speed } = readShow(
      block,
      format,
      problems,
    );
    if (split || inside || goals || edit || chart || speed || highlight.length > 1)
      problems.error(line, 'a beat can show only a view and one highlight');
    draft.view = sceneNamed(view, line, problems);
    draft.highlight = highlight[0] ?? '';
    draft.showLine = line;
  } else if (rest !== '') problems.error(line, `put "${rest}" on a line of its own`);
  else if (kind === 'whatif') {
    if (draft.whatIf !== '') problems.error(line, 'a demo can have only one what-if');
    readWhatIf(block.lines, line + 1, problems, format);
    draft.whatIf = block.lines.join('\n').trim();
  } else if (kind === 'play') draft.actions.push(...readActions(block, problems));
  else draft.facts.push(...readFacts(block, problems));
}

function sceneNamed(view: string | undefined, line: number, problems: Problems) {
  const name = view?.toLowerCase();
  if (
    name === undefined ||
    name === 'app' ||
    name === 'raft' ||
    name === 'gossip' ||
    name === 'layers' ||
    name === 'overview'
  )
    return name;
  return void problems.error(
    line,
    `a demo's view is App, Raft, Gossip, Layers or Overview, not ${view}`,
  );
}

function readActions({ line: fence, lines: written }: Block, problems: Problems): ScriptLine[] {
  const lines = written.map((text, i) => ({ text: text.trim(), line: fence + 1 + i }));
  const directive = (text: string) => (text.startsWith('add ') ? demoDirective(text) : undefined);
  const refused = new Set<number>();
  for (const { at, value } of parseScript(
    lines.map(({ text }) => text),
    { directive },
  )) {
    const { text, line } = lines[at]!;
    if (value.kind === 'wait') lines[at] = { text: `until ${value.check.sentence}`, line };
    if (value.kind === 'directive' || (value.kind !== 'invalid' && isPlayable(value))) continue;
    const problem =
      value.kind === 'invalid' ? value.problem : ({ kind: 'unknown-line', text } as const);
    refused.add(line);
    problems.error(
      line,
      problem.kind === 'unknown-condition'
        ? unknownCondition(text, problem.text)
        : problemText(problem),
    );
  }
  // In the compiled script, a comment would be a caption.
  return lines.filter(({ text, line }) => /^[^#]/.test(text) && !refused.has(line));
}

function readFacts({ line: fence, lines }: Block, problems: Problems): ScriptLine[] {
  return lines.flatMap((written, i) => {
    const text = `check ${plainSentence(written)}`;
    const line = fence + 1 + i;
    if (demoDirective(text)) return { text, line };
    if (written.trim() !== '') problems.error(line, unknownCondition(written.trim(), written));
    return [];
  });
}

function unknownCondition(line: string, sentence: string): string {
  const similar = similarSentence(plainSentence(sentence));
  return similar
    ? `unknown condition: ${line}. A similar one: ${similar}`
    : `unknown condition: ${line}`;
}
