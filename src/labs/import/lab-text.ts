/** Incremental builder for a lab's text. Untranslated: its messages are for lab authors. */

import { absolute } from '../format/paths.ts';
import { Problems } from '../format/problems.ts';
import { readQuestion } from '../format/question.ts';
import { settingText } from '../format/setting-value.ts';
import { shellName } from '../lab/lab.ts';
import { Hands, heredoc, typed, type KnownPlace } from './by-hand.ts';
import { folderAfter, pathIn } from './folders.ts';
import { LAB_MAX, tooLong } from './limits.ts';
import { asProse, fenceFor } from './markdown.ts';

export interface Imported {
  readonly text: string;
  /** Plain-language descriptions of the content that couldn't be imported. */
  readonly left: readonly string[];
}

/** A command that makes `python` run python3, because older lessons use that name. */
export const PYTHON = 'command -v python || ln -s /usr/bin/python3 /usr/local/bin/python';

/** Matches the types of lab block that prepare the nodes before the first step. */
const BEFORE_STEPS = /^(setup|file|chaos)\b/;

const BEGINS_FILE = /(?:^|&&|;|\n)\s*(?:sudo )?(?:touch|vim?|nano) +([\w./~-]+)$/;

/** Wraps text in a Markdown code block whose fence is longer than any fence in the text. */
function fenced(head: string, text: string): string[] {
  const fence = fenceFor(text);
  return [fence + head, text, fence, ''];
}

export class LabText {
  private readonly keptInfo: ((info: string) => string) | undefined;
  private readonly lines: string[] = [];
  /** Plain-language descriptions of the content that can't be imported. */
  readonly left = new Set<string>();
  /** Descriptions of the changes made to the original. */
  readonly changes = new Set<string>();
  /** The latest contents of each file that the lesson has provided or asked for so far, by absolute path. */
  readonly files = new Map<string, string>();
  steps = 0;
  private letters = 0;
  private readonly hands = new Hands();
  /** The prose ended with "or", so the next command is an alternative that the solution skips. */
  private isOtherWay = false;
  /**
   * The lines of the current lab step's solution. They are written to the lab only if the solution does more
   * than the commands shown in the step.
   */
  private solution: string[] = [];
  private isByHand = false;
  /** The Markdown fragments collected so far for the current hint block. */
  private folded: string[] | undefined;
  /** Working directory of the first node's terminal that is in use, and of those that were. */
  private folder = '/root';
  private terminal = 'node1';
  private readonly folders = new Map<string, string>();
  /** The file that the last command created as an empty file or opened in an editor. */
  begun: string | undefined;

  /** `keptInfo` returns what a code block in the prose keeps of its first line. */
  constructor(keptInfo?: (info: string) => string) {
    this.keptInfo = keptInfo;
  }

  get isInContainer(): boolean {
    return this.hands.isInside(this.terminal);
  }

  /** Resolves file names in this terminal of the first node from now on. Returns whether it is new. */
  useTerminal(slot: number): boolean {
    this.folders.set(this.terminal, this.folder);
    this.terminal = shellName({ node: 'node1', slot });
    const known = this.folders.get(this.terminal);
    this.folder = known ?? '/root';
    return known === undefined;
  }

  /** Adds a setup script above everything else. */
  setUpFirst(node: string, script: string): void {
    this.lines.unshift(...fenced(`setup ${node}`, script));
  }

  /** Resolves a file name against the current working directory. */
  pathOf(name: string): string {
    return pathIn(this.folder, name);
  }

  /**
   * Calls `write` and puts the text that it adds into a hint, which the learner sees only on request.
   * Commands in the hint also go into the lab's solution.
   */
  hint(write: () => void): void {
    const pieces: string[] = (this.folded = []);
    write();
    this.folded = undefined;
    if (pieces.join('').trim() !== '') this.block('hint', pieces.join('\n'));
  }

  /**
   * Adds commands for the learner to run first, which put the terminal in the state that the step's text
   * assumes.
   */
  typeFirst(lines: readonly string[]): void {
    if (lines.length > 0) this.prose('First, run these commands to prepare for this step:');
    for (const line of lines) this.block('run node1', line);
  }

  /** Adds a question. If it lacks its text or its answer, it is added as plain prose instead. */
  question(text: string): void {
    const problems = new Problems('');
    const lines = text.split('\n');
    readQuestion(
      { kind: 'block', block: 'question', line: 1, rest: '', lines, wasCode: false },
      problems,
    );
    if (problems.all.length === 0) this.block('question', text);
    else this.prose(text);
  }

  /** Adds an optional command that the learner can run, but that is not part of the lab's solution. */
  offer(command: string, head = 'run node1'): void {
    if (this.folded !== undefined || this.steps === 0) return;
    this.lines.push(...fenced(head, command));
    this.isByHand = true;
  }

