/** What programs do not do here, by the names that executables have for them. */
import { ABSENT_TOOLS } from '../../../linux/tools';
import { STAND_INS } from '../../../guests';
import { programs } from '../programs';

export interface ProgramLimit {
  /** Goes on after the program's name. */
  readonly text: string;
  /** It fails; without it, something stands in for its work. */
  readonly stops: boolean;
}

const NOT_SIMULATED: ProgramLimit = Object.freeze({ text: 'is not simulated', stops: true });

/** `names`: under which an executable's program may be known, best first; none for a script. */
export function limitOfProgram(names: readonly string[]): ProgramLimit | undefined {
  const [first] = names;
  if (first === undefined) return undefined;
  const name = names.find((each) => programs.has(each));
  if (name === undefined || Object.hasOwn(ABSENT_TOOLS, name)) return NOT_SIMULATED;
  const text = Object.hasOwn(STAND_INS, name) ? STAND_INS[name] : undefined;
  return text === undefined ? undefined : { text, stops: false };
}
