/**
 * The check that a stack or service survives failures. Like a script, it's run by the caller (survival-runs.ts).
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import type { Survival } from '../../model/try/survival.ts';
import { NOT_YET, type Reason, type SENTENCES } from '../../sim/conditions/index.ts';
import { leaderOf, type CheckResult, type LabView } from '../../sim/conditions/view.ts';

const FAILURES: Readonly<Record<string, Survival['failures']>> = {
  'a killed container': ['killed'],
  'a hung container': ['hung'],
  'a lost node': ['node-lost', 'leader-lost'],
  'a lost leader': ['leader-lost'],
  'a reboot': ['rebooted'],
  'a drain': ['drained'],
  'a partition': ['cut-off'],
  'a registry outage': ['registry-down'],
  'an update': ['update'],
  'a crashing update': ['update-exits'],
  'a broken update': ['update-500'],
};
const TOLERATED: Readonly<Record<string, Survival['tolerated']>> = {
  '': 'some-errors',
  ' without errors': 'unaffected',
  ' without losing data': 'never-comes-back',
};

const FAILURE = `(?:${Object.keys(FAILURES).join('|')})`;
const AND = /,? and |, /;
const LIST = `${FAILURE}(?:(?:${AND.source})${FAILURE})*`;

export const failuresIn = (list: string): string[] => list.split(AND);

/** Format 2 judges only by a sample of requests, and its stored grades rest on that. */
export function survivalCheck([scope, name, list, ending]: readonly string[], format: number) {
  const tolerated = TOLERATED[ending!]!;
  const survival: Survival = {
    scope: scope as Survival['scope'],
    name: name!,
    failures: failuresIn(list!).flatMap((words) => FAILURES[words]!),
    tolerated,
    ...(format > 2 && tolerated === 'unaffected' && { timesStarts: true }),
  };
  const evaluate = ({ screens, scripts }: LabView): CheckResult => {
    const key = survivalKey(survival, screens);
    const result = typeof key === 'string' ? scripts?.[key] : key;
    if (typeof result === 'number') return { done: true, begun: true };
    return { ...NOT_YET, ...(result && { reason: result }) };
  };
  return { survival, evaluate };
}

/**
 * The key of the goal's result in `LabView.scripts`, or the reason that it can't be tested yet. The key changes
 * with the services and nodes, so a result never outlasts the state that it was found for.
 */
export function survivalKey(goal: Survival, screens: LabView['screens']): string | Reason {
  const cluster = leaderOf(screens)?.cluster;
  if (!cluster) return { kind: 'no-leader' };
  const { scope, name } = goal;
  const own = cluster.services.filter(
    ({ Spec }) =>
      name === (scope === 'stack' ? Spec.Labels?.['com.docker.stack.namespace'] : Spec.Name),
  );
  if (own.length === 0) return { kind: scope === 'stack' ? 'no-stack' : 'no-service', name };
  const tasksOf = (id: string) =>
    cluster.tasks.filter(
      ({ ServiceID, DesiredState, Status }) =>
        ServiceID === id && DesiredState === 'running' && Status.State === 'running',
    );
  const unready = own.find(({ ID, Spec: { Mode }, UpdateStatus }) => {
    if (UpdateStatus?.State === 'updating' || UpdateStatus?.State === 'rollback_started')
      return true;
    const isJob = !Mode.Replicated && !Mode.Global;
    return !isJob && tasksOf(ID).length < (Mode.Replicated?.Replicas || 1);
  });
  if (unready) return { kind: 'not-steady', name: unready.Spec.Name! };
  return JSON.stringify([
    goal,
    cluster.services.map(({ Spec }) => Spec),
    own.map(({ ID }) => tasksOf(ID).map((task) => task.ID)),
    cluster.nodes.map(({ Spec, Status }) => [Spec, Status.State]),
  ]);
}

export const SURVIVAL_SENTENCE: (typeof SENTENCES)[number] = [
  'stack shop survives a lost node and an update',
  new RegExp(`^(stack|service) (\\S+) survives (${LIST})(${Object.keys(TOLERATED).join('|')})$`),
  (values, view) => survivalCheck(values, 2).evaluate(view),
];
