/** The wording of checks: their goals, and the reasons why they don't pass yet. */
import { form, formatNumber, language, plural, t, translated } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import type { CheckResult, Reason } from '../../sim/conditions/index.ts';
import { commandCondition } from '../../sim/script/index.ts';
import type { DrillVerdict } from '../checks/drills.ts';
import { SENTENCE_GOALS, type Goals } from '../checks/goal-words.ts';
import type { Check } from '../lab/lab.ts';
import { labText } from './shown.ts';
import { noFailureText, problemText, violationText } from '../search/words.ts';

/** Translates a script's `unmet:` line. What follows a colon is a value, and stays as it is. */
export const observationText = (line: string, passage = labText): string =>
  line.replace(/^.+?(?=: |$)/, (text) => passage(text));

const DOUBTS: Wording<(DrillVerdict & { kind: 'unknown' })['doubt']> = {
  limit: () => t`The drill needed more work or time than a drill may take.`,
  endless: ({ command, seconds }) =>
    t`This command was still running after ${seconds} seconds: ${command}`,
  'no-pack': () => t`A package couldn’t be downloaded. Check your connection.`,
  stuck: ({ text }) => t`The drill couldn’t go on: ${translated(text)}`,
  unplayable: () => t`Drills need the simulator, because they run on a copy of the cluster.`,
};

/** What a drill saw, or why it has no verdict. */
export function drillText(verdict: Exclude<DrillVerdict, { kind: 'passed' }>): string {
  if (verdict.kind === 'unknown') return word(DOUBTS, verdict.doubt);
  return observationText(verdict.seen) || t`The drill’s check failed.`;
}

