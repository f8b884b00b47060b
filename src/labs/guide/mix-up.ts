/**
 * A mix-up: one of a step's commands, run on another object of the same kind. It can have the same symptom, so
 * neither goals nor claims vouch for the line, and the adviser names both objects.
 */
import { clusterOf, type LabView } from '../../sim/conditions/view.ts';
import type { Action } from '../effects/actions.ts';
import { idsIn, isByPort, objectOf, type ObjectId } from '../effects/object-id.ts';
import { listed } from '../effects/state.ts';
import { textOf, type LabStep } from '../lab/lab.ts';
import { commandsAfter } from '../progress/progress.ts';
import { wordsIn, type Line } from './expected.ts';
import type { Seen } from './observation.ts';

interface Subject {
  readonly kind: string;
  readonly name: string;
}

interface Named extends Subject {
  /** '' if the object belongs to the swarm. */
  readonly node: string;
}

/** What a command can name. `others` are the objects that the nodes don't list, such as volumes. */
export function namedObjects(view: LabView, others: readonly ObjectId[]): Named[] {
  const objects = [...new Set([...idsIn(listed(view)), ...others])]
    .filter((id) => !isByPort(id))
    .map(objectOf)
    .filter(({ kind }) => /^(container|service|node|network|volume|secret|config)$/.test(kind));
  const composed = Object.values(view.screens).flatMap(({ name: node, containers }) =>
    containers.map(({ Labels }) => ({
      kind: 'compose',
      name: Labels['com.docker.compose.service'] ?? '',
      node,
    })),
  );
  const stacks = (clusterOf(view)?.services ?? []).map(({ Spec }) => ({
    kind: 'stack',
    name: Spec.Labels?.['com.docker.stack.namespace'] ?? '',
    node: '',
  }));
  return [...objects, ...composed, ...stacks].filter(({ name }) => name);
}

const predictionsTestedBy = ({ part }: Line, step: LabStep) =>
  step.parts.flatMap((each, at) =>
    each.kind === 'prediction' && commandsAfter(step, at).includes(part) ? each.question : [],
  );

/** A look that no goal or prediction rests on may be at anything. */
export const matters = (line: Line, step: LabStep): boolean =>
  Boolean(line.effect.isChange ?? line.effect.goals) || predictionsTestedBy(line, step).length > 0;

/** Whether a prediction asks about the node that a line runs on, so that no other node's task can stand in. */
export function isAboutItsNode(own: Line, step: LabStep): boolean {
  const node = own.line.kind === 'command' ? own.line.command.node : '';
  return predictionsTestedBy(own, step).some(({ ask }) => wordsIn(ask).has(node));
}

/** The objects that an action works on. `chaos` also takes a task, and a name without its stack. */
function subjectsOf({ verb, terms }: Action, objects: readonly Named[]): Subject[] {
  const named = (word: string) => {
    const exact = objects.filter(({ name }) => name === word);
    if (exact.length > 0 || !verb.startsWith('chaos ')) return exact;
    const short = word.replace(/\.\d+$/, '');
    return objects.filter(
      ({ kind, name }) => kind === 'service' && `_${name}`.endsWith(`_${short}`),
    );
  };
  return terms
    .slice(verb === 'container run' ? 1 : 0)
    .filter((term) => !/^(--|(on|from) )/.test(term))
    .flatMap((term) => {
      // The container that a program runs in isn't the one that its arguments name.
      const [, place, word] = /^(in |)([^=:]*)/.exec(term)!;
      return named(word!).map(({ kind, name }) => ({ kind: place + kind, name }));
    });
}

const has = (subjects: readonly Subject[], { kind, name }: Subject) =>
  subjects.some((each) => each.kind === kind && each.name === name);

/** `off` ends a fault, so it is another command than the one that starts it. */
const isAkin = (a: Action, b: Action) =>
  a.verb === b.verb &&
  !a.failure === !b.failure &&
  a.terms.includes('off') === b.terms.includes('off');

/** An exercise may spell out one of its commands. */
const isPrinted = ({ isShown, line }: Line, { parts }: LabStep) =>
  isShown ||
  parts.some((part) => part.kind === 'task' && part.markdown.includes(`\`${textOf(line)}\``));

const nodeOf = ({ terms }: Action) => terms.find((term) => term.startsWith('on '))?.slice(3);

/** A command can fail on another node too, but a prediction asks how it fails on this one. */
function otherNodeIn(tries: readonly Action[], wanted: Action) {
  const meant = wanted.failure && nodeOf(wanted);
  const nodes = tries.map(nodeOf);
  const word = nodes.at(-1);
  return meant && word && !nodes.includes(meant) ? { word, meant } : undefined;
}

/** The object that `given` took for the line's, unless one of these actions has the right one. */
export function mixUpIn(
  given: readonly Action[],
  line: Line,
  { step, lines, view, existing }: Pick<Seen, 'step' | 'lines' | 'view' | 'existing'>,
): { readonly word: string; readonly meant: string } | undefined {
  if (!isPrinted(line, step) || !matters(line, step)) return undefined;
  const all = lines.flatMap(({ effect }) => effect.actions ?? []);
  for (const wanted of line.effect.actions ?? []) {
    const tries = given.filter((each) => isAkin(each, wanted));
    if (tries.length === 0) continue;
    const elsewhere = isAboutItsNode(line, step) && otherNodeIn(tries, wanted);
    if (elsewhere) return elsewhere;
    // A line that looks up its objects may find others for the learner.
    if (line.effect.isComposite) continue;
    const objects = namedObjects(view, existing);
    const subjectsIn = (actions: readonly Action[]) =>
      actions.flatMap((each) => subjectsOf(each, objects));
    const own = subjectsIn(tries);
    const asked = subjectsIn(all.filter((each) => isAkin(each, wanted)));
    const meant = subjectsIn([wanted]).filter((each) => !has(own, each));
    const taken = own.find(
      (each) => !has(asked, each) && meant.some(({ kind }) => kind === each.kind),
    );
    if (taken)
      return { word: taken.name, meant: meant.find(({ kind }) => kind === taken.kind)!.name };
  }
  return undefined;
}
