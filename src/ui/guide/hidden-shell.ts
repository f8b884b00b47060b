/**
 * Command lines that the guide runs on its own account. Simulated machines run them in a copy of the
 * cluster, which leaves no trace; real ones in a shell of their own that nobody sees.
 */
import type { HostTerminal } from '../../host';
import { scriptCommand, type LabScript } from '../../labs';
import { currentMode, host, simulated } from '../state/cluster';

export interface ScriptAnswer {
  /** Undefined if it has not ended in time. */
  readonly exitCode: number | undefined;
  readonly stdout: string;
}

/** Longer than a look may take. */
const PATIENCE_MS = 20_000;

/** Runs a check's script; what it changes is gone again, but on real machines. */
export async function tryScript(
  { node, text }: LabScript,
  timeoutUs?: number,
): Promise<ScriptAnswer> {
  if (currentMode() === 'real')
    return askRealShell(node, text, timeoutUs ? timeoutUs / 1000 : PATIENCE_MS);
  return simulated().attempt({
    node,
    command: scriptCommand(text),
    ...(timeoutUs && { timeoutUs }),
  });
}

interface Shell {
  readonly line: HostTerminal;
  printed: string;
  /** One command after the other. */
  busy: Promise<unknown>;
}
const shells = new Map<string, Shell>();
let asked = 0;

function askRealShell(node: string, text: string, patienceMs: number): Promise<ScriptAnswer> {
  const shell = shells.get(node) ?? openShell(node);
  const answer = shell.busy.then(() => ask(shell, text, patienceMs));
  shell.busy = answer;
  return answer;
}

function openShell(node: string): Shell {
  const line = host().openTerminal(node, 200, 50, {
    data: (text) => void (shell.printed += text),
    closed: () => void shells.delete(node),
  });
  const shell: Shell = { line, printed: '', busy: Promise.resolve() };
  shells.set(node, shell);
  line.write('stty -echo\r');
  return shell;
}

async function ask(shell: Shell, text: string, patienceMs: number): Promise<ScriptAnswer> {
  const mark = `drydock-${++asked}`;
  shell.printed = '';
  // In parts, so that a shell that still echoes what is typed does not answer by that.
  shell.line.write(`echo ${mark}'-begins'; (${scriptCommand(text)}); echo ${mark}'-ended' $?\r`);
  const end = performance.now() + patienceMs;
  while (performance.now() < end) {
    const [, stdout = '', code] =
      new RegExp(`${mark}-begins\\s*([^]*)${mark}-ended (\\d+)`).exec(shell.printed) ?? [];
    if (code !== undefined) return { exitCode: Number(code), stdout };
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  shell.line.write('\x03');
  return { exitCode: undefined, stdout: '' };
}