const REASONS: Wording<Reason> = {
  'too-few': ({ have, want }) => t`${have} of ${want} so far`,
  // translators: The current count, which is too high.
  'too-many': ({ have }) =>
    plural(have, form`there is still ${have}`, form`there are still ${have}`),
  // translators: Requests.
  'requests-failed': ({ count }) => plural(count, form`${count} failed`, form`${count} failed`),
  'request-rate': ({ count }) => t`the rate is ${count} per second`,
  'answer-time': ({ count, of, p95Us }) => {
    if (p95Us === undefined) return t`none was answered`;
    const seconds = formatNumber(Math.ceil(p95Us / 10_000) / 100);
    return t`${count} of ${of} answered, 95% of those within ${seconds} s`;
  },
  'update-lost-requests': ({ count, name }) =>
    t`${count} failed; change the settings of ${name}, and update it again with --force`,
  'update-not-measured': ({ name }) =>
    t`the traffic didn't cover the whole update; update ${name} again with --force`,
  'traffic-incomplete': () => t`the traffic didn't cover the whole update`,
  'no-stack': ({ name }) => t`no stack is named ${name}`,
  'not-steady': ({ name }) => t`waiting until ${name} is up to date, with all its replicas running`,
  fatal: ({ failure, cause }) => t`${translated(failure)}. ${translated(cause)}`,
  'store-failed': ({ violation }) => violationText(violation),
  'store-untested': ({ problem }) => problemText(problem),
  'store-held': ({ count }) => noFailureText(count),
  playing: () => t`playing the failures on a copy of your cluster…`,
  unplayable: () => t`these failures can't be played on this cluster`,
  'old-task': ({ name }) => t`a task with the earlier settings of ${name} answered`,
  'change-accepted': ({ name }) => t`the swarm accepted the change to ${name}`,
  'other-sender': ({ name }) => t`the request came from ${name} itself`,
  'other-network': ({ name }) => t`the request didn't use the network ${name}`,
  'service-image': ({ value }) => t`its image is ${value}`,
  'other-port': ({ port }) => t`it's going to port ${port}`,
  ports: ({ ports }) =>
    ports.length > 0 ? t`it publishes ${ports.join(', ')}` : t`it publishes no port`,
  networks: ({ names }) =>
    names.length > 0 ? t`it's in ${names.join(', ')}` : t`it's in no network`,
  // translators: The containers that still exist.
  'containers-left': ({ names }) => t`still ${names.join(', ')}`,
  'no-container': ({ name }) => t`no container is named ${name}`,
  'other-node': ({ name, node }) => t`${name} is on ${node}`,
  'no-node': ({ name }) => t`${name} isn't in the swarm`,
  'no-place': ({ name }) => t`no node is in ${name}`,
  'no-service': ({ name }) => t`no service is named ${name}`,
  'no-network': ({ name }) => t`no network is named ${name}`,
  'no-volume': ({ name }) => t`no volume is named ${name}`,
  'not-running': () => t`the container isn't running`,
  'no-label': ({ name }) => t`it has no label ${name}`,
  'not-mounted': ({ name }) => t`it doesn't mount ${name}`,
  leader: ({ name }) => t`${name} is the leader`,
  role: ({ value }) => (value === 'manager' ? t`it's a manager` : t`it's a worker`),
  state: ({ value }) => {
    if (value === 'exited') return t`it has exited`;
    // translators: value is a state as Docker prints it, such as running or down. Say "its state is".
    return t`it's ${value}`;
  },
  engine: ({ value }) => t`it has Docker ${value}`,
  availability: ({ value }) => t`its availability is ${value}`,
  label: ({ value }) => t`its label is ${value}`,
  'mounted-at': ({ value }) => t`it's mounted at ${value}`,
  'no-swarm': () => t`there is no swarm`,
  'in-swarm': () => t`it's still in a swarm`,
  'no-request': () => t`no such request has been sent yet`,
  'no-command': () => t`no command has done this yet`,
  'no-leader': () => t`no manager is the leader`,
  'not-replicated': () => t`it isn't a replicated service`,
  attached: () => t`it's still attached`,
  detached: () => t`it isn't attached`,
  'not-pushed': () => t`it isn't pushed yet`,
  'no-image': () => t`no image has that name`,
  'still-there': () => t`it's still there`,
  'no-health-check': () => t`it has no health check`,
  'no-traffic': () => t`no traffic is being sent`,
  'no-secret': ({ name }) => t`no secret is named ${name}`,
  'no-config': ({ name }) => t`no config is named ${name}`,
  'no-host': ({ name }) => t`no host is named ${name}`,
  'host-on': ({ name }) => t`${name} is powered on`,
  'host-off': ({ name }) => t`${name} is powered off`,
  'not-manager': ({ name }) => t`${name} isn't a running manager`,
  replicas: ({ count }) => t`it's scaled to ${count}`,
  outage: ({ count }) => t`they failed for ${count} s`,
  'update-settings': ({ count, order }) =>
    t`its parallelism is ${count}, and its order is ${order}`,
  'exit-code': ({ value }) => t`its exit code is ${value}`,
  'no-tasks': () => t`it has no tasks at all`,
  changing: () => t`its tasks are still changing`,
  'no-update': () => t`it hasn't been updated`,
  'update-state': ({ value }) => t`its update has the state ${value}`,
  // translators: A Raft term.
  term: ({ value }) => t`it's in term ${value}`,
  timer: ({ value }) => t`the timer is at ${value}`,
  // translators: A number of Raft log entries.
  behind: ({ value }) => t`it's behind by ${value}`,
  proviso: (proviso) => t`also needed: ${goalOf(proviso)}`,
  'not-printed': ({ name }) => t`the terminal on ${name} hasn't shown it`,
  'not-run': ({ name }) => t`no command on ${name} has done this yet`,
  'not-requested': ({ name }) => t`${name} hasn't sent that request yet`,
  'command-running': () => t`the command is still running`,
  'command-failed': () => t`the command failed`,
  'other-output': () => t`the output didn't show it`,
  refused: ({ port }) => t`the request to port ${port} was refused`,
  reset: ({ port }) => t`the request to port ${port} was reset`,
  unanswered: ({ port }) => t`the request to port ${port} got no answer`,
  'http-error': ({ port, status }) => t`the request to port ${port} got HTTP status ${status}`,
  answered: ({ port }) => t`port ${port} answers, but not as this step needs`,
  'script-said': ({ text }) => observationText(text),
  'docker-error': ({ text }) => text,
  'script-failed': () => t`the check ran and failed`,
  'script-timed-out': () => t`the check didn't finish in time`,
};

