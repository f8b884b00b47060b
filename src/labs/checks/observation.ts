/**
 * Observations: what a failed check script saw. The rest of a script's output is never shown, because it may hold
 * the answer.
 */
import type { CommandTrace } from '../../api/index.ts';
import {
  commandFacts,
  type CommandFacts,
  type CommandRequest,
} from '../../model/commands/facts.ts';
import type { Reason } from '../../sim/conditions/index.ts';
import { stripControls } from '../../sim/script/prompt.ts';

export interface ScriptAnswer {
  /** Undefined on timeout. */
  readonly exitCode: number | undefined;
  readonly stdout: string;
  /** A real node's terminal prints it to `stdout`. */
  readonly stderr?: string;
  /** Real nodes and earlier simulator builds report none. */
  readonly trace?: CommandTrace | undefined;
  /** The wall clock ended the script, so the answer proves nothing. */
  readonly isCutShort?: boolean;
}

const MAX_LENGTH = 120;

/** A script's entry in `LabView.scripts`: 0, or else its own `unmet:` line, or how its last action ended. */
export function scriptResult({ exitCode, stdout, stderr = '', trace }: ScriptAnswer): 0 | Reason {
  if (exitCode === 0) return 0;
  const output = stripControls(`${stdout}\n${stderr}`).trimEnd();
  const said = /^unmet: *(\S.*)/m.exec(output)?.[1];
  if (said) return quoting('script-said', said);
  const printedError = /Error response from daemon: (.+)$/.exec(output.slice(-1000))?.[1];
  const seen = trace ? lastAction(commandFacts(trace)) : dockerError(printedError);
  return seen ?? { kind: exitCode === undefined ? 'script-timed-out' : 'script-failed' };
}

/** An earlier failure proves nothing, because the script went on, and so may have expected it. */
function lastAction({ docker, requests, apiErrors, writes }: CommandFacts): Reason | undefined {
  const call = docker.at(-1);
  const request = requests.at(-1);
  if (request && (!call || request.at >= call.at)) return requestEnd(request);
  const errors = call?.status ? apiErrors.filter(({ at }) => at >= call.at) : [];
  if (!call || errors.length === 0) return undefined;
  // A trace lacks the message that went to /dev/null.
  if (call.error === '' && writes.every(({ at }) => at < call.at))
    return dockerError(errors[0]!.message);
  // The client handles some errors, such as the 404 before a pull, and rewords others.
  const quoted = errors.findLast(({ message }) => call.error.includes(message));
  return dockerError(quoted?.message ?? /no such \w+: \S+/i.exec(call.error)?.[0]);
}

export function requestEnd({
  port,
  outcome,
  isReset,
  isAnswered,
  httpError,
}: CommandRequest): Reason {
  if (httpError) return { kind: 'http-error', port, status: httpError.status };
  if (isAnswered) return { kind: 'answered', port };
  if (isReset) return { kind: 'reset', port };
  return { kind: outcome === 'refused' ? 'refused' : 'unanswered', port };
}

const dockerError = (message: string | undefined) =>
  message
    ? quoting('docker-error', message.replace(/\b([\da-f]{12})[\da-f]{52}\b/g, '$1'))
    : undefined;

function quoting(kind: 'script-said' | 'docker-error', whole: string): Reason {
  const text = whole.trim();
  return { kind, text: text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH - 1)}…` : text };
}

/** The texts that a script has for its `unmet:` lines, up to a colon, after which a value may follow. */
export const observationsIn = (script: string): string[] =>
  [...script.matchAll(/(?:\bunmet (["'])|(["'])unmet: )([^$\n]+?)(?:: |\1\2)/g)].map(
    (match) => match[3]!,
  );
