/**
 * The player of the script language. It turns an action into effects, which a driver carries out one at a time.
 * The player is plain data, so a demo can be rewound in the middle of a line.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import type { Action, NodeCommand, Setup, Shell, Typed } from './actions.ts';
import { fillValues, tokensIn, type Token, type Values } from './values.ts';

export type Effect =
  /** The answer's text is the leader's name, or the token. */
  | { readonly kind: 'leader' }
  | { readonly kind: 'token'; readonly token: Token }
  /** Types a line and, unless `typed` is `moment`, waits for a prompt. */
  | { readonly kind: 'type'; readonly shell: Shell; readonly text: string; readonly typed: Typed }
  | { readonly kind: 'press'; readonly shell: Shell; readonly key: string }
  /** Runs a command without a terminal. A probe only tests something, and may run on a copy of the cluster. */
  | ({ readonly kind: 'exec'; readonly isProbe: boolean } & NodeCommand)
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'sleep'; readonly us: number }
  /** Waits for a condition on the nodes' state, for as long as the driver's patience lasts. */
  | { readonly kind: 'until'; readonly sentence: string; readonly written: string };

export interface Answer {
  readonly isOk: boolean;
  /** The value that was asked for, or the output of what failed. */
  readonly text?: string;
  /** Undefined for a command that timed out. */
  readonly exitCode?: number | undefined;
}

export const answerWith = (text: string | undefined): Answer =>
  text === undefined ? { isOk: false } : { isOk: true, text };

export type Failure =
  | (Effect & { readonly answer: Answer })
  | { readonly kind: 'no-node'; readonly node: string };

export interface Timing {
  /** How long to wait for a leader, a join token or a probe. */
  readonly patienceUs: number;
  /** The pause after `node1& COMMAND`, and after the last key. */
  readonly momentUs: number;
  readonly keyUs: number;
}

export const TIMING: Timing = {
  patienceUs: 90 * SECOND_US,
  momentUs: SECOND_US,
  keyUs: SECOND_US / 10,
};
const RETRY_US = SECOND_US / 4;

export class Player {
  /** Why the action ended early, if it did. */
  failure: Failure | undefined;
  private readonly queue: Effect[];
  private readonly values: Values = {};
  private readonly namesLeader: boolean;
  private readonly deadline: number;

  constructor(action: Action | Setup, timing: Timing, now: number) {
    const effects = effectsOf(action, timing);
    const tokens = effects.flatMap((effect) => tokensIn(textOf(effect)));
    this.namesLeader = action.kind !== 'script' && action.namesLeader === true;
    this.deadline = now + timing.patienceUs;
    this.queue = [...tokens.map((token): Effect => ({ kind: 'token', token })), ...effects];
    if (this.namesLeader || effects.some((effect) => nodeOf(effect) === 'leader'))
      this.queue.unshift({ kind: 'leader' });
  }

  /** The effect to carry out, which stays the same until it is answered. Undefined once the action is over. */
  next(nodes: readonly string[]): Effect | undefined {
    const effect = this.queue[0] && this.filled(this.queue[0]);
    const node = effect && nodeOf(effect);
    if (node !== undefined && !nodes.includes(node)) this.failure ??= { kind: 'no-node', node };
    return this.failure ? undefined : effect;
  }

  answer(answer: Answer, now: number): void {
    const effect = this.queue.shift()!;
    const { kind } = effect;
    if (answer.isOk) {
      if (kind === 'leader') this.values.leader = answer.text;
      if (kind === 'token') this.values[effect.token] = answer.text;
      return;
    }
    const mayRetry = kind === 'leader' || kind === 'token' || (kind === 'exec' && effect.isProbe);
    if (mayRetry && now < this.deadline)
      this.queue.unshift({ kind: 'sleep', us: RETRY_US }, effect);
    else this.failure = { ...this.filled(effect), answer };
  }

  private filled(effect: Effect): Effect {
    const { leader, ...tokens } = this.values;
    const text = fillValues(textOf(effect), this.namesLeader ? this.values : tokens);
    const placed = (shell: Shell) =>
      shell.node === 'leader' ? { ...shell, node: leader! } : shell;
    if (effect.kind === 'type') return { ...effect, text, shell: placed(effect.shell) };
    if (effect.kind === 'press') return { ...effect, shell: placed(effect.shell) };
    if (effect.kind === 'chaos') return { ...effect, line: text };
    if (effect.kind === 'until')
      return { ...effect, sentence: text, written: fillValues(effect.written, this.values) };
    return effect.kind === 'exec' ? { ...effect, text } : effect;
  }
}

function textOf(effect: Effect): string {
  if (effect.kind === 'chaos') return effect.line;
  if (effect.kind === 'until') return effect.sentence;
  return 'text' in effect ? effect.text : '';
}

function nodeOf(effect: Effect): string | undefined {
  if (effect.kind === 'exec') return effect.node;
  return 'shell' in effect ? effect.shell.node : undefined;
}

const sleep = (us: number): Effect[] => (us > 0 ? [{ kind: 'sleep', us }] : []);

function effectsOf(action: Action | Setup, { momentUs, keyUs }: Timing): Effect[] {
  switch (action.kind) {
    case 'command': {
      const { text, ...shell } = action.command;
      const { typed = 'shell' } = action;
      return [{ kind: 'type', shell, text, typed }, ...sleep(typed === 'moment' ? momentUs : 0)];
    }
    case 'keys': {
      const { kind: _, keys, ...shell } = action;
      const presses = keys.flatMap((key): Effect[] => [
        { kind: 'press', shell, key },
        ...sleep(keyUs),
      ]);
      return [...presses, ...sleep(momentUs)];
    }
    case 'chaos':
      return [{ kind: 'chaos', line: action.line }];
    case 'pause':
      return sleep(Math.round(action.seconds * SECOND_US));
    case 'script':
      return [{ ...action, kind: 'exec', isProbe: false }];
    case 'wait': {
      const { script, sentence } = action.check;
      if (script) return [{ kind: 'exec', isProbe: true, ...script }];
      return [{ kind: 'until', sentence, written: action.written ?? sentence }];
    }
  }
}

/** The bytes that a terminal sends for a typed line. */
export const keysOfLine = (text: string): string => `${text.replaceAll('\n', '\r')}\r`;
