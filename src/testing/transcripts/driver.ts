/**
 * The script driver for transcript tests. It has its own cluster, and returns the screen contents for each step.
 */
import { IMPLIED_VERSION } from '../../api/versions/index.ts';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { SECOND_US } from '../../lib/base/index.ts';
import { InlineCluster, type TypedTerminal } from '../../host/inline/index.ts';
import { readSnapshots } from '../../backend/snapshots/read.ts';
import { ASKING_SECONDS, waitFor } from '../../bin/serve/conditions.ts';
import { playAction, type ScriptDriver } from '../../host/run/play-script.ts';
import { CONDITIONS, leaderOf, parseCondition } from '../../sim/conditions/index.ts';
import {
  answerWith,
  failureText,
  keysOfLine,
  shellName,
  stripControls,
  tokenCommand,
} from '../../sim/script/index.ts';
import type { Action, Shell, Token, Typed } from '../../sim/script/index.ts';
import type { Settings, Step } from './transcript.ts';
import { Screen, TELLING_PROFILE } from './screen.ts';

export const DEFAULTS: Settings = {
  nodes: 3,
  seed: 1,
  columns: 120,
  rows: 40,
  hub: 'real',
  engineVersion: IMPLIED_VERSION,
  limit: 180,
};

/** Polling interval for a terminal while a command runs. */
const LOOK_US = SECOND_US / 10;
/** A program that prints nothing for this long is assumed to be waiting for input. */
const QUIET_US = SECOND_US;
/** Time between two keys. */
const KEY_US = SECOND_US / 20;
/** Prompts of programs: a container's shell, a database client, a command's continuation line. */
const PROMPT = /(?:^|\n)[^\n]*[#$>] $/;
/** Matches output that ends with a question, such as a password prompt. */
const QUESTION = /(?:^|\n)[^\n]*[:?\]] $/;
/** Number of characters at the end of the terminal output that are searched for a prompt. */
const TAIL = 400;
// oxlint-disable-next-line no-control-regex
const COLOURS = /\u001b\[[0-9;?]*[A-Za-z]|\u001b\][^\u0007]*\u0007/g;

/**
 * The result of waiting for a terminal: the node's shell prompt, a program's prompt, a program that has gone
 * quiet, or a timeout.
 */
type Asking = 'shell' | 'prompt' | 'quiet' | 'late';

interface Seat {
  readonly terminal: TypedTerminal;
  readonly screen: Screen;
  /** How many characters of the terminal's output have been written to the emulated screen. */
  drawn: number;
  /** If a command timed out and ^C didn't stop it, the length of the terminal's output at that moment. */
  heldFrom?: number;
}

export class TranscriptDriver {
  private readonly settings: Settings;
  private readonly folder: string;
  readonly cluster: InlineCluster;
  private readonly seats = new Map<string, Seat>();
  /** Reads the current step's output, once the step is over. */
  private output: () => Promise<string[]> | string[] = () => [];

  /** `folder` is the base directory for `copy`. */
  constructor(settings: Settings, folder: string) {
    this.settings = settings;
    this.folder = folder;
    const { nodes, seed, hub, engineVersion, containerStartUs } = settings;
    this.cluster = new InlineCluster({
      seed,
      nodes,
      hub,
      engineVersion,
      snapshots: readSnapshots(settings, ''),
      ...(containerStartUs && { containerStartUs }),
    });
    this.cluster.runFor(SECOND_US);
    for (const node of this.cluster.nodes)
      this.cluster.writeFile(node, '/etc/profile', TELLING_PROFILE);
  }

  /** Runs one step and returns its output lines. */
  async perform(action: Step['action'], below: readonly string[]): Promise<string[]> {
    switch (action.kind) {
      case 'file': {
        const text = below.map((line) => `${line}\n`).join('');
        this.cluster.writeFile(action.node, action.path, text, action.mode);
        return [...below];
      }
      case 'copy':
        this.copy(action.node, action.path, resolve(this.folder, action.from));
        return [];
      case 'expect-fault':
        return [];
      default:
        return this.play(action);
    }
  }

