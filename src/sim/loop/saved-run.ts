/**
 * Serialization of saved runs. The text is untrusted (a link, a file), so it is validated: a cluster of
 * reasonable size, inputs in order, and the fields of each input that nodes rely on.
 */
import { fromJson, toJson } from '../../lib/base/index.ts';
import { isContainerStart, MAX_NODES, type Input } from '../../api/index.ts';
import type { OutsideInput, SavedRun, Scenario } from './scenario.ts';

/** Serializes a run to JSON; bytes are stored as base64 under one reserved key. */
export function serializeRun(run: SavedRun): string {
  return toJson(run);
}

/** Parses the output of `serializeRun`; undefined if the text is not a valid run. */
export function parseRun(text: string): SavedRun | undefined {
  const run = tryParseRun(text);
  return typeof run === 'string' ? undefined : run;
}

/** Parses a run, or returns why it cannot: a newer format, or not a run at all. */
export function tryParseRun(text: string): SavedRun | 'newer' | 'none' {
  let run: Partial<SavedRun> | null;
  try {
    run = fromJson(text) as Partial<SavedRun> | null;
  } catch {
    return 'none';
  }
  if (isSize(run?.version) && run?.version !== 1) return 'newer';
  return isSavedRun(run) ? run : 'none';
}

export function isSavedRun(run: unknown): run is SavedRun {
  if (!isRecord(run)) return false;
  const { version, scenario, inputs, until, machines, marks } = run as Partial<SavedRun>;
  if (version !== 1 || !isTime(until) || !isScenario(scenario)) return false;
  if (!isName(machines) || !isMarks(marks) || !Array.isArray(inputs)) return false;
  let before = 0;
  for (const input of inputs as readonly unknown[]) {
    if (!isOutsideInput(input) || input.at < before) return false;
    before = input.at;
  }
  return true;
}

type Test = (value: unknown) => boolean;
const isText: Test = (value) => typeof value === 'string';
const isBytes: Test = (value) => value instanceof Uint8Array;
const isTime: Test = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isSize: Test = (value) => isTime(value) && (value as number) > 0;
const isSide: Test = (value) => isSize(value) && (value as number) <= 2000;
const isRecord: Test = (value) => typeof value === 'object' && value !== null;
const isTexts: Test = (value) => isRecord(value) && Object.values(value as object).every(isText);
const isRequest: Test = (value) =>
  fits(value, { method: isText, path: isText, headers: isTexts, body: isBytes });
/**
 * Validates a simulator build's name. It becomes part of a URL, so it must not contain characters that could
 * make the URL point elsewhere.
 */
const isName: Test = (value) =>
  value === undefined || (isText(value) && /^\w{1,40}$/.test(value as string));
const isMarks: Test = (value) =>
  value === undefined || (Array.isArray(value) && value.every(isMark));
const isMark: Test = (value) =>
  Array.isArray(value) && value.length === 2 && isTime(value[0]) && isText(value[1]);
const isTerminalSize: Test = (value) =>
  value === undefined || fits(value, { cols: isSide, rows: isSide });

function fits(value: unknown, fields: Readonly<Record<string, Test>>): boolean {
  if (!isRecord(value)) return false;
  const record = value as Readonly<Record<string, unknown>>;
  return Object.entries(fields).every(([name, test]) => test(record[name]));
}

function isScenario(value: unknown): value is Scenario {
  const fields = {
    seed: Number.isSafeInteger as Test,
    nodes: isSize,
    hub: (hub: unknown) => hub === 'real' || hub === 'stand-in',
    cpus: isSize,
    memoryBytes: isSize,
    epochUs: isTime,
    engineVersion: isText,
    cgroupVersion: (version: unknown) => version === undefined || version === 1 || version === 2,
    containerStartUs: (us: unknown) => us === undefined || isContainerStart(us),
  };
  if (!fits(value, fields)) return false;
  const { nodes, managers = 1 } = value as Scenario;
  return nodes <= MAX_NODES && isSize(managers) && managers <= nodes;
}

/**
 * The kinds of input that a node may receive from outside the simulation, with a validator for each field.
 * All other kinds come from the simulation loop.
 */
const INPUTS: Partial<Record<Input['kind'], Readonly<Record<string, Test>>>> = {
  'terminal-open': { terminal: isText, cols: isSide, rows: isSide },
  'terminal-data': { terminal: isText, data: isText },
  'terminal-resize': { terminal: isText, cols: isSide, rows: isSide },
  'terminal-close': { terminal: isText },
  'api-request': { call: isText, request: isRequest },
  'api-data': { call: isText, data: isBytes },
  'api-close-input': { call: isText },
  'api-hang-up': { call: isText },
  exec: { exec: isText, command: isText, stdin: isText, tty: isTerminalSize },
  'exec-kill': { exec: isText },
  'write-file': { path: isText, data: isBytes, mode: isTime },
  'lose-unsynced': {},
  'add-interface': { name: isText, address: isText },
};

function isInput(value: unknown): boolean {
  const fields = isRecord(value) ? INPUTS[(value as Input).kind] : undefined;
  return fields !== undefined && fits(value, fields);
}

const ACTIONS: Readonly<Record<OutsideInput['action']['kind'], Readonly<Record<string, Test>>>> = {
  input: { node: isText, input: isInput },
  chaos: { line: isText },
  'add-node': {
    number: (n) => isSize(n) && (n as number) <= MAX_NODES,
    engineVersion: (version) => version === undefined || isText(version),
  },
  'remove-node': { node: isText },
  answer: { node: isText, answer: isRecord },
};

function isOutsideInput(value: unknown): value is OutsideInput {
  if (!fits(value, { id: isSize, at: isTime, action: isRecord })) return false;
  const { action } = value as OutsideInput;
  return Object.hasOwn(ACTIONS, action.kind) && fits(action, ACTIONS[action.kind]);
}
