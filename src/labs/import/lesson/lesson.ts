/**
 * Importer for lessons in ordinary Markdown (docs/own-course.md). Several pages become one lab.
 * Untranslated: its messages are for lab authors.
 */
import { readCollection } from '../../format/collection';
import { LabText, type Imported } from '../lab-text';
import { plainPages } from '../limits';
import type { Segment } from './commands';
import { Hosts } from './hosts';
import { asCode, hasSiteMarkup, plainProse } from './markup';
import { inReadingOrder, pageOf, type Page } from './pages';
import { piecesOfPage } from './pieces';
import { givenNames, isTemplate } from './templates';
import { Workplace, type Addition, type LessonHome } from './workplace';

const ENGINE = '29';
const NAME_MAX = 200;
/** A mention inside a sentence doesn't count, and neither does the recovery of an existing swarm. */
const CREATES_SWARM = /^(?:`|[^`\n]*)docker swarm init\b(?!.*--force-new-cluster)/m;
const NEEDS_SWARM =
  /\bdocker (?:service|stack|node|secret|config|swarm) |(?:-d|--driver)[ =]overlay\b/;
const PUSHES_TO_HUB = /^docker (?:image )?push [^\s.:/]+\//;

/** Returns undefined for a single page with nothing to convert, which is read as it is. */
export function importLesson(
  files: readonly (readonly [string, string])[],
  home?: LessonHome,
): Imported | undefined {
  const texts = plainPages(files.map(([, text]) => text));
  // A name goes on the first line of fenced blocks.
  const names = files.map(([name]) => name.slice(-NAME_MAX).replace(/[`\s]/g, ' '));
  const pages = inReadingOrder(texts.map((text, i) => pageOf(names[i]!, text)));
  const lesson = new Lesson(texts.join('\n'), home);
  const [title = ''] = pages.map((page) => lesson.takePage(page));
  const { lab, hosts, hasActions } = lesson;
  const isText = !hasActions && pages.length === 1;
  if (isText && (!hasSiteMarkup(texts[0]!) || readCollection(texts[0]!))) return undefined;
  if (lab.steps === 0) lab.step(title);
  if (hosts.isAdapted)
    lab.note(
      '**Adapted:** the commands use the node names, addresses and join tokens of this cluster.',
    );
  const settings = { format: 2, title, source: pages[0]!.file, nodes: hosts.count, engine: ENGINE };
  return { text: lab.whole(settings), left: [...lab.left] };
}

class Lesson {
  readonly lab = new LabText();
  readonly hosts = new Hosts();
  hasActions = false;
  private readonly workplace: Workplace;
  private readonly names: ReadonlySet<string>;
  private createsSwarm: boolean;
  private isLoggedIn = false;

  constructor(text: string, home: LessonHome | undefined) {
    this.workplace = new Workplace(this.lab, home);
    this.names = givenNames(text);
    this.createsSwarm = CREATES_SWARM.test(text);
  }

  /** Returns the page's title. */
  takePage({ file, lines, title: given }: Page): string {
    const { lab } = this;
    const pieces = piecesOfPage(lines);
    const first = pieces.find((piece) => piece.kind === 'heading');
    const top = first?.level === 1 && (given ?? first.text) === first.text ? first : undefined;
    const title = given ?? (top?.text || file.replace(/^.*\/|\.\w+$/g, ''));
    // A heading without text of its own shares a step with the next one.
    let headings: string[] = [];
    let hasStep = false;
    const opening = pieces.find((piece) => piece !== top && piece.kind !== 'prose');
    const hasIntro = lab.steps === 0 && opening?.kind === 'heading';
    for (const piece of pieces.filter((each) => each !== top)) {
      if (piece.kind === 'heading') {
        headings.push(piece.text);
        continue;
      }
      const prose = piece.kind === 'prose' ? plainProse(piece.markdown).trimEnd() : undefined;
      if (prose === '') continue;
      if (headings.length > 0 || !(hasStep || hasIntro)) {
        lab.step((headings.slice(-2).join(': ') || title).replaceAll('{#', '{ #'));
        headings = [];
        hasStep = true;
      }
      if (piece.kind === 'prose') {
        lab.prose(prose!);
        this.workplace.read(prose!);
      } else if (piece.kind === 'file') {
        const path = this.workplace.pathOfFile(piece);
        lab.block(`file node1 ${path}`, piece.text, `from ${file}:${piece.line}`);
        this.hasActions = true;
      } else
        for (const segment of piece.segments)
          this.takeSegment(segment, `from ${file}:${piece.line + segment.at}`);
    }
    return title;
  }

  private takeSegment(segment: Segment, source: string): void {
    const { lab, workplace } = this;
    if (!segment.isCommand) return lab.prose(asCode(segment.text));
    this.hasActions = true;
    const { node, text: placed } = this.hosts.place(segment.text, segment.prompt);
    const text = placed.replace(
      /\/path\/to\/([\w.-]+)/,
      (all, name: string) => workplace.clones.get(name) ?? all,
    );
    if (workplace.isForArchive(text)) return lab.offer(text, `run ${node} ${source}`);
    for (const [reason, command] of this.assumedBy(text, node)) {
      lab.prose(`**Added:** ${reason}.`);
      this.run('node1', command, source);
    }
    if (isTemplate(text, this.names)) return lab.offer(text, `run ${node} template ${source}`);
    const from = lab.pathOf('.');
    this.run(node, text, source);
    workplace.after(text, from);
  }

  private run(node: string, text: string, source: string): void {
    this.lab.block(`run ${node}`, text, source);
    // The solution answers a command's questions when it reads the prose after it.
    if (text === 'docker login') this.lab.prose('');
  }

  private *assumedBy(text: string, node: string): Generator<Addition> {
    const isOnNode = !this.lab.isInContainer || text.startsWith('docker');
    const move = node === 'node1' && isOnNode && this.workplace.before(text);
    if (move) yield move;
    if (!this.createsSwarm && NEEDS_SWARM.test(text)) {
      this.createsSwarm = true;
      yield [
        'the lesson assumes a swarm, so create one first',
        'docker swarm init --advertise-addr eth0',
      ];
    }
    this.isLoggedIn ||= /\bdocker login\b/.test(text);
    if (!this.isLoggedIn && PUSHES_TO_HUB.test(text) && isTemplate(text, this.names)) {
      this.isLoggedIn = true;
      yield [
        "log in first. Use the user name in your image's tag, and make up a password",
        'docker login',
      ];
    }
  }
}
