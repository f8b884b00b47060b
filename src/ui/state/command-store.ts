/**
 * The user's actions: typed commands, faults injected by mouse, and added nodes. Each has the ID of its input, so
 * that its effects can be traced.
 */
import { create } from 'zustand';
import type { CommandTrace } from '../../api/index.ts';
import type { LoggedInput } from '../../host/index.ts';
import { commandFacts, type ClusterModel, type CommandFacts } from '../../model/index.ts';

export interface CommandRecord {
  /** The input's ID. The messages, log entries and events that result from it carry it as their cause. */
  readonly id: number;
  /** Virtual time. */
  readonly at: number;
  /** Wall time (performance.now), for the trail that fades. */
  readonly wallAt: number;
  /** The node it was typed on, or '' for network and mouse actions. */
  readonly node: string;
  readonly text: string;
  readonly did: 'type' | 'chaos' | 'room';
  /** Whether it changed something or sent a request, as opposed to only reading. True if that is unknown. */
  readonly changes: boolean;
  /** Undefined until it starts, and on an earlier simulator build. */
  readonly facts?: CommandFacts | undefined;
  /** For a step of a failure scenario: the command that started the scenario. */
  readonly by: number | undefined;
}

const COMMANDS_KEPT = 200;

export interface CommandState {
  readonly commands: readonly CommandRecord[];
  /** All traces, including those of a lab's setup and of lines typed inside containers. */
  readonly traces?: readonly CommandTrace[] | undefined;
  /** The node whose last Return went to a program other than a shell. */
  readonly unread: string | undefined;
  /** The ID of the last input before a port's page was last loaded. */
  readonly visitedAfter?: number;
}

export const useCommands = create<CommandState>(() => ({ commands: [], unread: undefined }));

/** The cluster at the time of each recent command, by command ID. */
const before = new Map<number, ClusterModel>();
const KEEP_BEFORE = 8;
/** The ID of the newest command that has been reported. A rewind reports the older ones again. */
let newestCommand = 0;

export const modelBefore = (id: number): ClusterModel | undefined => before.get(id);

/** Commands whose Return key the cluster hasn't reported yet, by node. */
const pending = new Map<string, string[]>();

/** The command for each input with a Return. A replay reuses them. */
let lines = new Map<number, string>();

/** Returns that were typed while no prompt was showing, by ID. A shell may still read their lines. */
const typedAhead = new Map<number, LoggedInput>();

export const typedLines = (): ReadonlyMap<number, string> => lines;

/** The lines that the user typed into any shell, without those of a run that the lab starts from. */
export function typedFacts(traces = useCommands.getState().traces ?? []): CommandFacts[] {
  let first = Infinity;
  for (const [id, text] of lines) if (text !== '' && id < first) first = id;
  return traces.map(commandFacts).filter(({ id, isTyped }) => isTyped && id >= first);
}

/** Sets the commands of a run that was saved by another page. */
export function knowLines(known: Iterable<readonly [number, string]>): void {
  lines = new Map(known);
  typedAhead.clear();
  newestCommand = 0;
  useCommands.setState({ commands: [], traces: undefined });
}

/** Keeps those of the run's `commands` that come before `at`. The host reports the inputs at `at` again. */
export function rewindCommands(at: number, commands: readonly CommandRecord[]): void {
  for (const input of typedAhead.values()) if (input.at >= at) typedAhead.delete(input.id);
  useCommands.setState({ commands: commands.filter((c) => c.at < at).slice(-COMMANDS_KEPT) });
}

let typed = 0;
const lineListeners = new Set<() => void>();

/** Calls the listener as soon as a command is sent to its node. */
export function followLines(listener: () => void): () => void {
  lineListeners.add(listener);
  return () => lineListeners.delete(listener);
}

/** A node's commands that the cluster hasn't reported yet, in order. */
export const pendingLines = (node: string): readonly string[] => pending.get(node) ?? [];

/** How many lines have been typed on this page. */
export const linesTyped = () => typed;

/** Records a Return. `line` is undefined if it was typed to a program rather than a shell. */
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

/** The ID of the last input that the cluster has reported, even a single keystroke. */
export const newestInput = () => newest;

