/** The wording of a script's syntax errors and failures. */
import { word, type Wording, english } from '../../lib/base/index.ts';
import { shellName } from './actions.ts';
import { KEY_NAMES } from './keys.ts';
import type { ScriptProblem } from './parse.ts';
import type { Failure } from './player.ts';

const PROBLEMS: Wording<ScriptProblem> = {
  'unknown-line': ({ text }) => `not understood: ${text}`,
  'unknown-key': () => `unknown key: use ${KEY_NAMES.join(', ')}, ^C, x, "text"`,
  'unknown-condition': ({ text }) => `unknown condition: wait ${text}`,
};

const FAILURES: Wording<Failure> = {
  'no-node': ({ node }) => `no such node: ${node}`,
  leader: () => english`this line needs the leader, but the swarm has none`,
  token: () => english`this line needs a join token, but no swarm can issue one`,
  type: ({ shell, text }) =>
    english`timed out waiting for the prompt after ${shellName(shell)}$ ${text}`,
  press: ({ shell }) => `${shellName(shell)} didn't accept a key`,
  exec: ({ isProbe, node, text, answer: { exitCode } }) => {
    if (isProbe) return english`timed out waiting for this to succeed on ${node}: ${text}`;
    return exitCode === undefined
      ? english`the setup on ${node} timed out`
      : english`the setup on ${node} exited with code ${exitCode}`;
  },
  chaos: ({ line, answer }) => `chaos ${line}: ${answer.text?.trim()}`,
  sleep: () => english`the wait was interrupted`,
  until: ({ sentence }) => english`timed out waiting for: ${sentence}`,
};

export const problemText = (problem: ScriptProblem): string => word(PROBLEMS, problem);
export const failureText = (failure: Failure): string => word(FAILURES, failure);
