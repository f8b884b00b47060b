/** Hidden shells on real nodes, for the commands that the page runs itself. */
import type { HostTerminal, TerminalPurpose } from '../../host/index.ts';
import { scriptCommand, type ScriptAnswer } from '../../labs/index.ts';
import { host } from '../state/cluster.ts';

interface Shell {
  readonly line: HostTerminal;
  printed: string;
  /** Serializes the commands. */
  busy: Promise<unknown>;
}
const shells = new Map<string, Shell>();
let asked = 0;

export function askRealShell(
  node: string,
  purpose: TerminalPurpose,
  text: string,
  patienceMs: number,
): Promise<ScriptAnswer> {
  const shell = shells.get(`${node} ${purpose}`) ?? openShell(node, purpose);
  const answer = shell.busy.then(() => ask(shell, text, patienceMs));
  shell.busy = answer;
  return answer;
}

function openShell(node: string, purpose: TerminalPurpose): Shell {
  const key = `${node} ${purpose}`;
  const line = host().openTerminal(node, 200, 50, {
    purpose,
    data: (text) => void (shell.printed += text),
    closed: () => void shells.delete(key),
  });
  const shell: Shell = { line, printed: '', busy: Promise.resolve() };
  shells.set(key, shell);
  // These commands must not show up in the learner's shell history.
  // untranslated: a command
  line.write('unset HISTFILE; stty -echo\r');
  return shell;
}

async function ask(shell: Shell, text: string, patienceMs: number): Promise<ScriptAnswer> {
  const mark = `drydock-${++asked}`;
  shell.printed = '';
  // The markers are split by quotes, so that an echo of the command itself doesn't match.
  shell.line.write(`echo ${mark}'-begins'; (${scriptCommand(text)}); echo ${mark}'-ended' $?\r`);
  const end = performance.now() + patienceMs;
  while (performance.now() < end) {
    const [, stdout = '', code] =
      new RegExp(`${mark}-begins\\s*([^]*)${mark}-ended (\\d+)`).exec(shell.printed) ?? [];
    if (code !== undefined) return { exitCode: Number(code), stdout };
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  shell.line.write('\x03');
  return { exitCode: undefined, stdout: '', isCutShort: true };
}
