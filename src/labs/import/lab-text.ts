/** Writes a lab's text, piece by piece. */

import { Hands } from './by-hand';

export interface Imported {
  readonly text: string;
  /** What was there and cannot be taken over, in plain words. */
  readonly left: readonly string[];
}

/** Lessons of their time say python where machines have python3. */
export const PYTHON = 'command -v python || ln -s /usr/bin/python3 /usr/local/bin/python';

/** What the machines are prepared with. */
const BEFORE_STEPS = /^(setup|file|chaos)\b/;

export class LabText {
  private readonly lines: string[] = [];
  /** What cannot be taken over, in plain words. */
  readonly left = new Set<string>();
  /** What reads otherwise here than where it comes from. */
  readonly changes = new Set<string>();
  /** Files that the steps have offered so far, with their last texts. */
  readonly files = new Map<string, string>();
  steps = 0;
  private readonly hands = new Hands();
  /** The prose ended with "or": the next command is another way, which the solution does not go as well. */
  private isOtherWay = false;
  /** Of the present step. It is written down only where it is more than doing what the step shows. */
  private solution: string[] = [];
  private isByHand = false;

  step(title: string): void {
    this.endStep();
    this.steps++;
    this.lines.push('', `## ${title.replace(/\s+/g, ' ').trim() || `Step ${this.steps}`}`, '');
  }

  /** Headings in it are below those of steps. */
  prose(text: string): void {
    // A command may be waiting for its answers, whether words follow it or not.
    if (text.trim() === '') return this.byHand(this.hands.read(''));
    this.lines.push(text.replace(/^##? /gm, '### ').trim(), '');
    this.isOtherWay = /(^|\n)\W*or\W*$/i.test(text.trimEnd().slice(-20));
    this.byHand(this.hands.read(text));
  }

  block(head: string, text: string): void {
    if (this.steps === 0 && !BEFORE_STEPS.test(head)) this.step('To begin with');
    const fence = /^ {0,3}```/m.test(text) ? '````' : '```';
    const inside = text.replace(/^\n+|\s+$/g, '');
    this.lines.push(fence + head, inside, fence, '');
    const [kind, node = '', path] = head.split(' ');
    if (kind === 'file') this.files.set(path!, inside);
    if (kind === 'file' && this.steps > 0) {
      this.solution.push(`write ${path}`);
      this.hands.wrote(path!);
    }
    if (kind !== 'run') return;
    if (this.isOtherWay) {
      [this.isOtherWay, this.isByHand] = [false, true];
      return;
    }
    this.byHand(this.hands.meet(node, inside));
    this.solution.push(`${node}$ ${inside.trim().replaceAll('\n', '\n> ')}`);
  }

  /** Lines of the solution that no block shows. */
  byHand(lines: readonly string[]): void {
    if (lines.length === 0 || this.steps === 0) return;
    this.solution.push(...lines);
    this.isByHand = true;
  }

  private endStep(): void {
    if (this.isByHand) this.block('solution', this.solution.join('\n'));
    [this.solution, this.isByHand] = [[], false];
  }

  whole(settings: Readonly<Record<string, string | number>>): string {
    this.endStep();
    const head = Object.entries(settings).map(([name, value]) => `${name}: ${value}`);
    const left = [...this.left].join('; ');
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
    .replace(/<img\b[^>]*>/gi, '')
    .replace(
      /<\/?(p|div|span|center|h\d|b|i|u|a|font|sup|sub|small|summary|details)\b[^>]*>/gi,
      '',
    );
}
