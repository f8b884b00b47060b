/** Limitations of simulated programs, looked up by the name of the program that an executable runs. */
import { english } from '../../../lib/base/index.ts';
import type { Verdict } from '../../../api/index.ts';
import { ABSENT_TOOLS } from '../../../linux/tools/index.ts';
import { STAND_INS } from '../../../guests/index.ts';
import { programs } from '../programs.ts';

export interface ProgramLimit {
  /** Describes the limitation. */
  readonly text: string;
  /** True if running the program fails; false if a placeholder runs instead. */
  readonly stops: boolean;
  readonly verdict?: Verdict;
}

export const notSimulated = (name: string): ProgramLimit => ({
  text: english`${name} is not simulated`,
  stops: true,
});

/**
 * Returns the limitation of a simulated program, if it has one. `names` are the names that the executable's
 * program may have, best match first; the list is empty for a script. The text calls the program `typed`.
 */
export function limitOfProgram(names: readonly string[], typed = ''): ProgramLimit | undefined {
  const [first] = names;
  if (first === undefined) return undefined;
  const name = names.find((each) => programs.has(each));
  if (name === undefined || Object.hasOwn(ABSENT_TOOLS, name)) return notSimulated(typed);
  const text = Object.hasOwn(STAND_INS, name) ? STAND_INS[name]!(typed) : undefined;
  return text === undefined ? undefined : { text, stops: false, verdict: verdictOf(name) };
}

function verdictOf(program: string): Verdict {
  if (/^(mvn|gradle|java|dotnet|cargo|unsimulated-server)$/.test(program)) return 'placeholder';
  return program === 'zsh' ? 'real' : 'offer';
}
