/**
 * A run in an address: seed, room and every input, packed small. Whoever opens it has the same cluster at
 * the same instant, to the last bit, without any server having seen it.
 */
import { momentIn, type SharedMoment } from './moment';
import { packText, unpackText, type Unreadable } from './packed-text';
import { LINK_MAX_LENGTH, LINK_TOO_LONG } from './size-limits';

/** A run as `ClusterHost.saveRun` gives it, and the lines that were typed, by the number of their input. */
export interface SharedRun {
  readonly run: string;
  readonly lines: readonly (readonly [number, string])[];
  /** What of it is to be shown first. */
  readonly moment?: SharedMoment | undefined;
}

interface RunText {
  readonly inputs: readonly {
    readonly id: number;
    readonly at: number;
    readonly action: unknown;
  }[];
}

/** Ids and times as steps from the one before: thousands of keystrokes then look alike, and pack well. */
type Steps = readonly (readonly [number, number, unknown])[];

const KEY = 'run=';

/** A link that browsers open. Throws if the run is too large for one. */
export function linkTo(page: string, shared: SharedRun): string {
  const address = addressOf(page, shared);
  if (address.length > LINK_MAX_LENGTH) throw new Error(LINK_TOO_LONG);
  return address;
}

/** The text of a run's file: its link, which may be too long for a browser. Throws if it would not open. */
export function addressOf(page: string, shared: SharedRun): string {
  const { inputs, ...rest } = JSON.parse(shared.run) as RunText;
  let id = 0;
  let at = 0;
  const steps: Steps = inputs.map((input) => {
    const step = [input.id - id, input.at - at, input.action] as const;
    ({ id, at } = input);
    return step;
  });
  const text = packText(
    JSON.stringify({ rest, steps, lines: shared.lines, moment: shared.moment }),
  );
  return `${page.split('#')[0]}#${KEY}${text}`;
}

/** The run that an address holds; undefined if it holds none, or a damaged one. */
export function runFrom(hash: string): SharedRun | undefined {
  const text = hash.replace(/^#/, '');
  if (!text.startsWith(KEY)) return undefined;
  const shared = unpack(text.slice(KEY.length));
  return typeof shared === 'string' ? undefined : shared;
}

/** What an address holds after its key, or what became of it on its way. */
export function unpack(letters: string): SharedRun | Unreadable {
  const unpacked = unpackText(letters);
  if (typeof unpacked === 'string') return unpacked;
  try {
    const { rest, steps, lines, moment } = JSON.parse(unpacked.text) as {
      rest: object;
      steps: Steps;
      lines: SharedRun['lines'];
      moment?: unknown;
    };
    let id = 0;
    let at = 0;
    const inputs = steps.map(([idStep, atStep, action]) => {
      id += idStep;
      at += atStep;
      return { id, at, action };
    });
    const run = JSON.stringify({ ...rest, inputs });
    return { run, lines: lines.filter(isLine), moment: momentIn(moment) };
  } catch {
    return 'changed';
  }
}

function isLine(line: unknown): boolean {
  return Array.isArray(line) && typeof line[0] === 'number' && typeof line[1] === 'string';
}
