/**
 * The script driver for one side of a what-if. Both sides share one clock, so commands don't wait for each other.
 */
import { SECOND_US, english } from '../../lib/base/index.ts';
import { leaderOf, parseCondition } from '../../sim/conditions/index.ts';
import type { Exported } from '../../sim/loop/index.ts';
import {
  answerWith,
  failureText,
  interactiveShells,
  keysOfLine,
  shellName,
} from '../../sim/script/index.ts';
import {
  stripControls,
  TIMING,
  tokenCommand,
  type Action,
  type Shell,
} from '../../sim/script/index.ts';
import type { Copy } from './copy.ts';
import { FRAME_US, type ForkAction, type ForkedCommand } from '../protocol/fork-data.ts';
import { playAction, type ScriptDriver } from '../run/play-script.ts';

export const OUTPUT_MAX = 300;
const PRINTED_MAX = 20_000;
const PREFIX = 'fork/';
export const POLL_US = SECOND_US / 50;
const PROBE_US = 20 * SECOND_US;

const actionOf = ({ action, node, text }: ForkAction): Action =>
  action ??
  (node === '' ? { kind: 'chaos', line: text } : { kind: 'command', command: { node, text } });

export class ForkDriver {
  private readonly copy: Copy;
  /** The virtual time that the actions' times count from. A wait for a condition moves it. */
  start: number;
  readonly commands: ForkedCommand[] = [];
  private readonly interactive: readonly string[];
  private readonly terminals = new Set<string>();
  private readonly printed: Record<string, string> = {};

  constructor(copy: Copy, actions: readonly ForkAction[]) {
    this.copy = copy;
    this.start = copy.loop.edge();
    copy.onOutput = (exported) => this.note(exported);
    this.interactive = interactiveShells(actions.map(actionOf));
  }

  /** Returns an error message for an action that can't be played. */
  async play(timed: ForkAction): Promise<string | undefined> {
    const action = actionOf(timed);
    const failure = await playAction(action, this.driverFor(timed, action));
    if (action.kind === 'wait') this.start = this.copy.loop.edge() - timed.at;
    if (failure?.kind === 'no-node') return english`There is no ${failure.node} in this cluster.`;
    return failure?.kind === 'chaos' ? failure.answer.text : failure && failureText(failure);
  }

  private driverFor(timed: ForkAction, action: Action): ScriptDriver {
    const { copy } = this;
    const { loop } = copy;
    const leader = async () => leaderOf(await this.copy.screens())?.name;
    return {
      timing: { momentUs: 0, keyUs: 0, ...(action.kind !== 'wait' && { patienceUs: 0 }) },
      now: () => loop.now,
      nodes: () => loop.nodes.map(({ config }) => config.name),
      leader: async () => answerWith(await leader()),
      token: async ({ token }) => {
        const node = await leader();
        return node !== undefined && this.probe(node, tokenCommand(token));
      },
      type: ({ shell, text }) => {
        if (action.kind === 'command' && this.interactive.includes(shellName(action.command)))
          return this.send(shell, keysOfLine(text));
        return this.launch(timed, shell.node, text);
      },
      press: ({ shell, key }) => this.send(shell, key),
      exec: ({ node, text }) => this.probe(node, text),
      chaos: ({ line }) => copy.chaos(line),
      sleep: ({ us }) => copy.runTo(loop.now + us),
      until: ({ sentence }) => this.until(sentence),
    };
  }

  private async until(sentence: string): Promise<boolean> {
    const { printed } = this;
    const { loop } = this.copy;
    const evaluate = parseCondition(sentence)!;
    for (const end = loop.now + TIMING.patienceUs; loop.now < end;) {
      if (
        evaluate({ screens: await this.copy.screens(), printed, requests: loop.clients.report() })
          .done
      )
        return true;
      await this.copy.runTo(loop.now + FRAME_US);
    }
    return false;
  }

  private launch({ at, ...timed }: ForkAction, node: string, command: string): Promise<void> {
    const { commands, copy } = this;
    const i = commands.push({ at, node: timed.node, text: timed.text, output: '' }) - 1;
    copy.start({ node, command }, (output, now) => {
      const known = commands[i]!;
      commands[i] =
        output.kind === 'exec-exit'
          ? { ...known, end: { at: now - this.start, isOk: output.exitCode === 0 } }
          : { ...known, output: (known.output + output.data).slice(-OUTPUT_MAX) };
    });
    return copy.runTo(copy.loop.edge());
  }

  private async probe(node: string, command: string) {
    const limits = { until: this.copy.loop.now + PROBE_US, maxOutput: OUTPUT_MAX };
    const { exitCode, stdout, stderr } = await this.copy.exec({ node, command }, limits);
    return { isOk: exitCode === 0, text: (stdout + stderr).trim() };
  }

  private send(shell: Shell, data: string): Promise<void> {
    const terminal = PREFIX + shellName(shell);
    if (!this.terminals.has(terminal))
      this.copy.loop.give(shell.node, { kind: 'terminal-open', terminal, cols: 200, rows: 40 });
    this.terminals.add(terminal);
    this.copy.loop.give(shell.node, { kind: 'terminal-data', terminal, data });
    return this.copy.runTo(this.copy.loop.now + POLL_US);
  }

  private note({ node, output }: Exported): void {
    if (output.kind === 'terminal-closed') this.terminals.delete(output.terminal);
    if (!('data' in output) || typeof output.data !== 'string') return;
    this.printed[node] = ((this.printed[node] ?? '') + stripControls(output.data)).slice(
      -PRINTED_MAX,
    );
  }
}
