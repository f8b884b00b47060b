/** Types and helpers for the rules that find tips ("remarks"). */
import { joinLines } from '../../lib/base/index.ts';
import { flagValues, nodeNamed } from '../../model/index.ts';
import type { ClusterModel, CommandFacts, DockerCall } from '../../model/index.ts';
import type { Situation } from '../guide/observation.ts';
import type { LabCommand } from '../lab/lab.ts';
import type { Tip } from './tips.ts';

export interface Remark {
  readonly tip: Tip;
  /** A command to type instead, or next. */
  readonly command?: LabCommand | undefined;
  /** The node on which to offer Ctrl-C. */
  readonly interrupts?: string;
  /** Set if the mistake has changed something, so that a fix must be tried first. */
  readonly needsFix?: true;
}

/** The lab's commands for one node. */
export interface Lesson {
  readonly situation: Situation;
  /** In this step's text. */
  readonly shown: readonly string[];
  /** Never revealed by a tip. */
  readonly solution: readonly string[];
  /** The directory where this step's commands work, if the lab makes that plain. */
  readonly directory: string | undefined;
}

export interface Known {
  readonly model: ClusterModel;
  /** The last line that was typed into a shell that the command opened. */
  readonly inner?: CommandFacts | undefined;
  /** The node whose last Return went to a program that doesn't read input. */
  readonly unread?: string | undefined;
  readonly lesson?: Lesson | undefined;
}

export interface Typed {
  readonly node: string;
  /** The line as it was typed, from which a correction is made. */
  readonly text: string;
  readonly facts?: CommandFacts | undefined;
}

export interface Line extends Typed {
  /** One of the line's `docker` commands. The rules run once for each. */
  readonly call: DockerCall | undefined;
}

export type Rule = (line: Line, known: Known) => Remark | undefined;

interface CallLine extends Line {
  readonly facts: CommandFacts;
  readonly call: DockerCall;
}

/** A rule for the `docker` commands of these names that the client understood. */
export const onDocker =
  (names: RegExp, rule: (line: CallLine, known: Known) => Remark | undefined): Rule =>
  ({ facts, call, ...line }, known) =>
    facts && call && !call.usage && names.test(call.command)
      ? rule({ ...line, facts, call }, known)
      : undefined;

export const hasFailed = ({ status = 0 }: { readonly status: number | undefined }): boolean =>
  status !== 0;

export const hasFlag = (call: DockerCall, ...names: string[]): boolean =>
  flagValues(call, ...names).some((value) => value !== 'false');

/** The corrected line. Undefined if the mistake isn't in the line, but in a script or a variable. */
export const corrected = ({ node, text }: Line, better: string): LabCommand | undefined =>
  better === text ? undefined : { node, text: better };

/** The line with one word replaced. */
export function withWord(line: Line, old: string, better: string): LabCommand | undefined {
  const parts = line.text.split(/([\s;|&'"]+)/);
  return corrected(line, parts.map((part) => (part === old ? better : part)).join(''));
}

export const plainLine = (text: string): string => text.trim().replace(/\s+/g, ' ');

export const containersOn = (model: ClusterModel | undefined, node: string) =>
  (model && nodeNamed(model, node)?.engine?.containers) ?? [];

/** A script or a loop can run any number of `docker` commands. */
const MAX_CALLS = 10;

/** One line for each call to the node's own engine. Tips don't cover other engines. */
export function linesOf({ node, text, facts }: Typed): Line[] {
  if (facts && facts.node !== node) return [];
  if (!facts?.docker.length) return [{ node, text, facts, call: undefined }];
  const calls = facts.docker.filter((call) => call.node === node && !call.isRemote);
  return calls.slice(-MAX_CALLS).map((call) => {
    const pasted = facts.lines.findLast(({ at }) => at <= call.at)?.text;
    return { node, text: pasted ? joinLines(pasted) : text, facts, call };
  });
}
