/** A refused command, and the parts from which the rules build its explanation. */
import type { SwarmRefusal, RefusalRule } from '../../../api/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { DockerCall } from '../../commands/facts.ts';
import type { Fix, NodeCommand } from '../chain.ts';
import { cause, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { retryFix } from '../retry.ts';
import type { Answer } from '../rule.ts';
import type { Fact } from '../words.ts';

export interface Refused {
  readonly q: Inquiry;
  readonly call: DockerCall;
  /** The node whose daemon refused. */
  readonly node: string;
  /** The ID of the command. */
  readonly id: number;
}

export type Explanations = {
  readonly [R in RefusalRule]: (
    refused: Refused,
    refusal: SwarmRefusal<R>,
  ) => Answer | Awaited<Answer>;
};

/** A cause, with the command that shows it on the refusing node. */
export const say = (
  { node }: Refused,
  fact: Fact,
  shows: string,
  fixes?: readonly Fix[],
): Finding => cause(link(fact, node, shows), fixes);

export const on = (node: string, ...commands: string[]): NodeCommand[] =>
  commands.map((command) => ({ node, command }));

/** Clears the way, and then runs the refused command again. */
export const retryAfter = ({ q, call }: Refused, steps: readonly NodeCommand[]): Fix[] =>
  retryFix(q, call, {}).map((fix) => ({ ...fix, commands: [...steps, ...fix.commands] }));

/** Runs the refused command with its words changed. There is no fix if none changes. */
export function retryWith(
  { q, call }: Pick<Refused, 'q' | 'call'>,
  change: (word: string, before: string) => string,
): Fix[] {
  const words = call.words.map((word, i) => change(word, call.words[i - 1] ?? ''));
  return String(words) === String(call.words) ? [] : retryFix(q, call, { words });
}

/** Changes the value of a flag, whether it follows a space or `=`. */
export const retryWithFlag = (
  refused: Pick<Refused, 'q' | 'call'>,
  flag: string,
  change: (value: string) => string,
): Fix[] =>
  retryWith(refused, (word, before) => {
    if (before === flag) return change(word);
    return word.startsWith(`${flag}=`) ? `${flag}=${change(word.slice(flag.length + 1))}` : word;
  });

/** Steps that take the place of the refused command. */
export function instead(commands: readonly NodeCommand[]): Fix[] {
  const probe = commands.at(-1);
  return probe ? [{ edits: [], commands, probe, isRetry: true }] : [];
}

/** The node that an address such as `node1:2377` leads to. */
export function hostAt({ model }: Inquiry, remote = '') {
  const host = remote.split(':')[0];
  return model.nodes.find(({ name, address }) => name === host || address === host);
}

export function swarmOf({ q: { model }, node }: Pick<Refused, 'q' | 'node'>) {
  return model.swarms[nodeNamed(model, node)?.swarm ?? -1];
}

export const recordsOf = (refused: Pick<Refused, 'q' | 'node'>) =>
  swarmOf(refused)?.records ?? refused.q.model.records;

/** The latest successful call before the refused one. */
export const earlier = (
  { q, call }: Pick<Refused, 'q' | 'call'>,
  isIt: (call: DockerCall) => boolean,
): DockerCall | undefined =>
  q.calls.findLast((each) => each.at <= call.at && each.status === 0 && isIt(each));