export const reasonText = ({ reason }: CheckResult): string =>
  reason ? word(REASONS, reason) : '';

/** The goals of the checks whose syntax isn't a plain sentence, by the kind of their statement. */
const GOALS: Goals = {
  'node1 printed "Welcome to nginx!" or "welcome"': ([node, texts]) =>
    // untranslated: other languages use SENTENCE_GOALS
    `The terminal on ${node} shows "${texts}"`,
  'volume data exists on node1': ([name, how, node]) =>
    how === 'exists' ? t`Volume ${name} exists on ${node}` : t`Volume ${name} is gone from ${node}`,
  'service web 3/3': ([name, running, desired]) => {
    if (desired !== undefined) return t`Service ${name} has ${running}/${desired} replicas running`;
    return plural(
      Number(running),
      form`Service ${name} has ${running} running task`,
      form`Service ${name} has ${running} running tasks`,
    );
  },
  'tasks web Failed 1': ([name, state, least]) =>
    plural(
      Number(least),
      form`A task of ${name} has the state ${state}`,
      form`At least ${least} tasks of ${name} have the state ${state}`,
    ),
  'update web paused': ([name, state]) => t`The update of ${name} has the state ${state}`,
  'node node2 Down': ([name, status]) => t`${name} has the status ${status}`,
  'manager node1 Leader': ([name, status]) => t`${name} has the manager status ${status}`,
  leader: () => t`The swarm has a leader`,
  lost: () => t`The swarm has no leader`,
  'container c1 healthy': ([node = 'node1', name, state]) =>
    // untranslated: other languages use SENTENCE_GOALS
    `Container ${name} on ${node} is ${state}`,
  'containers 2': ([node = 'node1', count]) =>
    plural(
      Number(count),
      form`${node} runs ${count} container`,
      form`${node} runs ${count} containers`,
    ),
};

type Goal = Omit<Check, 'evaluate'>;

function translatedGoal({ sentence, statement, proviso }: Goal, passage: typeof labText): string {
  if (!statement) {
    const { node, text: command } = commandCondition(sentence)?.script ?? {};
    return command ? t`This command succeeds on ${node}: ${command}` : passage(sentence);
  }
  const goal = (SENTENCE_GOALS[statement.kind] ?? GOALS[statement.kind]!)(statement.values);
  const condition = proviso && translatedGoal(proviso, passage);
  return condition ? t`${goal}. At the same time: ${condition}` : goal;
}

/** The text that the guide shows for a check. */
export const goalOf = (check: Goal): string => goalWith(check, labText);

/** The same for a lab that isn't open. `passage` translates what the lab's author wrote. */
export function goalWith(check: Goal, passage: typeof labText): string {
  const { goal, sentence, statement } = check;
  if (goal === undefined && language() !== 'en') return translatedGoal(check, passage);
  if (goal !== undefined || !statement) return passage(goal ?? sentence);
  return (
    GOALS[statement.kind]?.(statement.values) ??
    sentence.replace(/^(?!(node|manager|worker)\d)[a-z]/, (first) => first.toUpperCase())
  );
}

/** The wording of a check inside a sentence, such as "Wait until…". */
export function conditionOf(check: Goal): string {
  if (language() !== 'en') return goalOf(check);
  const { sentence, statement } = check;
  if (statement && !(statement.kind in GOALS)) return sentence;
  return translatedGoal(check, labText).replace(/^[A-Z]/, (first) => first.toLowerCase());
}
