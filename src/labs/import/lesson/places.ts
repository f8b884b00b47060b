/**
 * The place of each command of a lesson: a node, one of its terminals, and the node's own shell or a prompt
 * that an earlier command opened. An author's comment decides first, then the prompt, then the prose.
 * Untranslated: its messages are for lab authors.
 */
import { mayHoldTerminal } from '../../commands/endless.ts';
import { isDockerLine } from '../../commands/lesson-words.ts';
import {
  endsPromptOf,
  leavesPrompt,
  opensPromptOf,
  promptOpenedBy,
  startsShell,
  type Opened,
} from '../../commands/prompts.ts';
import { shellName, type LabCommand, type LabShell } from '../../lab/lab.ts';
import { isStatement, startsWithProgram, type Segment } from './commands.ts';
import { readCues, type Cues } from './cues.ts';
import type { Directives } from './directives.ts';
import { joinsSwarm, type Hosts } from './hosts.ts';
import type { Piece } from './pieces.ts';

export interface Placed extends Pick<LabCommand, 'node' | 'slot' | 'text' | 'place' | 'isUnsure'> {
  readonly opens?: Opened | undefined;
  /** Set on a command that the lesson only assumes: the reason that the learner is given. */
  readonly reason?: string;
}

/** A command of the page, with everything between it and the previous one. */
interface Entry {
  readonly segment: Segment;
  readonly text: string;
  readonly cues: Cues;
  /** The cues above its block, which `cues` has only for the block's first command. */
  readonly above: Cues;
  readonly said: Directives;
  /** The output that the block shows below it. */
  readonly printed: string;
  /** A heading or a file, or the start of the page, comes before it. */
  readonly after: 'page' | 'section' | undefined;
}

interface Terminal {
  readonly shell: LabShell;
  /** The prompts that are open, outermost first. */
  open: Opened[];
  /** The command that opened the outermost one, and whether that is known to be a prompt rather than a server. */
  opener?: string;
  isPrompt?: boolean;
  /** The lesson has used another terminal while this one's prompt was open. */
  isKept?: boolean;
  /** The lesson's prompts at the opening command, and after it. */
  outer?: string | undefined;
  inner?: string | undefined;
  hasSocket?: boolean;
  /** The reader may have left the open prompt. */
  isDoubted?: boolean;
  /** Its last command stays in the foreground. */
  isHeld?: boolean;
}

