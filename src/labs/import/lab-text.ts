/** Writes a lab's text, piece by piece. */

import { absolute } from '../format/paths';
import { Problems } from '../format/problems';
import { readQuestion } from '../format/question';
import { settingText } from '../format/setting-value';
import { Hands, heredoc, typed } from './by-hand';
import { folderAfter, pathIn } from './folders';
import { LAB_MAX, tooLong } from './limits';
import { asProse, fenceFor } from './markdown';

export interface Imported {
  readonly text: string;
  /** What was there and cannot be taken over, in plain words. */
  readonly left: readonly string[];
}

/** Lessons of their time say python where machines have python3. */
export const PYTHON = 'command -v python || ln -s /usr/bin/python3 /usr/local/bin/python';

/** What the machines are prepared with. */
const BEFORE_STEPS = /^(setup|file|chaos)\b/;

const BEGINS_FILE = /(?:^|&&|;|\n)\s*(?:sudo )?(?:touch|vim?|nano) +([\w./~-]+)$/;

/** Its fence is longer than any in it. */
function fenced(head: string, text: string): string[] {
  const fence = fenceFor(text);
  return [fence + head, text, fence, ''];
}

export class LabText {
  private readonly lines: string[] = [];
  /** What cannot be taken over, in plain words. */
  readonly left = new Set<string>();
  /** What reads otherwise here than where it comes from. */
  readonly changes = new Set<string>();
  /** Files that are there or were offered so far, by their whole paths, with their last texts. */
  readonly files = new Map<string, string>();
  steps = 0;
  private letters = 0;
  private readonly hands = new Hands();
  /** The prose ended with "or": the next command is another way, which the solution does not go as well. */
  private isOtherWay = false;
  /** Of the present step. It is written down only where it is more than doing what the step shows. */
  private solution: string[] = [];
  private isByHand = false;
  /** Pieces of a hint that is being written. */
  private folded: string[] | undefined;
  /** Where the first shell of the first machine stands. */
  private folder = '/root';
  /** The file that the last command has made empty or opened in an editor. */
  begun: string | undefined;

  /** Of a file that the text names now. */
  pathOf(name: string): string {
    return pathIn(this.folder, name);
  }

  /** What `write` brings is told only to those who ask; its commands are the solution's. */
  hint(write: () => void): void {
    const pieces: string[] = (this.folded = []);
    write();
    this.folded = undefined;
    if (pieces.join('').trim() !== '') this.block('hint', pieces.join('\n'));
  }

  /** Lines that bring the terminal to where the text takes it to be. */
  typeFirst(lines: readonly string[]): void {
    if (lines.length > 0) this.prose('First this, to get to where the text begins:');
    for (const line of lines) this.block('run node1', line);
  }

  /** One that lacks its words or its answer is only shown. */
  question(text: string): void {
    const problems = new Problems('');
    const lines = text.split('\n');
    readQuestion({ kind: 'block', block: 'question', line: 1, rest: '', lines }, problems);
    if (problems.all.length === 0) this.block('question', text);
    else this.prose(text);
  }

  /** A command that helps the reader, and that no solution needs. */
  offer(command: string): void {
    if (this.folded !== undefined || this.steps === 0) return;
    this.lines.push(...fenced('run node1', command));
    this.isByHand = true;
  }

  step(title: string): void {
    this.endStep();
    this.steps++;
    this.lines.push('', `## ${title.replace(/\s+/g, ' ').trim() || `Step ${this.steps}`}`, '');
  }

  /** Headings in it are below those of steps. */
  prose(text: string): void {
    // A command may be waiting for its answers, whether words follow it or not.
    if (text.trim() === '') return this.byHand(this.hands.read(''));
    (this.folded ?? this.lines).push(asProse(text), '');
    this.isOtherWay = /(^|\n)\W*or\W*$/i.test(text.trimEnd().slice(-20));
    this.byHand(this.hands.read(text));
  }

  block(head: string, text: string): void {
    if (text.trim() === '' && /^(run|check)\b/.test(head)) return;
    if (/^file \S+ .*\s/.test(head)) return void this.left.add('a file whose name has a blank');
    if (this.steps === 0 && !BEFORE_STEPS.test(head)) this.step('To begin with');
    const inside = text.replace(/^\n+/, '').trimEnd();
    this.letters += inside.length;
    if (this.letters > LAB_MAX) throw tooLong('with its files it has', LAB_MAX);
    const [kind, node = '', path] = head.split(' ');
    if (path !== undefined && (kind === 'file' || kind === 'setup'))
      this.files.set(absolute(path), inside);
    const { folded } = this;
    if (folded !== undefined && (kind === 'run' || kind === 'file')) {
      folded.push(...fenced('', inside));
      this.isByHand = true;
    } else this.lines.push(...fenced(head, inside));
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
    this.byHand(this.hands.meet(node, inside));
    this.solution.push(typed(node, inside.trim()));
    const isHere = node === 'node1' && !this.hands.isInside(node);
    if (isHere) this.folder = folderAfter(this.folder, inside);
    const begun = isHere ? BEGINS_FILE.exec(inside)?.[1] : undefined;
    this.begun = begun === undefined ? undefined : this.pathOf(begun);
  }

  /** Lines of the solution that no block shows. */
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
    if (left !== '') this.lines.unshift(`**Not taken over:** ${left}.`, '');
    const changes = [...this.changes].join('; ');
    if (changes !== '')
      this.lines.unshift(`**Changed, as Docker has since it was written:** ${changes}.`, '');
    const body = this.lines.join('\n').replace(/\n{3,}/g, '\n\n');
    return `---\n${head.join('\n')}\n---\n\n${body.trim()}\n`;
  }
}

/** HTML that tutorials have between their Markdown; its text stays. */
export function withoutTags(text: string): string {
  return text
    .replace(/<br\s*\/?>/gi, '\n')
    .replace(/<img\b[^<>]*>/gi, '')
    .replace(
      /<\/?(p|div|span|center|h\d|b|i|u|a|font|sup|sub|small|summary|details)\b[^<>]*>/gi,
      '',
    );
}
