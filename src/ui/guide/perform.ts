/** Performs a line of a lab's solution in the page's terminals, as a user would. */
import { SECOND_US } from '../../lib/base';
import { fileOf, type SolutionLine } from '../../labs';
import { useCluster } from '../state/cluster-store';
import { usePage } from '../state/page-store';
import { chaos, fillTokens, leaderName } from '../state/session';
import { shortLine } from '../state/words';
import { onPrinted, terminalOf } from '../terminal/terminal-session';
import { currentLab, moveStep, useLab } from './lab-store';
import { bringShell, writeLabFile } from './run-command';

/**
 * The speed for fast-forwarding. At full speed, time would jump from event to event: it would stop while nodes are
 * idle, and a container's `sleep 1000` would end before the next line.
 */
export const HURRY = 100;

/** Waits for a condition. The implementation decides the timeout. */
export type Until = (holds: () => boolean, what: string) => Promise<void>;

export function wordsOf(line: SolutionLine): string {
  if (line.kind === 'command') return `${line.command.node}: ${shortLine(line.command.text)}`;
  if (line.kind === 'write') return `write ${line.path}`;
  if (line.kind === 'wait') return `until ${line.check.sentence}`;
  if (line.kind === 'chaos') return `chaos ${line.line}`;
  if (line.kind === 'pause') return `${line.seconds} seconds`;
  return line.kind === 'keys' ? `keys on ${line.node}` : line.title;
}

export async function perform(line: SolutionLine, until: Until): Promise<void> {
  if (line.kind === 'step') {
    moveStep(currentLab().steps.findIndex(({ title }) => title === line.title));
    return until(() => useLab.getState().preparation !== 'runs', wordsOf(line));
  }
  if (line.kind === 'wait') {
    const holds = () => {
      const { printed } = useLab.getState().progress;
      const { screens, requests } = useCluster.getState();
      return line.check.evaluate({ screens, requests, printed }).done;
    };
    return until(holds, wordsOf(line));
  }
  if (line.kind === 'write') {
    const step = currentLab().steps.find(({ title }) => title === line.step);
    const file = fileOf(step, line);
    if (file) await writeLabFile(file);
    return;
  }
  if (line.kind === 'chaos') return chaos(line.line);
  if (line.kind === 'pause') {
    const end = useCluster.getState().clock.now + line.seconds * SECOND_US;
    return until(() => useCluster.getState().clock.now >= end, wordsOf(line));
  }
  if (line.kind === 'keys') {
    for (const key of line.keys)
      terminalOf(line.node, usePage.getState().theme, line.slot).type(key);
    return;
  }
  await typeLine(line, until);
}

async function typeLine(line: SolutionLine & { kind: 'command' }, until: Until): Promise<void> {
  const { node, text } = line.command;
  if (text.includes('{')) await until(() => leaderName() !== undefined, 'until there is a leader');
  const session = bringShell(line.command);
  session.start();
  if (line.typed !== 'program') await until(() => session.atPrompt(), `the prompt of ${node}`);
  let printed = '';
  const forget = onPrinted((from, piece) => {
    if (from === node) printed += piece;
  });
  try {
    session.type(`${(await fillTokens(text)).replaceAll('\n', '\r')}\r`);
    // An interactive program shows its own prompt.
    const isEnough = () =>
      printed.includes('\n') && (session.atPrompt() || line.typed !== undefined);
    await until(isEnough, wordsOf(line));
  } finally {
    forget();
  }
}