const INNER_PROMPT =
  /^\/\S* ?[#$]|^\[?\w+@[\da-f]{12}\b|^[\da-f]{12}:|^(?:ba)?sh-\d|^container\b|>\s*$|=#/;
const NODE_PROMPT = /^\[?(?:\w+@)?(?:node|manager|worker|host)-?\d?\b/;
/** Work that a new section does on the node far more often than in a container. */
const HOST_WORK = /^(?:git|mkdir|cd|curl|wget|code|export)\b|Dockerfile|compose\.ya?ml/;
const INSTALLS =
  /^(?:\w+=\S* )*(?:apt(?:-get)?|apk|yum|(?:micro)?dnf|pip3?)\b.* (?:install|add|update|upgrade)\b/;
const USES_DOCKER =
  /(?:^|[(|;&`]|\b(?:sudo|watch(?: -n ?\d+| -d)*|time|xargs|do|then) )\s*(?:docker|podman)[ -]/m;
const BUILDS = /\bdocker[ -](?:(?:image |buildx )?build|compose)\b/;
/** Docker commands that make sense while a container's shell is still open. */
const LOOKS = /^docker (?:container |compose )?(?:ps|ls|inspect|top|stats|logs|diff|exec|cp)\b/;
const LOGIN =
  /^(?:ssh(?: -[ipl] \S+)*|(?:docker-machine|vagrant|multipass) (?:ssh|shell)) ((?:<[^<>]*>|[^\s<'"])+)$/;
const NEEDS_SWARM =
  /\bdocker (?:service|stack|node|secret|config|swarm) |(?:-d|--driver)[ =]overlay\b/;
/** A mention inside a sentence doesn't count, and neither does the recovery of an existing swarm. */
const CREATES_SWARM = /^(?:`|[^`\n]*)docker swarm init\b(?!.*--force-new-cluster)/m;
const INIT = 'docker swarm init --advertise-addr eth0';
const LOOKAHEAD = 30;
const MAX_SLOT = 8;

/** A prompt without its working directory. */
const identityOf = (prompt = '') => prompt.replace(/[: ]?[~/][^\s$#\]]*/, '').trim() || undefined;

/** The host that a command logs in to. */
const loginOf = (text: string, said: Directives) =>
  said.run || said.skip || text.includes('git@') ? undefined : LOGIN.exec(text)?.[1];

export class Places {
  private readonly hosts: Hosts;
  private readonly terminals = new Map<string, Terminal>();
  /** The node that the prose named last, and the terminal in use on each node. */
  private node = 'node1';
  private readonly slots = new Map<string, number>();
  /** The commands that have started a container with a shell. */
  private readonly shellStarts: string[] = [];
  private createsSwarm: boolean;
  private hasSwarm = false;
  private isLoggedIn = false;
  private isAtLogin = false;

  constructor(text: string, hosts: Hosts) {
    this.hosts = hosts;
    this.createsSwarm = CREATES_SWARM.test(text);
  }

  /** For each command of a page: the commands that it assumes, and then itself. */
  plan(pieces: readonly Piece[]): Map<Segment, Placed[]> {
    const entries = this.entriesOf(pieces);
    const lastJoin = entries.findLastIndex(({ text }) => joinsSwarm(text));
    this.slots.clear();
    this.node = 'node1';
    const plan = new Map<Segment, Placed[]>();
    for (const [i, entry] of entries.entries()) {
      const added = entry.said.skip ? [] : [...this.swarmFor(entry, i <= lastJoin)];
      plan.set(entry.segment, [
        ...added,
        ...this.place(entry, entries.slice(i + 1, i + LOOKAHEAD)),
      ]);
    }
    return plan;
  }

  private entriesOf(pieces: readonly Piece[]): Entry[] {
    const entries: Entry[] = [];
    let cues: Cues = {};
    let after: Entry['after'] = 'page';
    this.noteLogins(pieces);
    for (const piece of pieces) {
      if (piece.kind === 'prose') readCues(this.hosts.withLogins(piece.markdown), cues);
      else if (piece.kind !== 'commands') after ??= 'section';
      // A heading such as "On node2" is an instruction too.
      if (piece.kind === 'heading') readCues(this.hosts.withLogins(piece.text), cues);
      if (piece.kind !== 'commands' && piece.kind !== 'file') continue;
      const said = piece.said ?? {};
      if (said.node) this.hosts.nodeIn(said.node);
      if (piece.kind === 'file') continue;
      const above = cues;
      for (const [i, segment] of piece.segments.entries()) {
        if (!segment.isCommand) continue;
        const next = piece.segments[i + 1];
        const printed = next?.isCommand === false ? next.text : '';
        const { text } = segment;
        entries.push({ segment, text, cues: said.skip ? {} : cues, above, said, printed, after });
        if (!said.skip) [cues, after] = [{}, undefined];
      }
    }
    return entries;
  }

  /** The prose names a host before the lesson logs in to it, too. */
  private noteLogins(pieces: readonly Piece[]): void {
    for (const { segments, said = {} } of pieces.filter((piece) => piece.kind === 'commands'))
      for (const { text, isCommand } of segments) {
        const target = isCommand && loginOf(text, said);
        if (target) this.hosts.nodeFor(target);
      }
  }

  /** The swarm and its members, if the lesson assumes them. `willJoin`: it shows a join command later. */
  private *swarmFor({ text, cues, printed }: Entry, willJoin: boolean): Generator<Placed> {
    const { hosts } = this;
    if (!this.createsSwarm && NEEDS_SWARM.test(text)) {
      this.createsSwarm = this.hasSwarm = true;
      yield {
        node: 'node1',
        text: INIT,
        reason: 'the lesson assumes a swarm, so create one first',
      };
    }
    if (this.hasSwarm) {
      if (cues.joining) hosts.expectJoins(cues.joining);
      if (/\bdocker (?:node|(?:service|stack) (?:ps|logs)) /.test(text))
        hosts.expectNamed(`${text}\n${printed}`);
      if (!willJoin && !/\bjoin-token\b/.test(text))
        for (const join of hosts.takeJoins())
          yield { ...join, reason: `the lesson expects ${join.node} to join the swarm` };
    }
    this.hasSwarm ||= /\bdocker swarm init\b/.test(text);
  }

  private *place(entry: Entry, later: readonly Entry[]): Generator<Placed> {
    const { cues, said, segment } = entry;
    if (said.skip) return yield { node: said.node ?? 'node1', text: entry.text };
    if (this.changesHost(entry)) return;
    this.isAtLogin = false;
    const { node, text } = this.onHost(entry);
    const current = this.terminalFor(node, entry);
    let terminal = this.promptBeside(current, entry, later) ?? current;
    if (segment.isStatement && terminal.open.at(-1) !== 'interpreter') return;
    terminal.isDoubted ||= entry.after !== undefined || cues.mayLeave === true;
    let side = sideOf(entry, terminal);
    const isReturn = terminal !== current;
    if (terminal.open.length === 0 && side !== 'outside' && cues.opener !== undefined) {
      const reason = 'the text above opens a prompt with this command';
      yield { ...this.enter(terminal, { ...terminal.shell, text: cues.opener }), reason };
      terminal.isDoubted = true;
    }
    const isOpen = terminal.open.length > 0;
    if (isOpen && side === undefined && terminal.isDoubted) {
      if (isInsideLater(later, terminal, true)) side = 'inside';
      else if (!isReturn && startsHostWork(entry)) side = 'outside';
    }
    if (side === 'outside' || (side === undefined && !isOpen)) {
      const isLeft =
        (said.side ?? cues.side) === 'outside' || said.slot !== undefined || promptOpenedBy(text);
      // A lesson that goes on at the open prompt needs this command in another terminal.
      const isNeeded =
        !isLeft && (isInsideLater(later, terminal, false) || installsNext([entry, ...later]));
      const isKept =
        terminal.isKept &&
        !cues.leaves &&
        !cues.mayLeave &&
        !cues.terminal &&
        said.slot === undefined &&
        !startsHostWork(entry);
      if (isOpen && (isNeeded || isKept)) terminal = this.switchTo(this.freeTerminal(node));
      terminal.open = [];
      return yield this.enter(terminal, { ...terminal.shell, text, place: 'outside' }, segment);
    }
    yield this.inside(terminal, entry, text, side === undefined);
  }

  /**
   * The terminal with an open prompt that a command returns to, after the lesson has used the node's shell in
   * another one. Only Docker's commands stay behind, and those whose prompt or prose names their place.
   */
  private promptBeside(own: Terminal, entry: Entry, later: readonly Entry[]): Terminal | undefined {
    const { text, cues, above, said, segment, after } = entry;
    const others = this.allOn(own.shell.node).filter(({ open }) => open.length > 0);
    const other = others.at(-1);
    if (!other || own.open.length > 0 || said.slot !== undefined) return undefined;
    const side = sideOf(entry, other);
    if (sideOf(entry, own) === 'inside' || (cues.leaves && !cues.terminal))
      return this.switchTo(other);
    const prompt = identityOf(segment.prompt) ?? '';
    const isOnHost =
      side === 'outside' ||
      above.side === 'outside' ||
      above.host !== undefined ||
      (prompt.length > 1 && prompt === own.outer) ||
      USES_DOCKER.test(text);
    const isProject = startsHostWork(entry) && later.some((each) => BUILDS.test(each.text));
    if (after === 'page' || isProject) {
      for (const each of others) each.open = [];
      return undefined;
    }
    // Prose may only mention another terminal, and a package is rarely meant for the node.
    const follows = above.terminal === undefined && (other.isPrompt || side === 'inside');
    if (isOnHost || !(follows || INSTALLS.test(text))) return undefined;
    other.isDoubted = true;
    return this.switchTo(other);
  }

  private inside(terminal: Terminal, { segment }: Entry, text: string, isGuess: boolean): Placed {
    const { open, shell } = terminal;
    // The lesson never opens this prompt. The rest of its commands there are withheld too.
    if (open.length === 0) open.push(isStatement(text) ? 'interpreter' : 'shell');
    const prompt = open.at(-1);
    if (!isGuess) terminal.isDoubted = false;
    if (!isGuess && prompt === 'maybe') open[open.length - 1] = 'shell';
    terminal.inner ??= identityOf(segment.prompt);
    const isInProgram = prompt === 'interpreter';
    const opens = isInProgram ? undefined : promptOpenedBy(text, true);
    if (opens) open.push(opens);
    else if (leavesPrompt(text)) open.pop();
    terminal.isHeld = open.length > 0;
    if (isGuess && prompt === 'maybe') return { ...shell, text, isUnsure: true };
    const place = isInProgram ? 'prompt' : 'inside';
    return { ...shell, text, place, opens, isUnsure: terminal.isDoubted === true };
  }

  /** Notes a command at the node's own shell. */
  private enter(terminal: Terminal, placed: Placed, segment?: Segment): Placed {
    const { text } = placed;
    const opens = promptOpenedBy(text);
    terminal.open = opens ? [opens] : [];
    [terminal.outer, terminal.inner] = [identityOf(segment?.prompt), undefined];
    terminal.hasSocket = opens !== undefined && text.includes('docker.sock');
    terminal.isHeld = opens !== undefined || mayHoldTerminal(text);
    terminal.isDoubted = terminal.isKept = false;
    terminal.opener = text;
    terminal.isPrompt =
      opens !== 'maybe' ||
      / exec /.test(text) ||
      this.shellStarts.some((start) => opensPromptOf({ text: start }, text));
    if (startsShell(text) && this.shellStarts.push(text) > LOOKAHEAD) this.shellStarts.shift();
    for (const other of this.allOn(terminal.shell.node)) {
      if (other === terminal || other.open.length === 0) continue;
      const ends = endsPromptOf(other.opener ?? '', text);
      other.isKept = !ends;
      if (ends === 'maybe') [other.open, other.isPrompt] = [['maybe'], false];
      else if (ends) [other.open, other.isHeld] = [[], false];
    }
    return { ...placed, opens };
  }

  /** Each node has its own terminal, so a login to a host and its `exit` only say where the next commands run. */
  private changesHost({ text, said }: Entry): boolean {
    const target = loginOf(text, said);
    const isNested = this.allOn(this.node).some(({ open }) => open.length > 0);
    if (target === undefined && !(this.isLoggedIn && !isNested && leavesPrompt(text))) return false;
    const node = target === undefined ? 'node1' : this.hosts.nodeFor(target);
    // Several logins in a row open a session on each host, and the lesson starts in the first.
    if (target === undefined || !this.isAtLogin) this.node = node;
    this.isLoggedIn = this.isAtLogin = target !== undefined;
    return true;
  }

  private onHost({ text, cues, said, segment }: Entry) {
    const { hosts } = this;
    const named = cues.host === undefined ? undefined : hosts.nodeIn(cues.host);
    const certain = said.node ?? hosts.nodeIn(segment.prompt ?? '');
    const current = named ?? this.node;
    const ordered = cues.isHostWeak ? undefined : named;
    const placed = hosts.place(text, { certain, ordered, current });
    const isErrand = joinsSwarm(text) || (placed.node !== current && text.includes('swarm leave'));
    // A container's prompt doesn't name its node, so later commands stay on the opener's.
    const stays = promptOpenedBy(text) ?? (certain === undefined && !isErrand);
    this.node = stays ? placed.node : isErrand ? 'node1' : current;
    return placed;
  }

  private terminalFor(node: string, { text, cues, said, after }: Entry): Terminal {
    const own = this.terminalAt(node, said.slot ?? this.slots.get(node) ?? 0);
    if (said.slot !== undefined || after === 'page') return this.switchTo(own);
    const first = this.terminalAt(node, 0);
    const second = this.terminals.get(shellName({ node, slot: 1 }));
    const isSecond = cues.terminal === 'second' || (cues.terminal === 'other' && own === first);
    if (isSecond && second && second.open.length > 0 && !isDockerLine(text))
      return this.switchTo(second);
    const isNew = cues.terminal === 'new' || cues.terminal === 'second';
    const isDone = own.open.length > 0 ? isDockerLine(text) : !own.isHeld;
    const isBack = cues.terminal === 'other' || (cues.interrupts && isDone);
    if (cues.terminal === 'first' || (isBack && own !== first && !isNew))
      return this.switchTo(first);
    return cues.terminal && own.isHeld ? this.switchTo(this.freeTerminal(node)) : own;
  }

  private switchTo(terminal: Terminal): Terminal {
    this.slots.set(terminal.shell.node, terminal.shell.slot ?? 0);
    // The latest one comes last.
    this.terminals.delete(shellName(terminal.shell));
    this.terminals.set(shellName(terminal.shell), terminal);
    return terminal;
  }

  private freeTerminal(node: string): Terminal {
    let slot = 0;
    while (slot < MAX_SLOT && this.terminalAt(node, slot).isHeld) slot++;
    return this.terminalAt(node, slot);
  }

  private allOn(node: string): Terminal[] {
    return [...this.terminals.values()].filter(({ shell }) => shell.node === node);
  }

  private terminalAt(node: string, slot: number): Terminal {
    const shell = { node, ...(slot > 0 && { slot }) };
    const terminal = this.terminals.get(shellName(shell)) ?? { shell, open: [] };
    this.terminals.set(shellName(shell), terminal);
    return terminal;
  }
}

const startsHostWork = ({ after, text }: Entry): boolean =>
  after === 'page' || (after !== undefined && HOST_WORK.test(text));

/** Whether a package is installed after Docker commands that only look, and nothing says to leave the prompt. */
function installsNext(entries: readonly Entry[]): boolean {
  const next = entries.find(({ text, cues }) => !LOOKS.test(text) || cues.leaves || cues.mayLeave);
  if (!next || next === entries[0] || next.cues.side === 'outside' || next.cues.mayLeave)
    return false;
  return INSTALLS.test(next.text);
}

/** The side that the lesson gives a command. Undefined if it just follows the previous one. */
function sideOf({ text, segment, cues, said }: Entry, terminal: Terminal): Cues['side'] {
  const { open, outer, inner, hasSocket } = terminal;
  const { prompt = '' } = segment;
  if (said.side) return said.side;
  if (INNER_PROMPT.test(prompt) && prompt.trim() !== '>') return 'inside';
  if (open.length > 0 && leavesPrompt(text)) return 'inside';
  if (NODE_PROMPT.test(prompt) || said.node) return 'outside';
  const own = identityOf(prompt);
  if (open.length > 0 && own !== undefined && outer !== undefined) {
    // Many lessons write `$` for every shell.
    if (own === outer && (own.length > 1 || (inner ?? own) !== own)) return 'outside';
    if (own !== outer && !isDockerLine(text)) return 'inside';
  }
  if (isDockerLine(text) && !(hasSocket && open.length > 0)) return 'outside';
  if (isStatement(text)) return 'inside';
  if (cues.side) return cues.side;
  const isShellLine = open.length === 1 && open[0] === 'interpreter' && startsWithProgram(text);
  return text.startsWith('sudo ') || (isShellLine && !/^(?:source|echo|time)\b/.test(text))
    ? 'outside'
    : undefined;
}

/** Whether the lesson still uses or leaves a terminal's prompt. `isUnbroken`: with no host command in between. */
function isInsideLater(later: readonly Entry[], terminal: Terminal, isUnbroken: boolean): boolean {
  for (const entry of later) {
    const { cues, said, text } = entry;
    if (said.skip || entry.segment.isStatement) continue;
    if ((said.node ?? cues.host) !== undefined) return false;
    if (isUnbroken && (cues.side === 'outside' || cues.mayLeave)) return true;
    const side = sideOf(entry, terminal);
    if (side === 'inside') return cues.opener === undefined;
    if (cues.side === 'outside' || promptOpenedBy(text) || (isUnbroken && side)) return false;
  }
  return false;
}