export const noteVisit = (): void => useCommands.setState({ visitedAfter: newest });

/** Turns complete commands in the input log into records. `model` is the state before them. */
export function noteInputs(
  inputs: readonly LoggedInput[],
  model: ClusterModel,
  traces?: readonly CommandTrace[],
): void {
  newest = inputs.at(-1)?.id ?? newest;
  const found: CommandRecord[] = [];
  const known = new Set(useCommands.getState().commands.map((command) => command.id));
  for (const input of withTypedAhead(inputs, traces)) {
    const { id, at, node, kind, label, by } = input;
    if (known.has(id)) continue;
    // A failure scenario types whole lines.
    const text = by === undefined ? (lines.get(id) ?? textOf(input)) : label;
    if (kind === 'keys' || kind === 'return') lines.set(id, text);
    if (text === '') continue;
    const did = kind === 'chaos' || kind === 'room' ? kind : 'type';
    const changes = did === 'room' || !traces;
    found.push({ id, at, wallAt: performance.now(), node, text, did, changes, by });
  }
  if (found.length === 0 && traces === useCommands.getState().traces) return;
  for (const { id } of found) if (id > newestCommand) before.set(id, model);
  newestCommand = Math.max(newestCommand, found.at(-1)?.id ?? 0);
  for (const id of [...before.keys()].slice(0, -KEEP_BEFORE)) before.delete(id);
  useCommands.setState(({ commands }) => ({
    commands: withFacts(
      found.length > 0
        ? [...commands, ...found].sort((a, b) => a.at - b.at).slice(-COMMANDS_KEPT)
        : commands,
      traces,
    ),
    traces,
  }));
}

/** The inputs, followed by the Returns whose lines have since turned out to be commands of a node's shell. */
function* withTypedAhead(inputs: readonly LoggedInput[], traces: readonly CommandTrace[] = []) {
  yield* inputs;
  for (const trace of traces) {
    const input = typedAhead.get(trace.id);
    const facts = input && commandFacts(trace);
    if (!facts?.isTyped) continue;
    typedAhead.delete(trace.id);
    const outer = traces.find(({ id }) => id === facts.within);
    if (outer && commandFacts(outer).docker.length > 0) continue;
    lines.set(trace.id, facts.lines[0]!.text.trim());
    yield input!;
  }
}

/** Keeps the identity of the list and of each record whose trace didn't change. */
function withFacts(commands: readonly CommandRecord[], traces: readonly CommandTrace[] = []) {
  const byId = new Map(traces.map((trace) => [trace.id, trace]));
  const updated = commands.map((command) => {
    const trace = byId.get(command.id);
    const facts = trace && commandFacts(trace);
    return facts && facts !== command.facts
      ? { ...command, facts, changes: facts.isAction }
      : command;
  });
  return updated.every((command, i) => command === commands[i]) ? commands : updated;
}

function textOf(input: LoggedInput): string {
  const { id, node, kind, label } = input;
  if (kind === 'chaos' || kind === 'room') return label;
  // Pasted text may contain several Returns, but is recorded as one line.
  const line = kind === 'return' ? pending.get(node)?.shift()?.trim() : undefined;
  if (line === '') typedAhead.set(id, input);
  return line ?? '';
}

/** The user's last action that changed something. The page explains its effects. */
export function lastChange(
  commands: readonly CommandRecord[] = useCommands.getState().commands,
): CommandRecord | undefined {
  return commands.findLast((command) => command.changes);
}

const hasFailed = ({ facts }: CommandRecord) => !!(facts?.status && facts.docker.at(-1)?.status);

/**
 * The command whose story is shown. One that failed without changing anything has that place only until the next.
 */
export function toldCommand(commands: readonly CommandRecord[]): CommandRecord | undefined {
  return commands.findLast((command) =>
    hasFailed(command)
      ? command === commands.at(-1) || command.facts!.changeCount > 0
      : command.changes,
  );
}

export function commandById(
  commands: readonly CommandRecord[],
  id: number,
): CommandRecord | undefined {
  return id === 0 ? undefined : commands.find((command) => command.id === id);
}

export const forgetCommands = (): void => useCommands.setState({ commands: [] });
