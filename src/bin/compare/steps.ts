/** The steps of a run: its command lines, keys, files and faults, each with the state in which it happened. */
import {
  isGeneratedName,
  type CommandEvent,
  type CommandTrace,
  type Input,
} from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { OutsideInput, SavedRun } from '../../sim/loop/index.ts';
import { tokenCommand, TOKENS } from '../../sim/script/values.ts';
import { factsOf, identifiersOf, rolesOf, type Role, type Screens } from './state.ts';

export type Act =
  | {
      readonly kind: 'line';
      readonly terminal: string;
      /** Whether the run waited for the command to end. */
      readonly waits: boolean;
      /** Whether the command prints something that comes from inside an image. */
      readonly showsImage: boolean;
    }
  /** Input for a command that is still running. */
  | { readonly kind: 'keys'; readonly terminal: string }
  | { readonly kind: 'script' | 'fault' }
  | { readonly kind: 'file'; readonly path: string; readonly mode: number }
  /** Something that can't be repeated on real nodes. The text says what. */
  | { readonly kind: 'unplayable' };

export type Step = Act & {
  readonly node: string;
  /** With `{worker-token}` and `{manager-token}` in place of the tokens. */
  readonly text: string;
  /** The time since the previous step ended. */
  readonly pauseUs: number;
  /** The facts that held at the time, and weren't about to change. */
  readonly facts: readonly string[];
  readonly roles: Readonly<Record<string, Role>>;
  /** The words of the text that are generated IDs or names, each with its key in `identifiersOf`. */
  readonly identifiers: readonly (readonly [word: string, key: string])[];
};

/** A fact is worth waiting for if it lasts this long. */
const LASTING_US = 3 * SECOND_US;
export const WORD = /[\w.-]{3,}/g;
const SHOWS_IMAGE =
  /^(image (build|history|inspect|ls|pull|push)|container (attach|diff|exec|logs|top)|service logs|system df|buildx build)$/;

export const screensOf = (cluster: {
  readonly nodes: readonly string[];
  screen(node: string): Screens[string];
}): Screens => Object.fromEntries(cluster.nodes.map((node) => [node, cluster.screen(node)]));

export function stepsOf(run: SavedRun): Step[] {
  const inputs = run.inputs.filter(({ by }) => by === undefined);
  const traces = tracesOf(run);
  const cluster = InlineCluster.replay({ ...run, until: 0 }, {});
  const steps: Step[] = [];
  /** When each terminal's latest command ends. */
  const busyUntil = new Map<string, number>();
  let lastAt = 0;
  for (const [i, input] of inputs.entries()) {
    const trace = traces.get(input.id);
    const nextAt = () => inputs.slice(i + 1).find(isEffective)?.at ?? Infinity;
    for (const { endsAt = input.at, ...act } of actsOf(input, trace, busyUntil, nextAt)) {
      cluster.runTo(Math.max(cluster.now, input.at - 1));
      const pauseUs = Math.max(0, input.at - lastAt);
      steps.push({ ...act, pauseUs, ...contextOf(cluster, act) });
      lastAt = endsAt;
    }
  }
  return steps;
}

/** Collects the traces along the way, because a run keeps only its latest ones. */
function tracesOf(run: SavedRun): Map<number, CommandTrace> {
  const cluster = InlineCluster.replay({ ...run, until: 0 }, {});
  const traces = new Map<number, CommandTrace>();
  for (const at of [...run.inputs.filter(isEffective).map((input) => input.at), run.until]) {
    cluster.runTo(Math.max(at, cluster.now));
    for (const trace of cluster.commands()) traces.set(trace.id, trace);
  }
  return traces;
}

/** False for inputs that start nothing, such as a typed character or a resize. */
function isEffective({ action }: OutsideInput): boolean {
  if (action.kind !== 'input') return action.kind === 'chaos';
  const { input } = action;
  if (input.kind === 'terminal-data') return /\p{Cc}/u.test(input.data);
  return input.kind === 'exec' || input.kind === 'write-file';
}

type Found = Act & { readonly node: string; readonly text: string; readonly endsAt?: number };

