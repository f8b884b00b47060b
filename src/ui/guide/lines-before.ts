/** Selects the lines of a lab's solution that bring a new cluster to a given step. */
import type { SolutionLine } from '../../labs';
import { changesSomething } from '../state/telling';

/** The solution lines before `step` that change the cluster or wait for it, plus the headings of steps with a setup. */
export function linesBefore(
  step: number,
  lines: readonly SolutionLine[],
  prepares: (step: number) => boolean = () => false,
): SolutionLine[] {
  const kept: SolutionLine[] = [];
  let at = -1;
  for (const line of lines) {
    if (line.kind === 'step') {
      if (++at < step && prepares(at)) kept.push(line);
    } else if (at >= step) break;
    else if (line.kind !== 'command') kept.push(line);
    else if (/\bdocker\b/.test(line.command.text) && changesSomething(line.command.text)) {
      kept.push(line);
    }
  }
  return kept;
}
