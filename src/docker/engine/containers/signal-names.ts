/** Signal parsing, as in moby's `signal.ParseSignal`. */
import {
  signalByName,
  signalNumber,
  signalOfNumber,
  type Signal,
} from '../../../linux/kernel/index.ts';

export interface ParsedSignal {
  readonly number: number;
  /** The signal's name; undefined if the simulated kernel has no signal with this number. */
  readonly name: Signal | undefined;
}

/** Parses "9", "KILL" or "SIGKILL"; undefined for anything else. */
export function parseSignal(text: string): ParsedSignal | undefined {
  if (/^[+-]?\d+$/.test(text)) {
    const number = Number(text);
    return number === 0 ? undefined : { number, name: signalOfNumber(number) };
  }
  const realTime = realTimeNumber(text);
  if (realTime !== undefined) return { number: realTime, name: undefined };
  const name = signalByName(text);
  return name === undefined ? undefined : { number: signalNumber(name), name };
}

const RTMIN = 34;
const RTMAX = 64;

/** Parses a real-time signal name such as "RTMIN", "SIGRTMIN+15" or "RTMAX-14" into its number. */
function realTimeNumber(text: string): number | undefined {
  const match = /^(?:SIG)?(?:RTMIN(?:\+(\d+))?|RTMAX(?:-(\d+))?)$/i.exec(text);
  if (!match) return undefined;
  const fromMax = /RTMAX/i.test(text);
  const offset = Number(match[1] ?? match[2] ?? 0);
  if (offset > (fromMax ? 14 : 15)) return undefined;
  return fromMax ? RTMAX - offset : RTMIN + offset;
}
