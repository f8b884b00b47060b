/**
 * A reader who types a lesson's commands, however the previous one went, and notes what each one did.
 * Untranslated: its strings are typed into terminals.
 */
import type { RaisedNotice } from '../../api/index.ts';
import { seatAt, typeAndWait, withTokens } from '../../host/run/play-script.ts';
import { SECOND_US, singleQuote } from '../../lib/base/index.ts';
import { commandFacts, type CommandFacts } from '../../model/index.ts';
import type { Source } from '../../model/why/index.ts';
import { keysOfLine, stripControls, tokenCommand } from '../../sim/script/index.ts';
import { shellName, type LabAct, type LabCommand, type LabShell } from '../lab/lab.ts';
import { isOnNode } from '../lab/place.ts';
import { isViewer } from '../commands/endless.ts';
import { leavesPrompt } from '../commands/prompts.ts';
import { scriptCommand } from '../checks/script.ts';
import type { LabCluster, LabTerminal } from '../authoring/verify.ts';

export interface LessonCluster extends LabCluster {
  readonly look: Source['look'];
  notices(): readonly RaisedNotice[];
}

export interface Typed {
  readonly command: LabCommand;
  /** `open`: the prompt never returned. `failed`: a nonzero exit status, or an error at a program's prompt. */
  readonly end: 'well' | 'open' | 'failed';
  /** The terminal's output, with the echo of the command. */
  readonly printed: string;
  /** The output without that echo. */
  readonly answer: string;
  /** Undefined if a program read the line, and not a shell. */
  readonly facts: CommandFacts | undefined;
  /** The notices that this command was the first to raise. */
  readonly notices: readonly RaisedNotice[];
  /** It waits for input that the lesson doesn't give. */
  readonly isAsking: boolean;
}

/** A line at a program's prompt, such as that of `psql`, has no exit status. */
const ERROR = /not found|no such file|denied|\berror\b|can't |cannot |refused/i;
const QUESTION = /((name|word): |\]:)$/;
/** The simulated Hub accepts any password. */
const PASSWORD = 'harbour';
const PATIENCE_US = 120 * SECOND_US;
const VIEWING_US = 30 * SECOND_US;
/** The time that a reader takes between two commands. */
const READING_US = 8 * SECOND_US;
/** How long to wait for a prompt after quitting a program. A container can take ten seconds to stop. */
const LEAVING_US = 15 * SECOND_US;
/** A database's client in a container's shell makes two nested prompts. */
const MAX_PROMPTS = 2;
const COLUMNS = 200;
const ROWS = 50;

/**
 * Key sequences that quit a server, a pager or an editor. The last one (^U) clears the shell's command line,
 * in case the earlier keys were typed there instead.
 */
const QUIT_KEYS = [['\u0003'], ['q'], ['\u001b', ':q!\r'], ['\u0018', 'n'], ['\u0015']];

/** A "not simulated" error. A program that names what it runs instead, as zsh does, only warns. */
export const refusalIn = (answer: string): string | undefined =>
  answer.split('\n').find((line) => /not simulated(?!.*; running \w+ instead)/.test(line));

export class Typist {
  private readonly cluster: LessonCluster;
  /** Terminals by shell name. */
  private readonly terminals = new Map<string, LabTerminal>();
  /** The ID of each terminal's unfinished command, which runs until the next one is typed there. */
  private readonly busy = new Map<LabTerminal, number | undefined>();
  /** The ID of the latest `docker` command in each terminal, which may have opened a container's prompt. */
  private readonly entered = new Map<LabTerminal, number>();
  /** The ID of each command that opens a prompt, by its source, which a filled template shares. */
  private readonly opened = new Map<LabCommand['source'], number>();

  constructor(cluster: LessonCluster) {
    this.cluster = cluster;
  }

  /** Runs a setup action. Resolves to the error output of a script that fails. */
  async prepare(act: LabAct): Promise<string | undefined> {
    const { cluster } = this;
    if (act.kind === 'file') await cluster.writeFile(act.file.node, act.file.path, act.file.text);
    else if (act.kind === 'chaos') await cluster.chaos(act.line);
    else {
      const answer = await cluster.exec(act.node, scriptCommand(await this.filled(act.text)));
      if (answer.exitCode !== 0) return answer.stderr.trim();
    }
    return undefined;
  }

  async press(shell: LabShell, keys: readonly string[]): Promise<void> {
    const terminal = await this.terminalOf(shell);
    // With no container to detach from, ^P would recall a command, and the next one would be appended to it.
    if (keys[0] === '\u0010' && !this.isAttached(terminal)) return;
    for (const key of keys) this.cluster.type(terminal, key);
    await this.cluster.runFor(SECOND_US);
  }

  /** Gets the command's terminal ready: ends what blocks it, and leaves a container that the command isn't for. */
  async arrive(command: LabCommand): Promise<void> {
    await this.free(command);
    if (isOnNode(command)) await this.leaveContainer(command);
  }

  /** Ends what blocks the command's terminal. Resolves to whether the opener's prompt is then still open. */
  async isAtPromptOf(opener: LabCommand, shell: LabShell): Promise<boolean> {
    await this.free(shell);
    return this.isRunning(this.opened.get(opener.source));
  }

