/** Conversion of a finding to a transcript test whose expected values come from the real engines. */
import type { Finding } from './compare.ts';
import { ASPECTS, PROBES } from './play.ts';
import { MANAGER, commandsOf, setupOf, type Command } from './scenario.ts';

const actionOf = (command: Command) =>
  'chaos' in command ? `chaos ${command.chaos}` : `${command.node}$ ${command.line} >/dev/null`;

export const indented = (text: string): string[] =>
  text === '' ? [] : text.split('\n').map((line) => `  ${line}`);

export function transcriptOf(finding: Finding, engineVersion: string): string {
  const { scenario, difference, realRuns } = finding;
  const first = realRuns[0]!;
  const lines = [
    '---',
    `nodes: ${scenario.nodes}`,
    `engine-version: ${engineVersion}`,
    '---',
    `# Found by \`node tools/real/fuzz.ts\`. The expected output is from Docker ${engineVersion}.`,
    '',
    ...setupOf(scenario).map(actionOf),
    'wait 5',
  ];
  for (const [step, command] of commandsOf(scenario).entries()) {
    const seconds = Math.max(...realRuns.map((run) => run[step]!.seconds));
    const wait = `wait ${Math.ceil(seconds / 30) * 30}`;
    lines.push(actionOf(command), ...indented(first[step]!.command), wait);
  }
  for (const aspect of ASPECTS.filter((name) => name !== 'command')) {
    const value = first[difference.step]![aspect];
    const stable = realRuns.every((run) => run[difference.step]![aspect] === value);
    if (stable || aspect === difference.aspect)
      lines.push(`${MANAGER}$ ${PROBES[aspect]}`, ...indented(value));
  }
  return `${lines.join('\n')}\n`;
}