  step(title: string): void {
    this.endStep();
    this.steps++;
    this.lines.push('', `## ${title.replace(/\s+/g, ' ').trim() || `Step ${this.steps}`}`, '');
  }

  /** Adds prose. Its headings rank below step headings. */
  prose(text: string): void {
    // Even without prose, an earlier command may be waiting for input that the solution must provide.
    if (text.trim() === '') return this.byHand(this.hands.read(''));
    (this.folded ?? this.lines).push(asProse(text, this.keptInfo), '');
    this.isOtherWay = /(^|\n)\W*or\W*$/i.test(text.trimEnd().slice(-20));
    this.byHand(this.hands.read(text.replace(/<\/?kbd>/g, '')));
  }

  /** Adds a line of layout, which says nothing about the commands around it. */
  mark(line: string): void {
    this.lines.push(line, '');
  }

  /** Adds a paragraph above everything else. */
  note(text: string): void {
    this.lines.unshift(text, '');
  }

  /** `source` is the `from FILE:LINE` of a lesson's block. */
  block(head: string, text: string, source?: string, place?: KnownPlace): void {
    if (text.trim() === '' && /^(run|check)\b/.test(head)) return;
    if (/^file \S+ .*\s/.test(head))
      return void this.left.add('a file whose name contains a space');
    if (this.steps === 0 && !BEFORE_STEPS.test(head)) this.step('Introduction');
    const inside = text.replace(/^\n+/, '').trimEnd();
    this.letters += inside.length;
    if (this.letters > LAB_MAX) throw tooLong('the lab and its files have', LAB_MAX);
    const [kind, node = '', path] = head.split(' ');
    if (path !== undefined && (kind === 'file' || kind === 'setup'))
      this.files.set(absolute(path), inside);
    const { folded } = this;
    if (folded !== undefined && (kind === 'run' || kind === 'file')) {
      folded.push(...fenced('', inside));
      this.isByHand = true;
    } else this.lines.push(...fenced(source ? `${head} ${source}` : head, inside));
    if (kind === 'file' && this.steps > 0) {
      const whole = absolute(path!);
      const byHand = `mkdir -p ${pathIn(whole, '..')} && ${heredoc(whole, inside)}`;
      this.solution.push(folded ? typed(node, byHand) : `write ${path}`);
      this.hands.wrote(path!);
      this.begun = undefined;
    }
    if (kind !== 'run') return;
    if (this.isOtherWay) {
      [this.isOtherWay, this.isByHand] = [false, true];
      return;
    }
    this.byHand(this.hands.meet(node, inside, place));
    this.solution.push(typed(node, inside.trim()));
    const isHere =
      node === this.terminal && (place ? place.place === 'outside' : !this.hands.isInside(node));
    if (isHere) this.folder = folderAfter(this.folder, inside);
    const begun = isHere ? BEGINS_FILE.exec(inside)?.[1] : undefined;
    this.begun = begun === undefined ? undefined : this.pathOf(begun);
  }

  /** Adds lines to the step's solution that aren't in any of the step's code blocks. */
  byHand(lines: readonly string[]): void {
    if (lines.length === 0 || this.steps === 0) return;
    this.solution.push(...lines);
    this.isByHand = true;
  }

  private endStep(): void {
    if (this.isByHand && this.solution.length > 0) this.block('solution', this.solution.join('\n'));
    [this.solution, this.isByHand] = [[], false];
  }

  whole(settings: Readonly<Record<string, string | number>>): string {
    this.endStep();
    const head = Object.entries(settings).map(
      ([name, value]) => `${name}: ${settingText(String(value))}`,
    );
    const left = [...this.left].join('; ').replace(/[\r\n]/g, ' ');
    if (left !== '') this.note(`**Not imported:** ${left}.`);
    const changes = [...this.changes].join('; ');
    if (changes !== '') this.note(`**Adapted for current Docker versions:** ${changes}.`);
    const all = this.lines.join('\n');
    // A lesson's files keep their blank lines.
    const body = 'source' in settings ? all : all.replace(/\n{3,}/g, '\n\n');
    return `---\n${head.join('\n')}\n---\n\n${body.trim()}\n`;
  }
}

/** Strips the HTML tags that tutorials mix into their Markdown, keeping the text. */
export function withoutTags(text: string): string {
  return text
    .replace(/<br\s*\/?>/gi, '\n')
    .replace(/<img\b[^<>]*>/gi, '')
    .replace(
      /<\/?(p|div|span|center|h\d|b|i|u|a|font|sup|sub|small|summary|details)\b[^<>]*>/gi,
      '',
    );
}
