/** How many commands a challenge has taken. Only those count that change something: looking and asking are free. */
import { solutionOf, type Lab } from '../../labs';
import { changesSomething } from '../state/telling';

const ASKS = /^\s*(curl|wget|ping|nslookup|dig|nc|telnet|ab|watch)\b/;

/** Two on one line are two. The text of a here-document is none. */
export function countCommands(lines: readonly string[]): number {
  return lines
    .flatMap((line) =>
      line
        .replace(/<<[^]*/, '')
        .replace(/'[^']*'|"[^"]*"/g, 'x')
        .split(/&&|\|\||[;|&\n]/),
    )
    .filter((part) => changesSomething(part) && !ASKS.test(part)).length;
}

/** What the lab's own solution takes. */
export function countOfSolution(lab: Lab): number {
  return countCommands(
    solutionOf(lab).flatMap((line) =>
      line.kind === 'command'
        ? line.command.text
        : line.kind === 'chaos'
          ? `chaos ${line.line}`
          : [],
    ),
  );
}
