/**
 * Lab checks that are shell scripts. This module only builds their bash command lines, which start in /root as
 * terminals do. The caller runs each one on its node and stores the result in the `LabView`.
 */
import { singleQuote } from '../../lib/base/index.ts';
import { isIncident, type Check, type Lab, type LabScript } from '../lab/lab.ts';
import type { Statement } from '../../sim/conditions/index.ts';
import type { CheckResult, LabView } from '../../sim/conditions/view.ts';

export { scriptResult, type ScriptAnswer } from './observation.ts';

export const scriptCommand = (text: string): string =>
  `cd /root && exec bash -c ${singleQuote(text)}`;

/** The scripts that decide an incident. A fix that fails them is no fix for it. Empty for any other lab. */
export const incidentGoals = (lab: Lab): { node: string; command: string }[] =>
  (isIncident(lab) ? lab.steps : [])
    .flatMap(({ checks }) => checks.flatMap(({ script }) => script ?? []))
    .map(({ node, text }) => ({ node, command: scriptCommand(text) }));

/** The key under which a script's result is stored in the `LabView`. */
export const scriptKey = ({ node, text }: LabScript): string => `${node}\n${text}`;

/** `statement` is set for a sentence that runs as a script, such as "volume data is gone from node1". */
export function commandCheck(script: LabScript, sentence: string, statement?: Statement): Check {
  const evaluate = ({ scripts }: LabView): CheckResult => {
    const result = scripts?.[scriptKey(script)];
    if (typeof result !== 'object') return { done: result === 0, begun: result === 0 };
    const isThere = result.kind === 'script-failed' && statement?.values[1] === 'is gone';
    return { done: false, begun: false, reason: isThere ? { kind: 'still-there' } : result };
  };
  return { sentence, script, evaluate };
}
