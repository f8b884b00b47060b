/**
 * The checks that a key-value store keeps a promise, or can break it. The caller plays their trials
 * (survival-runs.ts).
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import {
  NOT_YET,
  type Reason,
  type SENTENCES,
  type Statement,
} from '../../sim/conditions/index.ts';
import type { CheckResult, LabView } from '../../sim/conditions/view.ts';
import type { Trial } from '../../api/index.ts';
import { replicasOf, type StoreGoal, type StorePromise } from '../search/goal.ts';

const STORE = String.raw`the store on port ([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])`;

const FORMS: readonly (readonly [string, string, StorePromise['kind']])[] = [
  [
    'the store on port 8000 never loses an acknowledged write',
    `${STORE} (never loses|can lose) an acknowledged write`,
    'durable',
  ],
  [
    'the replicas of the store on port 8000 agree within 5 seconds after healing',
    String.raw`the replicas of ${STORE} (agree within|can disagree) ([1-9]|[1-5]\d|60) seconds? after healing`,
    'convergent',
  ],
  [
    'the store on port 8000 never returns an outdated value',
    `${STORE} (never returns|can return) an outdated value`,
    'fresh',
  ],
];

/** The limit that a sentence about a store may have broken. */
export const storeRuleFor = (sentence: string): string | undefined =>
  / of the store .* after healing$/.test(sentence)
    ? 'The time is a whole number from 1 to 60 seconds'
    : undefined;

export function storeGoalOf({ kind: example, values }: Statement): StoreGoal | undefined {
  const kind = FORMS.find(([each]) => each === example)?.[2];
  if (!kind) return undefined;
  const [port, verb = '', seconds] = values;
  const promise =
    kind === 'convergent' ? { kind, withinUs: Number(seconds) * SECOND_US } : { kind };
  return { port: Number(port), promise, expectsFailure: verb.startsWith('can '), trials: [] };
}

/**
 * The key of the goal's result in `LabView.scripts`, or the reason that it can't be tested yet. The key changes
 * with the replicas' containers, so a result never outlasts the program that it was found for.
 */
export function storeKey(goal: StoreGoal, screens: LabView['screens']): string | Reason {
  const replicas = replicasOf(screens, goal.port);
  const services = Object.values(screens).flatMap(({ cluster }) => cluster?.services ?? []);
  const updating = services.find(
    ({ Spec, UpdateStatus }) =>
      /^(updating|rollback_started)$/.test(UpdateStatus?.State ?? '') &&
      Spec.EndpointSpec?.Ports?.some(({ PublishedPort }) => PublishedPort === goal.port),
  );
  if (updating) return { kind: 'not-steady', name: updating.Spec.Name ?? '' };
  return JSON.stringify([goal, replicas]);
}

function evaluate(goal: StoreGoal, { screens, scripts }: LabView): CheckResult {
  const key = storeKey(goal, screens);
  const result = typeof key === 'string' ? scripts?.[key] : key;
  if (typeof result === 'number') return { done: true, begun: true };
  return { ...NOT_YET, ...(result && { reason: result }) };
}

/** The fields of a check that plays these trials. */
export function storeCheck(goal: StoreGoal, trials: readonly Trial[] = []) {
  const store = { ...goal, trials, isInLab: true };
  return { store, evaluate: (view: LabView) => evaluate(store, view) };
}

export const STORE_SENTENCES: typeof SENTENCES = FORMS.map(([kind, pattern]) => [
  kind,
  new RegExp(`^${pattern}$`),
  (values, view) => evaluate(storeGoalOf({ kind, values })!, view),
]);