function actsOf(
  { action, at }: OutsideInput,
  trace: CommandTrace | undefined,
  busyUntil: Map<string, number>,
  nextAt: () => number,
): Found[] {
  if (action.kind === 'chaos') return [{ kind: 'fault', node: '', text: action.line }];
  if (action.kind === 'remove-node')
    return [{ kind: 'unplayable', node: action.node, text: 'deleting the node' }];
  if (action.kind !== 'input') return [];
  const { node, input } = action;
  if (input.kind !== 'terminal-data') return otherInput(node, input, trace);
  const { terminal, data } = input;
  const lines = linesOf(trace);
  if (lines.length === 0)
    return at <= (busyUntil.get(terminal) ?? -1)
      ? [{ kind: 'keys', node, terminal, text: data }]
      : [];
  busyUntil.set(terminal, lines.at(-1)!.endsAt);
  return lines.map(({ text, events, endsAt }) => {
    const waits = endsAt <= nextAt() && endsAt < Infinity;
    const showsImage = events.some(isFromImage);
    return { kind: 'line', node, terminal, text, waits, showsImage, endsAt: waits ? endsAt : at };
  });
}

function otherInput(node: string, input: Input, trace: CommandTrace | undefined): Found[] {
  if (input.kind === 'exec') {
    // Join tokens are fetched again when they are needed.
    if (TOKENS.some((token) => input.command === tokenCommand(token))) return [];
    const endsAt = trace?.events.findLast(({ event }) => event.kind === 'line-end')?.at;
    return [{ kind: 'script', node, text: input.command, ...(endsAt && { endsAt }) }];
  }
  if (input.kind === 'api-request' && !['GET', 'HEAD'].includes(input.request.method))
    return [{ kind: 'unplayable', node, text: `${input.request.method} ${input.request.path}` }];
  if (input.kind !== 'write-file') return [];
  const { path, mode, data } = input;
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(data);
    return [{ kind: 'file', node, path, mode, text }];
  } catch {
    return [{ kind: 'unplayable', node, text: `writing the binary file ${path}` }];
  }
}

/** The lines that a terminal's own shell ran for one input. A paste can have several. */
function linesOf(trace: CommandTrace | undefined) {
  const lines: { text: string; events: CommandEvent[]; endsAt: number; pid: number }[] = [];
  for (const { event, pid, at } of trace?.events ?? []) {
    const line = lines.at(-1);
    if (event.kind === 'line' && event.within === undefined)
      lines.push({ text: event.text, events: [], endsAt: Infinity, pid });
    else if (event.kind === 'line-end' && pid === line?.pid) line.endsAt = at;
    else line?.events.push(event);
  }
  return lines;
}

function isFromImage(event: CommandEvent): boolean {
  if (event.kind === 'hop') return event.step === 'answer';
  if (event.kind !== 'docker') return false;
  const { command, flags } = event.line;
  if (command === 'container run') return !flags.some(([name]) => name === 'detach');
  return SHOWS_IMAGE.test(command);
}

function contextOf(cluster: InlineCluster, { kind, text }: Found) {
  if (kind === 'file' || kind === 'unplayable')
    return { facts: [], roles: {}, identifiers: [] } as const;
  const screens = screensOf(cluster);
  const later = cluster.fork();
  const tokens = text.includes('SWMTKN-') ? tokensOf(later, screens) : [];
  later.runFor(LASTING_US);
  const lasting = factsOf(screensOf(later));
  const known = [...identifiersOf(screens)];
  return {
    text: tokens.reduce((all, [value, name]) => all.replaceAll(value, `{${name}}`), text),
    facts: factsOf(screens).filter((fact) => lasting.includes(fact)),
    roles: rolesOf(screens),
    identifiers: [...new Set(text.match(WORD))].flatMap((word) => {
      const [key] = known.find(([each, value]) => refersTo(word, each, value)) ?? [];
      return key ? [[word, key] as const] : [];
    }),
  };
}

/** A generated name is typed whole, and an ID as any prefix. */
function refersTo(word: string, key: string, value: string): boolean {
  if (!/ name \d+$/.test(key)) return value.startsWith(word);
  return word === value && (isGeneratedName(value) || /\.[a-z\d]{25}$/.test(value));
}

function tokensOf(cluster: InlineCluster, screens: Screens) {
  const managers = Object.values(screens).filter((screen) => screen.cluster);
  return managers.flatMap(({ name }) =>
    TOKENS.flatMap((token) => {
      const { exitCode, stdout } = cluster.exec(name, tokenCommand(token));
      return exitCode === 0 ? [[stdout.trim(), token] as const] : [];
    }),
  );
}
