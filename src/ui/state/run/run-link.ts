/**
 * Run links: the seed, the scenario and every input, compressed into the URL fragment. The run replays
 * deterministically, and no server sees it.
 */
import { momentIn, type SharedMoment } from './moment.ts';
import {
  packText,
  unpackText,
  type Unreadable,
  LINK_MAX_LENGTH,
  LINK_TOO_LONG,
} from '../../../labs/files/index.ts';

/** The output of `ClusterHost.saveRun`, and the typed commands by input ID. */
export interface SharedRun {
  readonly run: string;
  readonly lines: readonly (readonly [number, string])[];
  /** The moment to show first. */
  readonly moment?: SharedMoment | undefined;
  /** The lab and its progress, or null for free play. Untrusted: `guide/saved-lab.ts` validates it. */
  readonly lab?: unknown;
}

interface RunText {
  readonly inputs: readonly {
    readonly id: number;
    readonly at: number;
    readonly action: unknown;
  }[];
}

/** IDs and times as deltas, so that thousands of keystrokes compress well. */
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
  const { lines, moment, lab } = shared;
  const address = page.split('#')[0]!;
  const text = packText(JSON.stringify({ rest, steps, lines, moment, lab }));
  return `${lab === undefined ? address : withoutLab(address)}#${KEY}${text}`;
}

/** The run names its own lab, which may not be the one in the page's URL. */
function withoutLab(page: string): string {
  const [path, search = ''] = page.split(/\?(.*)/);
  const options = search.split('&').filter((option) => !/^((lab|step)=|$)/.test(option));
  return options.length === 0 ? path! : `${path}?${options.join('&')}`;
}

/** The run in a URL fragment, or undefined if it is missing or damaged. */
export function runFrom(hash: string): SharedRun | undefined {
  const text = hash.replace(/^#/, '');
  if (!text.startsWith(KEY)) return undefined;
  const shared = unpack(text.slice(KEY.length));
  return typeof shared === 'string' ? undefined : shared;
}

/** Decodes the text after `run=`, or returns why it can't. */
export function unpack(encoded: string): SharedRun | Unreadable {
  const unpacked = unpackText(encoded);
  if (typeof unpacked === 'string') return unpacked;
  try {
    const { rest, steps, lines, moment, lab } = JSON.parse(unpacked.text) as {
      rest: object;
      steps: Steps;
      lines: SharedRun['lines'];
      moment?: unknown;
      lab?: unknown;
    };
    let id = 0;
    let at = 0;
    const inputs = steps.map(([idStep, atStep, action]) => {
      id += idStep;
      at += atStep;
      return { id, at, action };
    });
    const run = JSON.stringify({ ...rest, inputs });
    return { run, lines: lines.filter(isLine), moment: momentIn(moment), lab };
  } catch {
    return 'changed';
  }
}

function isLine(line: unknown): boolean {
  return Array.isArray(line) && typeof line[0] === 'number' && typeof line[1] === 'string';
}
