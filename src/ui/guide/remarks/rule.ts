/** Types and helpers for the rules that find tips ("remarks"). */
import type { LabCommand } from '../../../labs';
import { flagValues, nodeNamed } from '../../../model';
import type { ClusterModel, CommandFacts, DockerCall } from '../../../model';
import type { Tip } from './tips';

export interface Remark {
  readonly tip: Tip;
  /** A command to type instead, or next. */
  readonly command?: LabCommand | undefined;
  /** The node on which to offer Ctrl-C. */
  readonly interrupts?: string;
}

/** The lab's commands for one node. */
export interface Lesson {
  /** In the steps before this one. */
  readonly earlier: readonly string[];
  /** In this step's text. */
  readonly shown: readonly string[];
  /** Never revealed by a tip. */
  readonly solution: readonly string[];
  /** In the text or the solution of any step so far. */
  readonly intended: readonly string[];
  /** The directory where this step's commands work, if the lab makes that plain. */
  readonly directory: string | undefined;
  /** The command that the open card waits for, on any node. */
  readonly awaited?: LabCommand | undefined;
  /** Typed by the learner so far. */
  readonly typed: readonly string[];
  /** Whether the step's checks pass. */
  readonly isDone: boolean;
}

export interface Known {
  readonly model: ClusterModel;
  /** The cluster when the command was typed, if the page saw it. */
  readonly before: ClusterModel | undefined;
  /** The last line that was typed into a shell that the command opened. */
  readonly inner?: CommandFacts | undefined;
  /** In a challenge, tips must not give away the solution. */
  readonly isChallenge?: boolean;
  /** The node whose last Return went to a program that doesn't read input. */
  readonly unread?: string | undefined;
  readonly lesson?: Lesson | undefined;
  /** Another command or step has followed. */
  readonly isPast?: boolean;
}

export interface Line {
  readonly node: string;
  /** The line as it was typed, from which a correction is made. */
  readonly text: string;
  readonly facts: CommandFacts | undefined;
  /** One of the line's `docker` commands. The rules run once for each. */
  readonly call: DockerCall | undefined;
}

export type Rule = (line: Line, known: Known) => Remark | undefined;

export interface CallLine extends Line {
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

export const nameOf = (call: DockerCall): string | undefined => flagValues(call, 'name').at(-1);

/** The corrected line. Undefined if the mistake isn't in the line, but in a script or a variable. */
export const corrected = ({ node, text }: Line, better: string): LabCommand | undefined =>
  better === text ? undefined : { node, text: better };

/** The line with one word replaced. */
export function withWord(line: Line, old: string, better: string): LabCommand | undefined {
  const parts = line.text.split(/([\s;|&'"]+)/);
  return corrected(line, parts.map((part) => (part === old ? better : part)).join(''));
}

export const preceded = (first: string, command: LabCommand | undefined): LabCommand | undefined =>
  command && { node: command.node, text: `${first} && ${command.text}` };

export const plainLine = (text: string): string => text.trim().replace(/\s+/g, ' ');

/** Whether the step shows this command. */
export const isShown = ({ text }: Line, { lesson }: Known): boolean =>
  lesson?.shown.includes(plainLine(text)) ?? false;

export const containersOn = (model: ClusterModel | undefined, node: string) =>
  (model && nodeNamed(model, node)?.engine?.containers) ?? [];

/** The container that a `docker run` created. */
export function madeBy({ node, call }: Line, { model, before }: Known) {
  if (call?.command !== 'container run' || call.usage || !before) return undefined;
  const old = new Set(containersOn(before, node).map(({ id }) => id));
  return containersOn(model, node).find(
    ({ id, name, taskId }) => !old.has(id) && !taskId && name === (nameOf(call) ?? name),
  );
}

/** A corrected `docker run`, after the removal of the container that the mistake left with its name or ports. */
export function runAgain(line: CallLine, known: Known, command: LabCommand | undefined) {
  const { call, facts } = line;
  const made = madeBy(line, known);
  if (!made || (nameOf(call) === undefined && !made.ports?.some(({ PublicPort }) => PublicPort)))
    return command;
  const removesIt = facts.docker
    .slice(0, facts.docker.indexOf(call))
    .some(
      (each) =>
        each.command === 'container rm' &&
        each.args.includes(made.name) &&
        line.text.includes(each.words.join(' ')),
    );
  return removesIt ? command : preceded(`docker rm -f ${made.name}`, command);
}

export const isMember = (model: ClusterModel | undefined, node: string): boolean =>
  model !== undefined && nodeNamed(model, node)?.membership === 'active';
