/**
 * Tips from comparing what a command did with what the step's next line does: where it ran, which object it
 * changed, and what it made. Each names a difference that a goal depends on. Any other difference gets no tip.
 */
import { nearest } from '../../lib/base/index.ts';
import { flagValues } from '../../model/index.ts';
import { clusterOf } from '../../sim/conditions/index.ts';
import { nameOf, type Action } from '../effects/actions.ts';
import { idsIn, objectOf, ownerOf } from '../effects/object-id.ts';
import type { Effect } from '../effects/rehearsal.ts';
import { portsOf } from '../effects/state.ts';
import { isLook } from '../guide/deeds.ts';
import { expectedOf } from '../guide/expected.ts';
import type { Situation } from '../guide/observation.ts';
import { spelledFlag } from '../guide/spelling.ts';
import type { LabCommand } from '../lab/lab.ts';
import { allows } from '../progress/help.ts';
import { areMet } from '../progress/progress.ts';
import { actionsIn, askedWords, awaitedIn, unmetEffect } from './lesson.ts';
import { onDocker, type Line, type Remark, type Rule } from './rule.ts';
import type { Tip } from './tips.ts';

interface Attempt {
  readonly line: Line;
  readonly situation: Situation;
  readonly given: readonly Action[];
  /** The effect of the step's next line. */
  readonly effect: Effect;
  /** Undefined in an exercise, whose solution stays hidden. */
  readonly command: LabCommand | undefined;
  /** Whether the step asks for this name or port. An exercise's solution may have chosen it freely. */
  readonly isAsked: (word: string) => boolean;
}

const kindOf = ({ verb }: Action) => verb.split(' ')[0]!;
const creates = ({ verb, failure }: Action) => !failure && / (run|create|build)$/.test(verb);
const imageOf = ({ terms }: Action) => terms[0]?.replace(/:[^/]*$/, '');
const isNaming = (term: string) => /^--(name|tag)=/.test(term);
const hasSameTerms = (a: readonly string[], b: readonly string[]) =>
  a.toSorted().join() === b.toSorted().join();

const newNameIn = (action: Action) =>
  /^(container|service|image)$/.test(kindOf(action))
    ? action.terms.find(isNaming)?.replace(/^.*?=/, '')
    : action.terms[0];

function onOtherNode(attempt: Attempt): Remark | undefined {
  const { line, situation, given, effect, command, isAsked } = attempt;
  const { node } = line;
  // An exercise's changes can come in any order.
  const { lines } = situation.rehearsal[situation.progress.step]!;
  const due = command
    ? (effect.actions?.slice(-1) ?? [])
    : lines.flatMap(({ actions = [] }) => actions.filter(({ isChange }) => isChange));
  for (const wanted of due) {
    const meant = command?.node ?? wanted.terms.find((term) => term.startsWith('on '))?.slice(3);
    if (!meant || (wanted.failure && !command) || node === meant || !isAsked(meant)) continue;
    // A swarm's command has a place only where it fails.
    // untranslated: an action's term
    const place = wanted.failure ? [`on ${meant}`] : [];
    const isMoved = ({ verb, failure, terms }: Action) =>
      verb === wanted.verb &&
      !failure &&
      !hasSameTerms(terms, wanted.terms) &&
      [[], place].some((extra) =>
        hasSameTerms([...terms.map((term) => term.replace(node, meant)), ...extra], wanted.terms),
      );
    if (given.some(isMoved)) return { tip: { kind: 'other-node', word: node, meant }, command };
  }
  return undefined;
}

/** The command ran in another container than the step's, or on the host. */
function inOtherContainer({ line, situation, given, effect, isAsked }: Attempt): Tip | undefined {
  const wanted = effect.actions?.at(-1);
  const placeOf = (action?: Action) =>
    action?.terms.find((term) => term.startsWith('in '))?.slice(3);
  const file = idsIn(effect.changes).find((id) => ownerOf(id) !== id);
  const meant = placeOf(wanted) ?? (file && objectOf(ownerOf(file)).name);
  if (!meant || meant === '/' || !isAsked(meant) || line.facts?.status !== 0) return undefined;
  const same = given.find(({ verb }) => verb === wanted?.verb);
  // A look at another container isn't an attempt at a change.
  if (!same && (wanted || (given.length > 0 && given.every(isLook)))) return undefined;
  if (line.call?.command !== 'container exec')
    return placeOf(same) === '/' ? { kind: 'on-host', word: line.node, meant } : undefined;
  const word = nameOf(line.call.args[0] ?? '', line.node, situation.view);
  return word === meant ? undefined : { kind: 'other-container', word, meant };
}

