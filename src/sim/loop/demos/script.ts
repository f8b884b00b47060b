/**
 * The language of demonstrations: what a person would type, line by line. `{leader}` and the like stand
 * for the machines that have these roles when the demonstration begins.
 *
 *   # text                        is said
 *   {leader}$ docker node ls      is run there; the demonstration ends where it fails
 *   {leader}& docker node ls      is begun there and not waited for
 *   until {worker1}$ COMMAND      is run each second until it succeeds; a comment says what that means
 *   new = until {worker1}$ ...    what it prints is `{new}` from here on
 *   chaos crash {leader}          is done to the room
 *   wait 12s
 *   machine 20.10                 one more, with that release of Docker; it is `{new}` from here on
 */
import { parseDelay } from '../chaos-words';

export interface RunStep {
  readonly kind: 'run';
  readonly on: string;
  readonly command: string;
  /** Again each second until it succeeds. */
  readonly until: boolean;
  readonly waits: boolean;
  /** Name under which its output is kept. */
  readonly save?: string;
  /** Not shown, and no command of its own in the log: a look at how things are. */
  readonly quiet?: boolean;
  /** Of one that is run again: when it has been tried for too long. */
  readonly giveUpAt?: number;
}

export type Step =
  | RunStep
  | { readonly kind: 'say'; readonly text: string }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'wait'; readonly us: number }
  /** One more machine in the room, with that release of Docker. */
  | { readonly kind: 'add'; readonly engine?: string }
  /** The parts of the preparation (prepare.ts), each of which ends in further steps. */
  | { readonly kind: 'mend' | 'form' | 'cast' };

const RUN = /^(?:(\w+) = )?(until )?(\{\w+\}|node\d+)([$&]) (.+)$/;

/** The lines of a script without what only sets them in their file. */
export function linesOf(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trim().replace(/ {2,}/g, ' '));
  return lines.filter((line) => line !== '');
}

/** The steps of a script; throws on a line that is none. */
export function parseScript(text: string): Step[] {
  return linesOf(text).map(parseLine);
}

function parseLine(line: string): Step {
  if (line.startsWith('# ')) return { kind: 'say', text: line.slice(2) };
  if (line.startsWith('chaos ')) return { kind: 'chaos', line: line.slice(6) };
  if (line.startsWith('wait ')) {
    const us = parseDelay(line.slice(5));
    if (us !== undefined) return { kind: 'wait', us };
  }
  if (line.startsWith('machine ')) return { kind: 'add', engine: line.slice(8) };
  const match = RUN.exec(line);
  if (!match) throw new Error(`no step of a demonstration: ${line}`);
  const [, save, until, on, sign, command] = match;
  return {
    kind: 'run',
    on: on!,
    command: command!,
    until: until !== undefined,
    waits: sign === '$',
    ...(save === undefined ? {} : { save }),
  };
}

/** A line with the names for which its roles stand; a role that nobody has stays as it is. */
export function fill(line: string, cast: Readonly<Record<string, string>>): string {
  return line.replace(/\{(\w+)\}/g, (whole, role: string) => cast[role] ?? whole);
}