  private async play(action: Action): Promise<string[]> {
    // Without keys, the step only reads the screen, and takes no time.
    if (action.kind === 'keys' && action.keys.length === 0)
      return this.newOutput(await this.seat(action));
    this.output = () => [];
    // Open the terminal before asking for a join token, as a person would.
    if (action.kind === 'command' && action.command.node !== 'leader')
      await this.seat(action.command);
    const failure = await playAction(action, this.driver());
    if (!failure) return this.output();
    if (action.kind === 'wait' && failure.kind !== 'no-node')
      return [`[not so within ${this.settings.limit} s]`];
    throw new Error(failureText(failure));
  }

  private driver(): ScriptDriver {
    const { cluster } = this;
    return {
      timing: { patienceUs: this.settings.limit * SECOND_US, keyUs: KEY_US },
      now: () => cluster.now,
      nodes: () => cluster.nodes,
      leader: () => answerWith(leaderOf(this.view().screens)?.name),
      token: ({ token }) => answerWith(this.token(token)),
      type: ({ shell, text, typed }) => this.type(shell, text, typed),
      press: async ({ shell, key }) => {
        const seat = await this.seat(shell);
        cluster.type(seat.terminal, key);
        this.output = () => this.newOutput(seat);
      },
      exec: ({ node, text }) => {
        const isOk = cluster.exec(node, text).exitCode === 0;
        if (isOk) cluster.runFor(Math.round(ASKING_SECONDS * SECOND_US));
        return isOk;
      },
      chaos: ({ line }) => {
        const { text, exitCode } = cluster.chaos(line);
        const lines = text.trimEnd() === '' ? [] : text.trimEnd().split('\n');
        this.output = () => (exitCode === 0 ? lines : [...lines, `[exit ${exitCode}]`]);
      },
      sleep: ({ us }) => cluster.runFor(us),
      until: ({ sentence, written }) => this.wait(sentence, written),
    };
  }

  private async type(shell: Shell, text: string, typed: Typed): Promise<void> {
    if (typed === 'shell') this.leaveHeld(shell);
    const seat = await this.seat(shell);
    await this.draw(seat);
    seat.screen.begin();
    const from = seat.terminal.text.length;
    this.cluster.type(seat.terminal, keysOfLine(text));
    const why = typed === 'moment' ? undefined : this.untilAsked(seat, from, typed);
    this.output = () => this.outputAfter(seat, text.split('\n')[0]!, why);
  }

  /** The output after a typed line, without the next prompt. */
  private async outputAfter(seat: Seat, typed: string, why: Asking | undefined): Promise<string[]> {
    const { cluster, settings } = this;
    const { terminal, screen } = seat;
    await this.draw(seat);
    const lines = screen.lines(typed);
    if (why === 'prompt') lines.pop();
    if (screen.exitCode) lines.push(`[exit ${screen.exitCode}]`);
    if (terminal.closed) lines.push('[closed]');
    else if (why === 'late') {
      lines.push(`[no end within ${settings.limit} s]`);
      const length = terminal.text.length;
      cluster.type(terminal, '\u0003');
      cluster.runFor(2 * SECOND_US);
      if (!terminal.closed && !Screen.tellsPrompt(terminal.text, length)) {
        lines.push('[^C did not end it]');
        seat.heldFrom = length;
      }
      await this.draw(seat);
    }
    screen.begin();
    return lines;
  }

  /**
   * Closes the terminal if a program is still running in it, so that the next command gets a new terminal with
   * a shell prompt.
   */
  private leaveHeld(shell: Shell): void {
    const seat = this.seats.get(shellName(shell));
    if (seat?.heldFrom === undefined) return;
    if (!Screen.tellsPrompt(seat.terminal.text, seat.heldFrom)) {
      this.cluster.closeTerminal(seat.terminal);
      this.seats.delete(shellName(shell));
    }
    delete seat.heldFrom;
  }

  /** All output since the last step in a terminal, including the line on which keys were typed. */
  private async newOutput(seat: Seat): Promise<string[]> {
    await this.draw(seat);
    const lines = seat.screen.lines();
    seat.screen.begin();
    return seat.terminal.closed ? [...lines, '[closed]'] : lines;
  }