const effectOf = (verb: string) => verb.replace('kill', 'stop').replace('restart', 'start');

/** The command did the step's change to another object. */
function onOtherObject({ line, given, effect, isAsked }: Attempt): Tip | undefined {
  // `docker rm -f` succeeds even if there is no such container.
  if (line.facts?.apiErrors.some(({ status }) => status === 404)) return undefined;
  const wanted = effect.actions?.findLast(({ isChange }) => isChange);
  const targets = (actions: readonly Action[]) =>
    actions
      .filter(({ verb, failure }) => effectOf(verb) === effectOf(wanted!.verb) && !failure)
      .flatMap(({ terms }) => terms.filter((term) => !/^(--|(on|from|in) )/.test(term)))
      .map((term) => term.split('=')[0]!);
  if (!wanted || creates(wanted) || !/^(container|service|node) /.test(wanted.verb))
    return undefined;
  const own = targets(given);
  const all = targets(effect.actions ?? []);
  const [word] = own;
  const [meant] = all;
  return word && meant && isAsked(meant) && !own.some((name) => all.includes(name))
    ? { kind: 'other-object', word, meant }
    : undefined;
}

/** The kinds of object that are mistaken for each other, by the kind that the step needs. */
const MIX_UPS = {
  'service container': 'container-for-service',
  'container service': 'service-for-container',
  'secret config': 'config-for-secret',
  'config secret': 'secret-for-config',
  'network volume': 'volume-for-network',
  'volume network': 'network-for-volume',
} as const;

/** The command made another kind of object, or gave it another name or port. */
function onOtherResult(attempt: Attempt): Tip | undefined {
  const { situation, given, effect, isAsked } = attempt;
  const own = given.findLast(creates);
  const wanted = effect.actions?.findLast(creates);
  // A rebuilt image isn't a new object.
  if (!own || !wanted || !(effect.made ?? wanted.verb === 'image build')) return undefined;
  const name = newNameIn(own);
  const meant = newNameIn(wanted);
  const isSameImage = imageOf(own) === imageOf(wanted);
  if (kindOf(own) !== kindOf(wanted)) {
    const kind = MIX_UPS[`${kindOf(wanted)} ${kindOf(own)}` as keyof typeof MIX_UPS];
    const { lines } = situation.rehearsal[situation.progress.step]!;
    const isOther = lines.some(({ actions }) => actions?.some(({ verb }) => verb === own.verb));
    return kind && ((name && name === meant) || (isSameImage && !isOther)) ? { kind } : undefined;
  }
  if (!meant || name === meant) return meant || isSameImage ? onOtherPort(attempt, own) : undefined;
  const rest = (action: Action) =>
    action.terms.filter((term) => !isNaming(term) && term !== newNameIn(action));
  const isAttempt =
    hasSameTerms(rest(own), rest(wanted)) || (name && nearest(name.toLowerCase(), [meant]));
  if (!isAttempt || !isAsked(meant)) return undefined;
  return name ? { kind: 'other-name', word: name, meant } : { kind: 'no-name', name: meant };
}

/** The ports that a new object publishes. Undefined until it is known. */
function publishedBy(action: Action, { line: { node, facts }, situation: { view } }: Attempt) {
  if (kindOf(action) === 'service') {
    const service = clusterOf(view)?.services.find(({ Spec }) => Spec.Name === newNameIn(action));
    const ports = service?.Endpoint?.Ports ?? service?.Spec.EndpointSpec?.Ports;
    return service && (ports ?? []).map(({ PublishedPort }) => PublishedPort ?? 0);
  }
  const container = view.screens[node]?.containers.find(
    ({ Id, State }) => State === 'running' && facts!.writes.some(({ name }) => name === Id),
  );
  return container?.Ports.flatMap(({ PublicPort }) => PublicPort ?? []);
}

