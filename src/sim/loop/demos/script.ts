/**
 * The demo script language: what a person would type, line by line. Placeholders such as `{leader}` refer to
 * the nodes that have those roles when the demo starts.
 *
 *   # text                        prints the text
 *   {leader}$ docker node ls      runs there; the demo ends if it fails
 *   {leader}& docker node ls      starts there in the background
 *   until {worker1}$ COMMAND      runs every second until it succeeds; a comment explains the wait
 *   new = until {worker1}$ ...    saves the output as `{new}`
 *   chaos crash {leader}          applies to the cluster
 *   wait 12s
 *   machine 20.10                 adds a node with that Docker release, which becomes `{new}`
 */
import { parseDelay } from '../chaos-words';

export interface RunStep {
  readonly kind: 'run';
  readonly on: string;
  readonly command: string;
  /** Retry every second until the command succeeds. */
  readonly until: boolean;
  readonly waits: boolean;
  /** The placeholder name under which the command's output is saved. */
  readonly save?: string;
  /** Marks the command as a status check, which is neither shown nor logged as a separate command. */
  readonly quiet?: boolean;
  /** For a command that is retried until it succeeds: the time at which to give up. */
  readonly giveUpAt?: number;
}

export type Step =
  | RunStep
  | { readonly kind: 'say'; readonly text: string }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'wait'; readonly us: number }
  /** Adds a node to the cluster. `engine` is the node's Docker version. */
  | { readonly kind: 'add'; readonly engine?: string }
  /** The phases of a demo's setup (prepare.ts), each of which expands into further steps. */
  | { readonly kind: 'mend' | 'form' | 'cast' };

const RUN = /^(?:(\w+) = )?(until )?(\{\w+\}|node\d+)([$&]) (.+)$/;

/** The lines of a script, without indentation, alignment or empty lines. */
export function linesOf(text: string): string[] {
  const lines = text.split('\n').map((line) => line.trim().replace(/ {2,}/g, ' '));
  return lines.filter((line) => line !== '');
}

/** Parses a script into steps; throws on an invalid line. */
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
  if (!match) throw new Error(`invalid demo step: ${line}`);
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

/** Replaces the role placeholders in a line with node names; unassigned roles are left unchanged. */
export function fill(line: string, cast: Readonly<Record<string, string>>): string {
  return line.replace(/\{(\w+)\}/g, (whole, role: string) => cast[role] ?? whole);
}