  /** Runs the cluster until the terminal is ready for input again, and returns how that was detected. */
  private untilAsked({ terminal }: Seat, from: number, typed: Typed): Asking {
    const { cluster } = this;
    const end = cluster.now + this.settings.limit * SECOND_US;
    let length = -1;
    let since = cluster.now;
    while (cluster.now < end) {
      cluster.runFor(LOOK_US);
      if (terminal.closed || Screen.tellsPrompt(terminal.text, from)) return 'shell';
      if (terminal.text.length !== length) {
        length = terminal.text.length;
        since = cluster.now;
        continue;
      }
      const tail = terminal.text.slice(Math.max(from, length - TAIL)).replace(COLOURS, '');
      if (PROMPT.test(tail)) return 'prompt';
      if (cluster.now - since < QUIET_US) continue;
      if (typed === 'program' || QUESTION.test(tail)) return 'quiet';
    }
    return 'late';
  }

  private token(token: Token): string | undefined {
    for (const node of this.cluster.nodes) {
      const told = this.cluster.exec(node, tokenCommand(token));
      if (told.exitCode === 0) return told.stdout.trim();
    }
    return undefined;
  }

  private view() {
    const { cluster } = this;
    const screens = Object.fromEntries(cluster.nodes.map((node) => [node, cluster.screen(node)]));
    const printed: Record<string, string> = {};
    for (const {
      terminal: { node, text },
    } of this.seats.values())
      printed[node] = (printed[node] ?? '') + stripControls(text);
    return { screens, printed, requests: cluster.requests() };
  }

  private wait(sentence: string, written: string): boolean {
    const evaluate = parseCondition(sentence);
    if (!evaluate || parseCondition(sentence, CONDITIONS)) return this.poll(written);
    const end = this.cluster.now + this.settings.limit * SECOND_US;
    while (!evaluate(this.view()).done) {
      if (this.cluster.now >= end) return false;
      this.cluster.runFor(LOOK_US);
    }
    return true;
  }

  /** Polls a short condition with `docker` commands, as the recordings of real engines did. */
  private poll(condition: string): boolean {
    const { cluster } = this;
    const [first, ...rest] = condition.split(/\s+/);
    const asks = cluster.nodes.includes(first!);
    const asked = {
      get nowSeconds() {
        return cluster.now / SECOND_US;
      },
      runSeconds: (time: number) => cluster.runFor(Math.round(time * SECOND_US)),
      exec: (node: string, command: string) => {
        const { stdout, stderr, exitCode } = cluster.exec(node, command);
        return { stdout, stderr, exit: exitCode };
      },
    };
    const what = asks ? rest.join(' ') : condition;
    const { limit } = this.settings;
    return waitFor(asked, asks ? first! : cluster.nodes[0]!, what, limit);
  }

  private copy(node: string, to: string, from: string): void {
    for (const name of readdirSync(from)) {
      if (name === '.git' || name === 'node_modules') continue;
      const path = join(from, name);
      const { mode } = statSync(path);
      if (statSync(path).isDirectory()) this.copy(node, `${to}/${name}`, path);
      else this.cluster.writeFile(node, `${to}/${name}`, readFileSync(path), mode & 0o777);
    }
  }

  /** Returns the terminal with that node and name; opens a new one if there is none or it was closed. */
  private async seat(shell: Shell): Promise<Seat> {
    const { cluster, settings } = this;
    const { node } = shell;
    if (!cluster.nodes.includes(node)) throw new Error(`no such node: ${node}`);
    const open = this.seats.get(shellName(shell));
    if (open && !open.terminal.closed) return open;
    const { columns, rows } = settings;
    const terminal = cluster.openTerminal(node, columns, rows);
    const screen = new Screen(columns, rows, (data) => cluster.type(terminal, data));
    const seat = { terminal, screen, drawn: 0 };
    this.seats.set(shellName(shell), seat);
    cluster.runFor(SECOND_US / 2);
    await this.draw(seat);
    screen.begin();
    return seat;
  }

  private async draw(seat: Seat): Promise<void> {
    const { text } = seat.terminal;
    const fresh = text.slice(seat.drawn);
    seat.drawn = text.length;
    await seat.screen.write(fresh);
  }
}