function onOtherPort(attempt: Attempt, own: Action): Tip | undefined {
  const { line, effect, isAsked } = attempt;
  const ports = line.call && publishedBy(own, attempt);
  const meant = effect.made
    ?.flatMap((id) => portsOf(effect.changes![id]))
    .find((port) => isAsked(port) && !ports?.includes(Number(port)));
  if (!ports || !meant || ports.includes(0)) return undefined;
  const [value] = flagValues(line.call, 'publish');
  if (value === undefined) return ports[0] ? undefined : { kind: 'no-port', name: meant };
  const word = `${spelledFlag(line.call, 'publish')} ${value}`;
  const isChosen = !new RegExp(`\\b${ports[0]}\\b`).test(value);
  return { kind: isChosen ? 'chosen-port' : 'other-port', word, meant, port: ports[0]! };
}

export const onOtherEffect: Rule = (line, { lesson }) => {
  const situation = lesson?.situation;
  if (!situation || line.facts?.status === undefined) return undefined;
  const awaited = awaitedIn(situation);
  const effect =
    awaited?.effect ?? (allows('diagnosis', situation) ? unmetEffect(situation) : undefined);
  if (!effect) return undefined;
  const isAsked = (word: string) => awaited !== undefined || askedWords(situation).has(word);
  const given = actionsIn(line, situation);
  const attempt = { line, situation, given, effect, command: awaited?.command, isAsked };
  const tip = inOtherContainer(attempt) ?? onOtherObject(attempt) ?? onOtherResult(attempt);
  return onOtherNode(attempt) ?? (tip && { tip, needsFix: true });
};

/** A command for containers was given the name of a service. */
export const onServiceName = onDocker(/^container /, ({ call, facts }, { model, lesson }) => {
  const service = model.services.find(
    ({ name }) =>
      call.args.includes(name) &&
      facts.apiErrors.some(
        (error) => error.object === 'container' && error.status === 404 && error.name === name,
      ),
  );
  if (!service || !allows('diagnosis', lesson?.situation)) return undefined;
  return { tip: { kind: 'service-name', name: service.name, word: call.command.split(' ')[1]! } };
});

/** The step brings a node back and then adds replicas, but the learner's replicas were placed without it. */
export const onEmptyNode: Rule = ({ call }, { lesson }) => {
  const situation = call?.command.startsWith('service ') ? lesson?.situation : undefined;
  if (!situation || !allows('diagnosis', situation) || areMet(situation.progress)) return undefined;
  const { lab, rehearsal, progress, view } = situation;
  const { lines } = expectedOf(lab, rehearsal, progress.step);
  const { nodes = [], services = [], tasks = [] } = clusterOf(view) ?? {};
  const namesIn = (kind: RegExp, { changes }: Effect) =>
    idsIn(changes).flatMap((id) => (kind.test(objectOf(id).kind) ? objectOf(id).name : []));
  for (const [i, { effect }] of lines.entries()) {
    const node = nodes.find(
      ({ Description, Status, Spec }) =>
        namesIn(/host|node/, effect).includes(Description.Hostname) &&
        Status.State === 'ready' &&
        Spec.Availability === 'active',
    );
    const isBack = effect.actions?.some(
      ({ verb, terms }) =>
        /^(chaos start|swarm join)$/.test(verb) || terms.includes('--availability=active'),
    );
    const later = lines.slice(i + 1).flatMap((each) => namesIn(/service/, each.effect));
    const service = services.find(({ Spec }) => later.includes(Spec.Name!));
    if (!node || !isBack || !service || service.Spec.TaskTemplate.Placement?.Constraints?.length)
      continue;
    const own = tasks.filter(
      ({ ServiceID, DesiredState }) => ServiceID === service.ID && DesiredState === 'running',
    );
    // Just after a detached `scale`, the new tasks don't exist yet.
    const isSettled =
      own.length === service.Spec.Mode?.Replicated?.Replicas &&
      own.every(({ Status }) => Status.State === 'running') &&
      service.UpdateStatus?.State !== 'updating';
    if (isSettled && own.length >= nodes.length && own.every(({ NodeID }) => NodeID !== node.ID))
      return {
        tip: { kind: 'empty-node', node: node.Description.Hostname, name: service.Spec.Name! },
      };
  }
  return undefined;
};
