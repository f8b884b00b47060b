/**
 * What the learner has done, as lines: commands typed in terminals, chaos by mouse, machines added. Each
 * has the id of the input that carried it, so that everything it caused can be told from the rest.
 */
import { create } from 'zustand';
import type { NodeScreen } from '../../api';
import type { LoggedInput } from '../../host';
import { changesSomething } from './telling';

export interface CommandRecord {
  /** The input's id; messages, log entries and events that it led to carry it as their cause. */
  readonly id: number;
  /** Virtual time. */
  readonly at: number;
  /** Wall time (performance.now), for the trail that fades. */
  readonly wallAt: number;
  /** Machine it was typed on; '' for the network and for what the mouse did. */
  readonly node: string;
  readonly text: string;
  readonly did: 'type' | 'chaos' | 'room';
  /** Whether it changed something or sent a request, rather than looked. */
  readonly changes: boolean;
  /** Command that asked for the ready-made failure of which this is a step. */
  readonly by: number | undefined;
}

export const COMMANDS_KEPT = 200;

interface CommandState {
  readonly commands: readonly CommandRecord[];
  /** Machine whose last Return went to a program that is no shell. */
  readonly unread: string | undefined;
}

export const useCommands = create<CommandState>(() => ({ commands: [], unread: undefined }));

type Screens = Readonly<Record<string, NodeScreen>>;

/** How the machines stood when the last lines were typed, by the lines' ids. */
const before = new Map<number, Screens>();
const KEEP_BEFORE = 8;

export const screensBefore = (id: number): Screens => before.get(id) ?? {};

/** Lines whose Return key is on its way, by machine. */
const pending = new Map<string, string[]>();

/** What was typed with each input that carried a Return: where the run repeats, so do the lines. */
let lines = new Map<number, string>();

export const typedLines = (): ReadonlyMap<number, string> => lines;

/** The lines of a run that another page has made. */
export function knowLines(known: Iterable<readonly [number, string]>): void {
  lines = new Map(known);
  useCommands.setState({ commands: [] });
}

/** Nothing from that instant on has happened yet; the host tells the inputs of the instant itself again. */
export function rewindCommands(at: number): void {
  useCommands.setState(({ commands }) => ({ commands: commands.filter((c) => c.at < at) }));
}

let typed = 0;
const lineListeners = new Set<() => void>();

/** Tells of each line as soon as it is on its way to its machine. */
export function followLines(listener: () => void): () => void {
  lineListeners.add(listener);
  return () => lineListeners.delete(listener);
}

/** Of that machine, in their order: those that the cluster has not told of yet. */
export const pendingLines = (node: string): readonly string[] => pending.get(node) ?? [];

/** How many lines have been typed on this page. */
export const linesTyped = () => typed;

/** The learner pressed Return on this line; undefined if it was typed to a program and not to a shell. */
export function noteLine(node: string, line: string | undefined): void {
  typed++;
  const lines = pending.get(node) ?? [];
  lines.push(line ?? '');
  pending.set(node, lines);
  for (const listener of lineListeners) queueMicrotask(listener);
  const unread = line === undefined ? node : undefined;
  if (unread !== useCommands.getState().unread) useCommands.setState({ unread });
}

let newest = 0;

/** Id of the last input that the cluster has told of, a single letter too. */
export const newestInput = () => newest;

/** Reads the log of inputs; those that are whole commands become records. `screens` are those before them. */
export function noteInputs(inputs: readonly LoggedInput[], screens: Screens): void {
  newest = inputs.at(-1)?.id ?? newest;
  const found: CommandRecord[] = [];
  const known = new Set(useCommands.getState().commands.map((command) => command.id));
  for (const input of inputs) {
    const { id, at, node, kind, label, by } = input;
    if (known.has(id)) continue;
    // What a ready-made failure types is whole lines.
    const text = by === undefined ? (lines.get(id) ?? textOf(input)) : label;
    if (kind === 'keys' || kind === 'return') lines.set(id, text);
    if (text === '') continue;
    const did = kind === 'chaos' || kind === 'room' ? kind : 'type';
    const changes = did === 'room' || changesSomething(text);
    found.push({ id, at, wallAt: performance.now(), node, text, did, changes, by });
  }
  if (found.length === 0) return;
  for (const { id } of found) before.set(id, screens);
  for (const id of [...before.keys()].slice(0, -KEEP_BEFORE)) before.delete(id);
  useCommands.setState(({ commands }) => ({
    commands: [...commands, ...found].slice(-COMMANDS_KEPT),
  }));
}

function textOf({ node, kind, label }: LoggedInput): string {
  if (kind === 'chaos' || kind === 'room') return label;
  // A pasted text may hold several Returns, and has one line noted for all of them.
  return kind === 'return' ? (pending.get(node)?.shift() ?? '').trim() : '';
}

/** The last thing the learner did that changed something: what the page explains. */
export function lastChange(
  commands: readonly CommandRecord[] = useCommands.getState().commands,
): CommandRecord | undefined {
  return commands.findLast((command) => command.changes);
}

export function commandById(
  commands: readonly CommandRecord[],
  id: number,
): CommandRecord | undefined {
  return id === 0 ? undefined : commands.find((command) => command.id === id);
}
