/**
 * An oracle for the outcomes of stories. It reads the model's nodes and task records, and the story's English
 * sentences, and shares no code with the story.
 */
import type { ClusterModel, ServiceFacts, TaskFacts } from '../../cluster/facts.ts';

export interface Sentence {
  readonly text: string;
  readonly tone: string;
  readonly names: readonly string[];
}

/** The objects that a command acted on, according to the test that chose the command. */
export interface Involved {
  readonly services: readonly string[];
  readonly nodes: readonly string[];
}

type Check = (service: ServiceFacts, model: ClusterModel) => boolean;

const powerOf = ({ node }: TaskFacts, { nodes }: ClusterModel) =>
  nodes.find(({ name }) => name === node)?.power;
const status =
  (state: string): Check =>
  ({ record }) =>
    record.UpdateStatus?.State === state;
const anyTask =
  (test: (task: TaskFacts, power: string | undefined) => boolean): Check =>
  ({ history }, model) =>
    history.some((task) => test(task, powerOf(task, model)));
const endedAs = (...states: string[]) => anyTask(({ believed }) => states.includes(believed));
const either =
  (...checks: Check[]): Check =>
  (service, model) =>
    checks.some((check) => check(service, model));

const hasOldImage: Check = ({ history, image }) =>
  history.some((task) => task.isWanted && task.image !== image);
const hasFrozen = anyTask(
  ({ actual, believed }, power) =>
    power === 'frozen' && actual === 'running' && believed === 'running',
);
const hasSurplus = anyTask(
  ({ actual, isWanted }, power) => power === 'on' && actual === 'running' && !isWanted,
);
const isStuck = anyTask(
  ({ isWanted, record }) => isWanted && !record.NodeID && Boolean(record.Status.Err),
);
const listed = ({ history }: ServiceFacts) =>
  history.filter(({ record }) => record.Status.State === 'running').length;
const isShort: Check = ({ running, desired }) => running !== desired;

/** Each problem of a service, and the sentences that tell it. */
const PROBLEMS: Readonly<Record<string, readonly [Check, RegExp]>> = {
  'paused update': [status('paused'), /paused the update/],
  'paused rollback': [status('rollback_paused'), /paused the rollback/],
  update: [status('updating'), /still updating|has updated .* monitoring/],
  rollback: [status('rollback_started'), /still rolling back|has rolled back .* monitoring/],
  'frozen task': [hasFrozen, /frozen on/],
  'stuck task': [isStuck, /no suitable node/],
  'missing replica': [isShort, /\d+\/\d+|finished tasks/],
  'surplus task': [hasSurplus, /./],
};

/** Each sentence about a service, and the facts that make it true. */
const CLAIMS: readonly (readonly [RegExp, Check])[] = [
  [/paused the update/, status('paused')],
  [/paused the rollback/, status('rollback_paused')],
  [/still updating|has updated/, either(status('updating'), hasOldImage)],
  [/still rolling back|has rolled back/, status('rollback_started')],
  [/Swarm rolled back/, status('rollback_completed')],
  [/is complete/, status('completed')],
  [/frozen on/, hasFrozen],
  [/still runs?$/, hasSurplus],
  [/no suitable node/, isStuck],
  [/ (is|are) at \d/, isShort],
  [/Tasks of .* fail|repeated failures/, endedAs('failed', 'rejected')],
  [/finished tasks/, endedAs('complete')],
  [/ha(s|ve) \d+\/\d+ replicas running/, (one, model) => !either(isShort, hasOldImage)(one, model)],
];

interface Problem {
  readonly name: string;
  readonly object: string | undefined;
  readonly pattern: RegExp;
}

export function* problemsOf(model: ClusterModel, involved: Involved): Generator<Problem> {
  for (const service of model.services.filter(({ name }) => involved.services.includes(name)))
    for (const [name, [check, pattern]] of Object.entries(PROBLEMS))
      if (check(service, model)) yield { name, object: service.name, pattern };
  if (involved.nodes.length === 0) return;
  if (!model.swarms[0]!.hasQuorum)
    yield { name: 'no quorum', object: undefined, pattern: /no quorum/ };
  if (!model.managers.some(({ standing }) => standing === 'commits')) return;
  for (const { name, power, isCutOff, isDown } of model.nodes)
    if (involved.nodes.includes(name) && (power !== 'on' || isCutOff) && !isDown)
      yield { name: 'silent node', object: name, pattern: /no heartbeats/ };
}

/** The omissions and false statements of an outcome. */
export function* faultsOf(
  outcome: readonly Sentence[],
  model: ClusterModel,
  involved: Involved,
): Generator<string> {
  for (const { name, object, pattern } of problemsOf(model, involved)) {
    const isTold = outcome.some(
      ({ text, names }) =>
        (object === undefined || names.includes(object)) &&
        (pattern.test(text) || (object !== undefined && text.includes('more problem'))),
    );
    if (!isTold) yield `omits: ${name} of ${object ?? 'the swarm'}`;
    if (outcome.some(({ tone }) => tone === 'good')) yield `is green despite: ${name}`;
  }
  for (const { text, names } of outcome) {
    const services = model.services.filter(({ name }) => names.includes(name));
    for (const [pattern, check] of CLAIMS)
      if (pattern.test(text) && !services.every((one) => check(one, model))) yield `false: ${text}`;
    const [, count, total] = /(\d+)\/(\d+)/.exec(text) ?? [];
    const sum = (of: (one: ServiceFacts) => number) => services.reduce((n, one) => n + of(one), 0);
    const counted = (one: ServiceFacts) => {
      if (text.includes('leader counts')) return listed(one);
      return /done$|monitoring/.test(text) ? Math.min(one.current, one.desired) : one.running;
    };
    if (count && `${count}/${total}` !== `${sum(counted)}/${sum(({ desired }) => desired)}`)
      yield `miscounts: ${text}`;
    const nodes = model.nodes.filter(({ name }) => names.includes(name));
    if (text.includes('still Down') && !nodes.every(({ isDown }) => isDown)) yield `false: ${text}`;
    // An involved service shows that the command's write succeeded.
    if (text.includes('too few to commit') && involved.services.length > 0) yield `false: ${text}`;
    if (text.includes('has no quorum') && model.swarms[0]!.hasQuorum) yield `false: ${text}`;
  }
}
