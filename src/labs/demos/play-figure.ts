/**
 * Plays the scripts of a figure, for the page and for `drydock labs` alike. A figure has no terminal, so each
 * command runs in a shell of its own. Untranslated: the errors of a script are for its author.
 */
import { english } from '../../i18n/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { failureText, playAction, type ScriptDriver } from '../../host/run/play-script.ts';
import { leaderOf, type LabView } from '../../sim/conditions/index.ts';
import { parseScript, problemText, tokenCommand } from '../../sim/script/index.ts';
import { scriptCommand, type ScriptAnswer } from '../checks/script.ts';
import { parseCheck } from '../format/check.ts';

type Soon<T> = T | Promise<T>;

interface ExecAnswer extends ScriptAnswer {
  readonly stderr: string;
  readonly startedAt: number;
  readonly endedAt: number;
}

export interface FigureCluster {
  now(): number;
  nodes(): readonly string[];
  view(): Soon<Omit<LabView, 'printed'>>;
  exec(node: string, command: string, timeoutUs: number): Soon<ExecAnswer>;
  chaos(line: string): Soon<{ readonly exitCode: number; readonly text: string }>;
  pass(us: number): Soon<void>;
}

const POLL_US = SECOND_US / 2;
const PATIENCE_US = 120 * SECOND_US;
/** The virtual time that one command can take. */
const SETUP_SECONDS = 120;
const CONTROL_SECONDS = 60;
/** This is enough for three rounds of voting. */
const ELECTION_US = 60 * SECOND_US;
/** The commands that need a leader. */
const SWARM_COMMAND = /\bdocker (service|node|stack|secret|config) /;
/** The status with which a node that is off refuses a command. */
const NO_CONNECTION = 255;

/** The script's actions, with bare commands on `node`, or why a figure can't play it. */
export function actionsOf(script: string, node = 'node1') {
  const actions = [];
  for (const { value } of parseScript(script.split('\n'), { defaultNode: node })) {
    if (value.kind === 'invalid') return problemText(value.problem);
    if (value.kind === 'keys' || (value.kind === 'command' && value.typed === 'program'))
      return 'a figure has no terminal, so it can’t press keys or type into a program';
    actions.push(value);
  }
  return actions;
}

/** A reader may have powered off any node, so a control's bare commands go to a manager that is running. */
function nodeForCommands({ screens }: Pick<LabView, 'screens'>): string {
  return Object.values(screens).find(({ power, raft }) => power === 'on' && raft)?.name ?? 'node1';
}

/** Like `playControl`, this resolves to the error message of the first line that fails. */
export const playSetup = (script: string, cluster: FigureCluster) =>
  playScript(script, driverOf(cluster, SETUP_SECONDS));

export async function playControl(script: string, cluster: FigureCluster) {
  if (SWARM_COMMAND.test(script)) await awaitElection(cluster);
  const node = nodeForCommands(await cluster.view());
  return playScript(script, driverOf(cluster, CONTROL_SECONDS), node);
}

/** Whether a majority of the managers is running, but none of them leads. */
function isElecting({ screens }: Pick<LabView, 'screens'>): boolean {
  const running = Object.values(screens).flatMap(
    ({ power, raft }) => (power === 'on' && raft) || [],
  );
  return !leaderOf(screens) && running.some(({ members }) => 2 * running.length > members.length);
}

/** An election can outlast Docker's deadline, and a reader would take that error for a lost quorum. */
async function awaitElection(cluster: FigureCluster): Promise<void> {
  for (let waited = 0; waited < ELECTION_US && isElecting(await cluster.view()); waited += POLL_US)
    await cluster.pass(POLL_US);
}

async function playScript(
  script: string,
  driver: ScriptDriver,
  node?: string,
): Promise<string | undefined> {
  const actions = actionsOf(script, node);
  if (typeof actions === 'string') return actions;
  for (const action of actions) {
    const failure = await playAction(action, driver);
    if (failure) return (failure.kind === 'type' && failure.answer.text) || failureText(failure);
  }
  return undefined;
}

function driverOf(cluster: FigureCluster, seconds: number): ScriptDriver {
  const run = async (node: string, text: string) => {
    const timeoutUs = seconds * SECOND_US;
    const answer = await cluster.exec(node, scriptCommand(text), timeoutUs);
    const { exitCode, stdout, stderr, startedAt, endedAt } = answer;
    if (exitCode === 0) return { isOk: true, text: stdout.trim() };
    if (endedAt - startedAt >= timeoutUs)
      return { isOk: false, text: english`“${text}” didn’t finish within ${seconds} seconds.` };
    const error = (stderr.trim() || stdout.trim()).split('\n').at(-1);
    if (error) return { isOk: false, text: error };
    const isOff = exitCode === NO_CONNECTION;
    return {
      isOk: false,
      text: isOff ? english`${node} is powered off.` : english`The command failed.`,
    };
  };
  const leader = async () => leaderOf((await cluster.view()).screens)?.name;
  return {
    now: () => cluster.now(),
    nodes: () => cluster.nodes(),
    leader: async () => {
      const text = await leader();
      return text !== undefined && { isOk: true, text };
    },
    token: async ({ token }) => run((await leader()) ?? 'node1', tokenCommand(token)),
    type: ({ shell, text, typed }) =>
      run(shell.node, typed === 'moment' ? `(${text}) >/dev/null 2>&1 &` : text),
    press: () => false,
    exec: ({ node, text }) => run(node, text),
    chaos: async ({ line }) => {
      const { exitCode, text } = await cluster.chaos(line);
      return { isOk: exitCode === 0, text };
    },
    sleep: ({ us }) => cluster.pass(us),
    until: async ({ sentence }) => {
      const check = parseCheck(sentence);
      for (let waited = 0; check && waited < PATIENCE_US; waited += POLL_US) {
        if (check.evaluate({ ...(await cluster.view()), printed: {} }).done) return true;
        await cluster.pass(POLL_US);
      }
      return false;
    },
  };
}
