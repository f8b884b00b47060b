/**
 * Writes a lesson's commands and files into its lab, with the commands that the lesson only assumes.
 * Untranslated: its messages are for lab authors.
 */
import { isDockerLine, lessonCommands } from '../../commands/lesson-words.ts';
import { highlightsOf, type LineRange } from '../../lab/document.ts';
import { shellName } from '../../lab/lab.ts';
import type { LabText } from '../lab-text.ts';
import type { Segment } from './commands.ts';
import { Values } from './directives.ts';
import { Hosts } from './hosts.ts';
import { asCode } from './markup.ts';
import type { CommandsPiece, FilePiece, Piece } from './pieces.ts';
import { Places, type Placed } from './places.ts';
import { codeInfo } from './prose.ts';
import { givenNames, isTemplate } from './templates.ts';
import { Workplace, type Addition, type LessonHome } from './workplace.ts';

const PUSHES_TO_HUB = /^(?:docker|podman) (?:image )?push [^\s.:/]+\//;
const PODMAN = String.raw`printf '#!/bin/sh\nexec docker "$@"\n' > /usr/local/bin/podman
chmod +x /usr/local/bin/podman`;

export class Actions {
  private readonly lab: LabText;
  /** Whether the lesson has any command or file. */
  hasAny = false;
  private readonly hosts: Hosts;
  private readonly places: Places;
  private readonly workplace: Workplace;
  private readonly names: ReadonlySet<string>;
  private readonly values = new Values();
  /** The page's blocks with the author's values filled in. */
  private filled = new Map<Piece, Piece>();
  private plan = new Map<Segment, Placed[]>();
  private readonly podmanNodes = new Set<string>();
  private isLoggedIn = false;

  constructor(lab: LabText, text: string, home: LessonHome | undefined) {
    this.lab = lab;
    this.hosts = new Hosts(text);
    this.places = new Places(text, this.hosts);
    this.workplace = new Workplace(lab, home);
    this.names = givenNames(text);
  }

  /** A command's place can depend on what comes after it, so a page is read before it is written. */
  startPage(file: string, pieces: readonly Piece[]): void {
    this.workplace.page = file;
    this.filled = new Map(pieces.map((piece) => [piece, this.withValues(piece)]));
    this.plan = this.places.plan([...this.filled.values()]);
  }

  read(prose: string): void {
    this.workplace.read(prose);
  }

  take(written: FilePiece | CommandsPiece, sourceAt: (line: number) => string): void {
    const piece = this.filled.get(written) as typeof written;
    this.hasAny = true;
    if (piece.kind === 'file') {
      const head = `file ${piece.said?.node ?? 'node1'} ${this.workplace.pathOfFile(piece)}`;
      return this.lab.block(head, piece.text, sourceAt(piece.line));
    }
    const highlights = highlightsOf(codeInfo(piece.info ?? ''));
    for (const segment of piece.segments) {
      const source = sourceAt(piece.line + segment.at);
      const all = this.plan.get(segment) ?? [];
      if (all.length === 0) this.lab.prose(outputOf(segment, highlights));
      for (const placed of all) {
        if (piece.said?.skip) this.lab.offer(placed.text, `run ${placed.node} skip ${source}`);
        else this.takeCommand(placed, source, piece.said?.fails && !placed.reason);
      }
    }
  }

  /** Adds the notes on what was adapted. Returns the number of nodes. */
  finish(): number {
    const { lab, hosts } = this;
    for (const node of this.podmanNodes) lab.setUpFirst(node, PODMAN);
    if (this.podmanNodes.size > 0) lab.note('**Adapted:** `podman` runs `docker` here.');
    if (hosts.isAdapted)
      lab.note(
        '**Adapted:** the commands use the node names, addresses and join tokens of this cluster.',
      );
    return hosts.count;
  }

  private withValues(piece: Piece): Piece {
    if (piece.kind !== 'file' && piece.kind !== 'commands') return piece;
    const fill = (text: string) => this.values.fill(text, piece.said);
    if (piece.kind === 'file') return { ...piece, text: fill(piece.text) };
    const segments = piece.segments.map((each) =>
      each.isCommand ? { ...each, text: fill(each.text) } : each,
    );
    return { ...piece, segments };
  }

  private takeCommand(written: Placed, source: string, fails = false): void {
    const { lab, workplace } = this;
    const text = written.text.replace(
      /\/path\/to\/([\w.-]+)/,
      (all, name: string) => workplace.clones.get(name) ?? all,
    );
    const placed = { ...written, text };
    if (/(?:^|[\s(])podman /.test(text)) this.podmanNodes.add(placed.node);
    if (workplace.isForArchive(text)) return lab.offer(text, `${headOf(placed)} ${source}`);
    const { node, slot } = placed;
    for (const [reason, command] of this.assumedBy(placed))
      this.run({ node, ...(slot && { slot }), text: command, place: 'outside', reason }, source);
    const from = lab.pathOf('.');
    if (this.run(placed, source, fails)) workplace.after(text, from);
  }

  /** Returns whether the command is part of the solution. */
  private run(placed: Placed, source: string, fails = false): boolean {
    const { lab } = this;
    const { text, reason } = placed;
    const isBlank = isTemplate(text, this.names);
    const head = `${headOf(placed)}${fails ? ' fails' : ''}`;
    if (reason !== undefined) lab.prose(`**Added:** ${reason}.`);
    if (isBlank) lab.offer(text, `${head} template ${source}`);
    else lab.block(head, text, source, placed);
    // The solution answers a command's questions when it reads the prose after it.
    if (lessonCommands(text)[0]?.join(' ') === 'docker login') lab.prose('');
    return !isBlank;
  }

  private *assumedBy({ text, node, slot = 0, place }: Placed): Generator<Addition> {
    if (place !== 'outside') return;
    const move = node === 'node1' && this.workplace.before(text, slot);
    if (move) yield move;
    this.isLoggedIn ||= /\b(?:docker|podman) login\b/.test(text);
    if (!this.isLoggedIn && PUSHES_TO_HUB.test(text) && isTemplate(text, this.names)) {
      this.isLoggedIn = true;
      yield [
        "log in first. Use the user name in your image's tag, and make up a password",
        'docker login',
      ];
    }
  }
}

/** The text between a block's commands, as a block of its own with the same lines highlighted. */
function outputOf({ text, at }: Segment, highlights: readonly LineRange[]): string {
  const { length } = text.split('\n');
  const own = highlights
    .filter(([from, to]) => to > at && from <= at + length)
    .map(([from, to]) => `${Math.max(1, from - at)}-${Math.min(length, to - at)}`);
  return asCode(text, own.length > 0 ? `text hl_lines="${own.join(' ')}"` : '');
}

/** `outside` goes without saying for a `docker` command. */
function headOf(placed: Placed): string {
  const { place, text, opens, isUnsure } = placed;
  const side = place === 'outside' && isDockerLine(text) ? undefined : place;
  const words = [shellName(placed), side, opens && 'opens', isUnsure && 'unsure'];
  return `run ${words.filter(Boolean).join(' ')}`;
}