  /**
   * `isAnswered` means that the next line is input for the program that this one starts. `isAnswer` means that
   * this line is itself input for a running program.
   */
  async type(command: LabCommand, isAnswered: boolean, isAnswer: boolean): Promise<Typed> {
    const { cluster } = this;
    if (!isAnswer) await this.arrive(command);
    const terminal = await this.terminalOf(command);
    const text = await this.filled(command.text);
    const from = terminal.text.length;
    const lastId = Math.max(0, ...this.commands().map(({ id }) => id));
    const known = new Set(cluster.notices().map(noticeKey));
    const ownFacts = () => this.commands().find(({ id }) => id > lastId);
    const patienceUs = command.source && isViewer(text) ? VIEWING_US : PATIENCE_US;
    let hasPrompt = await this.send(terminal, keysOfLine(text), ownFacts, patienceUs);
    const isLogin = command.source && ownFacts()?.docker.at(-1)?.command === 'login';
    if (isLogin && !isAnswered && terminal.text.endsWith('Password: '))
      hasPrompt = await this.send(terminal, keysOfLine(PASSWORD), ownFacts, patienceUs);
    const isOpen = !hasPrompt && !isAnswered;
    const shown = stripControls(terminal.text.slice(from));
    await cluster.runFor(READING_US);
    const facts = ownFacts();
    if (facts && command.opens) this.opened.set(command.source, facts.id);
    if (facts && (facts.docker.length > 0 || command.opens) && !this.isAttached(terminal))
      this.entered.set(terminal, facts.id);
    const isAsking = !isAnswered && (QUESTION.test(shown) || facts?.hasOpenQuote === true);
    // Another format's lesson may give the answer as its next command.
    if (isOpen || (isAsking && command.source)) this.busy.set(terminal, facts?.id);
    const printed = shown.replace(/\r+\n/g, '\n').replaceAll('\n\r', '\n').trim();
    const answer = text.split('\n').reduce((rest, line) => rest.replace(line, ''), printed);
    // A shell exits with the status of the previous command.
    const hasFailed = facts
      ? facts.lines.some((line) => line.status && !leavesPrompt(line.text))
      : ERROR.test(answer);
    const end = hasFailed || refusalIn(answer) ? 'failed' : isOpen ? 'open' : 'well';
    const notices = cluster.notices().filter((notice) => !known.has(noticeKey(notice)));
    // An `exit` that was meant for a container must not change the directory of later commands.
    if (command.source && terminal.closed) await this.replaceTerminal(command, facts?.id);
    return { command, end, printed, answer, facts, notices, isAsking };
  }

  private commands(): CommandFacts[] {
    return this.cluster.commands?.().map(commandFacts) ?? [];
  }

  private isAttached(terminal: LabTerminal): boolean {
    return this.isRunning(this.entered.get(terminal));
  }

  private isRunning(id: number | undefined): boolean {
    return this.commands().some((each) => each.id === id && each.endedAt === undefined);
  }

  /**
   * A lesson rarely says when to leave a container. One that has the Docker socket may be meant to run `docker`.
   */
  private async leaveContainer(shell: LabCommand): Promise<void> {
    const id = this.entered.get(await this.terminalOf(shell));
    for (let depth = 0; depth <= MAX_PROMPTS; depth++) {
      const facts = this.commands().find((each) => each.id === id);
      if (!facts || facts.endedAt !== undefined) return;
      const values = facts.docker.flatMap(({ flags }) => flags.map(([, value]) => value));
      if (!shell.place && values.some((value) => value.includes('docker.sock'))) return;
      await this.press(shell, ['\u0004']);
    }
    await this.replaceTerminal(shell, id);
  }

  private async free(shell: LabShell): Promise<void> {
    const terminal = await this.terminalOf(shell);
    const id = this.busy.get(terminal);
    if (!this.busy.delete(terminal)) return;
    const facts = () => this.commands().find((each) => each.id === id);
    for (const keys of QUIT_KEYS) {
      for (const key of keys.slice(0, -1)) await this.press(shell, [key]);
      if (await this.send(terminal, keys.at(-1)!, facts, LEAVING_US)) return;
    }
    await this.replaceTerminal(shell, id);
  }

  /** Continues in a new terminal, in the directory where the command with this ID started. */
  private async replaceTerminal(shell: LabShell, id: number | undefined): Promise<void> {
    const directory = this.commands().find((each) => each.id === id)?.lines[0]?.directory;
    this.terminals.delete(shellName(shell));
    if (directory) await this.press(shell, [keysOfLine(`cd ${singleQuote(directory)}`)]);
  }

  /** Types keys, and waits for the command's end, or for a prompt of its own that is followed by a pause. */
  private send(
    terminal: LabTerminal,
    keys: string,
    facts: () => CommandFacts | undefined,
    forUs: number,
  ): Promise<boolean> {
    const { cluster } = this;
    const seat = seatAt(cluster, terminal);
    return typeAndWait(seat, keys, {
      now: () => cluster.now,
      // Each look at a cluster in a worker is a round trip.
      async until(holds) {
        for (const end = cluster.now + forUs; cluster.now < end; await cluster.runFor(SECOND_US))
          if (holds()) return true;
        return false;
      },
      isOver(output, quietUs) {
        const tail = stripControls(output);
        if ((facts()?.endedAt ?? Infinity) < cluster.now - SECOND_US) return true;
        if (/\[y\/n\] $/i.test(tail)) seat.send('y\r');
        return (/[#$>] $/.test(tail) || QUESTION.test(tail)) && quietUs > 0;
      },
    });
  }

  private async terminalOf(shell: LabShell): Promise<LabTerminal> {
    let terminal = this.terminals.get(shellName(shell));
    if (!terminal || terminal.closed) {
      terminal = this.cluster.openTerminal(shell.node, COLUMNS, ROWS);
      this.terminals.set(shellName(shell), terminal);
      await this.cluster.runFor(2 * SECOND_US);
    }
    return terminal;
  }

  private filled(text: string): Promise<string> {
    return withTokens(text, async (token) => {
      const answer = await this.cluster.exec('node1', tokenCommand(token));
      return answer.exitCode === 0 ? answer.stdout.trim() : undefined;
    });
  }
}

const noticeKey = ({ subject, text }: RaisedNotice) => `${subject}\n${text}`;
