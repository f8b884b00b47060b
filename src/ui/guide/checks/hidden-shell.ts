/**
 * Commands that the guide runs itself. The simulator runs them on a throwaway copy of the cluster. Real nodes run
 * them in a hidden shell.
 */
import { t } from '../../../i18n/index.ts';
import { CHECK_LABEL, MAX_COPIED_NODES } from '../../../api/index.ts';
import type { HostTerminal, TerminalPurpose } from '../../../host/index.ts';
import { scriptCommand, type LabScript, type ScriptAnswer } from '../../../labs/index.ts';
import { currentMode, host, simulated } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { showError } from '../../state/page-store.ts';

/** The timeout for a script on a real node. */
const PATIENCE_MS = 20_000;

/** Labels the containers that a check runs, so that the page can leave them out. */
// untranslated: a command
const LABELING = `docker() { [ "$1" = run ] && shift && set -- run -l ${CHECK_LABEL}=1 "$@"; command docker "$@"; }`;
/** Marks a check's requests, which the built-in nginx doesn't log (backend/images). */
// untranslated: a command
const UNLOGGED = 'curl() { command curl -A drydock-check "$@"; }';

export const setUpRealNode = ({ node, text }: LabScript, timeoutUs: number) =>
  askRealShell(node, 'setup', text, timeoutUs / 1000);

/** Runs a check's script. Its changes are discarded, except on real nodes. */
export async function tryScript(
  { node, text }: LabScript,
  timeoutUs?: number,
): Promise<ScriptAnswer> {
  if (currentMode() === 'real') {
    // A check may look for its own request in a log.
    const helpers = /\blogs?\b/.test(text) ? LABELING : `${LABELING}; ${UNLOGGED}`;
    return askRealShell(node, 'check', `${helpers}; ${text}`, PATIENCE_MS);
  }
  if (currentModel().nodes.length > MAX_COPIED_NODES) {
    showError(t`This step can be checked only in a cluster of at most ${MAX_COPIED_NODES} nodes.`);
    return { exitCode: undefined, stdout: '' };
  }
  return simulated().attempt({
    node,
    command: scriptCommand(text),
    ...(timeoutUs && { timeoutUs }),
  });
}

interface Shell {
  readonly line: HostTerminal;
  printed: string;
  /** Serializes the commands. */
  busy: Promise<unknown>;
}
const shells = new Map<string, Shell>();
let asked = 0;

function askRealShell(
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
  // The guide's scripts must not show up in the learner's shell history.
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
