/**
 * The player of drills. It types their commands into terminals of its own, so they run as they do in a learner's.
 * Its limits count simulation steps and virtual time, so a drill gets equally far on every computer.
 */
import { deepClone, oncePer, SECOND_US, singleQuote } from '../../lib/base/index.ts';
import { leaderOf, parseCondition } from '../../sim/conditions/index.ts';
import type { Exported } from '../../sim/loop/index.ts';
import {
  answerWith,
  endsInPrompt,
  failureText,
  keysOfLine,
  shellName,
  stripControls,
  TIMING,
  tokenCommand,
} from '../../sim/script/index.ts';
import type { NodeCommand, Shell, Typed } from '../../sim/script/index.ts';
import { missingPackIn } from '../packs/missing-pack.ts';
import type { DrillAction, DrillAnswer, DrillDoubt, DrillOrder } from '../protocol/drill-data.ts';
import { playAction, type ScriptDriver } from '../run/play-script.ts';
import { reportOf } from '../updates/node-states.ts';
import type { Copy, Kept } from './copy.ts';
import { outcomeOf } from './fork-typist.ts';

const MAX_STEPS = 250_000;
const MAX_US = 600 * SECOND_US;
const COMMAND_US = 180 * SECOND_US;
const POLL_US = SECOND_US / 4;
const OUTPUT_MAX = 20_000;
const PREFIX = 'drill/';
const PROMPT = /\[[^[\]\n]*\] \S+ [#$] $/;

// untranslated: a script
const HELPERS = `unmet() { echo "unmet: $*"; exit 1; }
why() { echo "why: $*"; }
within() { local end=$((SECONDS + $1)); shift; until "$@"; do [ $SECONDS -lt $end ] || return 1; sleep 1; done; }
output=$(cat)`;

class NoVerdict extends Error {
  readonly doubt: DrillDoubt;

  constructor(doubt: DrillDoubt) {
    super(doubt.kind);
    this.doubt = doubt;
  }
}

interface Ended {
  readonly id: number;
  readonly status: number;
  readonly seconds: number;
  readonly output: string;
}

/** The player's own state. It is plain data, so that it can be saved with a snapshot of the copy. */
interface Playing {
  readonly lastStep: number;
  readonly endsAt: number;
  readonly firstInput: number;
  /** The open terminals, each with its output since the last keys, and the time of the latest. */
  readonly terminals: Map<string, { text: string; at: number }>;
  readonly printed: Record<string, string>;
  last: Ended;
}

const playerOf = oncePer((copy: Copy) => new DrillPlayer(copy));

export async function playDrillLine(copy: Copy, order: DrillOrder): Promise<DrillAnswer> {
  try {
    const answer = await playerOf(copy).play(order);
    return { ...answer, now: copy.loop.edge() };
  } catch (error) {
    if (!(error instanceof NoVerdict)) throw error;
    return { doubt: error.doubt, now: copy.loop.edge() };
  }
}

class DrillPlayer {
  private readonly copy: Copy;
  private state: Playing;
  /** Snapshots by number. The key `undefined` holds the copy as it was made. */
  private readonly starts = new Map<number | undefined, readonly [Kept, Playing]>();

  constructor(copy: Copy) {
    this.copy = copy;
    this.state = {
      lastStep: copy.steps + MAX_STEPS,
      endsAt: copy.loop.edge() + MAX_US,
      firstInput: copy.loop.log.newestId(),
      terminals: new Map(),
      printed: {},
      last: { id: 0, status: 0, seconds: 0, output: '' },
    };
    copy.onOutput = (exported) => this.note(exported);
  }

  async play(order: DrillOrder): Promise<Partial<DrillAnswer>> {
    if (order.kind === 'keep') return this.keep(order.as);
    if (order.kind === 'begin') return this.begin(order.from);
    const { loop } = this.copy;
    if (order.kind === 'read') {
      const report = reportOf(loop, await this.copy.screens());
      return { state: { report, commands: loop.commands.all() } };
    }
    const answer = await (order.kind === 'check' ? this.check(order) : this.act(order.action));
    if (missingPackIn(loop.inputs(), this.state.firstInput))
      throw new NoVerdict({ kind: 'no-pack' });
    const { id, status } = this.state.last;
    return { ...answer, failedCommand: status === 0 ? undefined : id };
  }

  private keep(as: number | undefined) {
    this.starts.set(as, [this.copy.keepUntilClosed(), deepClone(this.state)]);
    return {};
  }

  private begin(from: number | undefined) {
    if (this.starts.size === 0) return this.keep(undefined);
    const [kept, state] = this.starts.get(from)!;
    this.copy.restore(kept);
    this.state = deepClone(state);
    return {};
  }

  private async act(action: DrillAction) {
    if (action.kind === 'add') {
      if (!this.copy.loop.node(action.node)) this.copy.loop.addNode();
      await this.runFor(SECOND_US);
      return {};
    }
    const failure = await playAction(action, this.driver);
    if (failure) throw new NoVerdict({ kind: 'stuck', text: failureText(failure) });
    return {};
  }

  private async check({ node, text }: NodeCommand) {
    const { status, seconds, output } = this.state.last;
    // untranslated: a script
    const script = `${HELPERS}\nstatus=${status} seconds=${seconds}\n${text}`;
    return { check: await this.exec(node, script, output) };
  }

  private async exec(node: string, script: string, stdin = '') {
    if (!this.copy.loop.node(node))
      throw new NoVerdict({ kind: 'stuck', text: failureText({ kind: 'no-node', node }) });
    const { exitCode, stdout } = await this.copy.exec(
      // untranslated: a command
      { node, command: `exec bash -c ${singleQuote(script)}`, stdin },
      { until: this.state.endsAt, stops: () => this.isSpent(), maxOutput: OUTPUT_MAX },
    );
    if (exitCode === undefined) throw new NoVerdict({ kind: 'limit' });
    return { isOk: exitCode === 0, output: stdout };
  }

  private isSpent(): boolean {
    return this.copy.steps >= this.state.lastStep || this.copy.loop.now >= this.state.endsAt;
  }

  /** Resolves to whether the condition came true in time. */
  private async runFor(us: number, holds = () => false): Promise<boolean> {
    await this.copy.runTo(this.copy.loop.now + us, () => this.isSpent() || holds());
    if (this.isSpent()) throw new NoVerdict({ kind: 'limit' });
    return holds();
  }

  private readonly driver: ScriptDriver = {
    now: () => this.copy.loop.now,
    nodes: () => this.copy.loop.nodes.map(({ config }) => config.name),
    leader: async () => answerWith(await this.leader()),
    token: async ({ token }) => {
      const node = await this.leader();
      const told = node === undefined ? undefined : await this.exec(node, tokenCommand(token));
      return answerWith(told?.isOk ? told.output.trim() : undefined);
    },
    type: ({ shell, text, typed }) => this.type(shell, text, typed),
    press: async ({ shell, key }) => void this.send(shell, await this.open(shell), key),
    exec: async ({ node, text }) => (await this.exec(node, text)).isOk,
    chaos: ({ line }) => this.copy.chaos(line),
    sleep: async ({ us }) => void (await this.runFor(us)),
    until: ({ sentence }) => this.until(sentence),
  };

  private async leader() {
    return leaderOf(await this.copy.screens())?.name;
  }

  private async until(sentence: string): Promise<boolean> {
    const { copy } = this;
    const { printed } = this.state;
    const evaluate = parseCondition(sentence)!;
    for (const end = copy.loop.now + TIMING.patienceUs; copy.loop.now < end;) {
      const requests = copy.loop.clients.report();
      if (evaluate({ screens: await copy.screens(), printed, requests }).done) return true;
      await this.runFor(POLL_US);
    }
    return false;
  }

  private async type(shell: Shell, text: string, typed: Typed): Promise<void> {
    const { loop } = this.copy;
    const terminal = await this.open(shell);
    const startedAt = loop.edge();
    const id = this.send(shell, terminal, keysOfLine(text));
    if (typed === 'moment') return;
    const seen = this.state.terminals.get(terminal)!;
    const traced = () => loop.commands.all().find((trace) => trace.id === id);
    const isOver = () => {
      if (!this.state.terminals.has(terminal)) return true;
      if (!endsInPrompt(seen.text.slice(-100), loop.now - seen.at)) return false;
      // A line of output can look like a prompt.
      return typed === 'program' || (!!traced() && outcomeOf(traced()!, 0) !== undefined);
    };
    if (!(await this.runFor(COMMAND_US, isOver)))
      throw new NoVerdict({ kind: 'endless', command: text, seconds: COMMAND_US / SECOND_US });
    const ends = traced()?.events.flatMap(({ event }) => (event.kind === 'line-end' ? event : []));
    // A carriage return starts its line again.
    const lines = stripControls(seen.text)
      .split(/\r*\n/)
      .map((line) => line.slice(line.lastIndexOf('\r') + 1));
    this.state.last = {
      id,
      status: ends?.at(-1)?.status ?? 0,
      seconds: Math.round((loop.now - startedAt) / SECOND_US),
      output: lines.slice(text.split('\n').length).join('\n').replace(PROMPT, '').trim(),
    };
  }

  private async open(shell: Shell): Promise<string> {
    const terminal = PREFIX + shellName(shell);
    if (this.state.terminals.has(terminal)) return terminal;
    const seen = { text: '', at: this.copy.loop.now };
    this.state.terminals.set(terminal, seen);
    this.copy.loop.give(shell.node, { kind: 'terminal-open', terminal, cols: 500, rows: 40 });
    await this.runFor(
      TIMING.patienceUs,
      () => seen.text !== '' || !this.state.terminals.has(terminal),
    );
    if (seen.text !== '' && this.state.terminals.has(terminal)) return terminal;
    const failure = { kind: 'press', shell, key: '', answer: { isOk: false } } as const;
    throw new NoVerdict({ kind: 'stuck', text: failureText(failure) });
  }

  private send({ node }: Shell, terminal: string, data: string): number {
    this.state.terminals.get(terminal)!.text = '';
    return this.copy.loop.give(node, { kind: 'terminal-data', terminal, data });
  }

  private note({ at, node, output }: Exported): void {
    if (output.kind === 'terminal-closed') this.state.terminals.delete(output.terminal);
    const seen = 'terminal' in output && this.state.terminals.get(output.terminal);
    if (!seen || !('data' in output) || typeof output.data !== 'string') return;
    Object.assign(seen, { text: (seen.text + output.data).slice(-OUTPUT_MAX), at });
    const text = (this.state.printed[node] ?? '') + stripControls(output.data);
    this.state.printed[node] = text.slice(-OUTPUT_MAX);
  }
}
