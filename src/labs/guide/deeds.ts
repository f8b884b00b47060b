/** The learner's actions in a step, each of which matches at most one of the lab's. */
import { isDockerQuery } from '../../api/index.ts';
import type { CommandFacts } from '../../model/commands/facts.ts';
import { clusterOf, type LabView } from '../../sim/conditions/view.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { actionsOf, covers, type Action, type TracedAction } from '../effects/actions.ts';
import { idOf } from '../effects/object-id.ts';
import { onlyLooks } from '../commands/synonyms.ts';
import type { Difference } from './difference.ts';

const namesIn = ({ terms }: Action) => terms.filter((term) => !/^(--|(on|from|in) )/.test(term));
const placesIn = ({ terms }: Action) => terms.filter((term) => /^(on|from|in) /.test(term));
const isDocker = ({ verb }: Action) => verb === 'inspect' || verb.includes(' ');
const subjectOf = ({ verb }: Action) =>
  /^(service|stack) | ps$/.test(verb) && !verb.startsWith('compose')
    ? 'tasks'
    : verb.replace(/^compose /, 'container ').split(' ')[0];

export function isLook(action: Action): boolean {
  const { verb, isChange, failure } = action;
  if (isChange || verb === 'request') return false;
  return isDocker(action) ? isDockerQuery(verb) : !failure || onlyLooks([verb]);
}

/** Any read of the same object counts, also from inside it, and for a list, any list of that kind. */
function readsAlike(given: Action, wanted: Action): boolean {
  if (!isLook(given) || !isLook(wanted) || !given.failure !== !wanted.failure) return false;
  // The engine refused this read, while the lab's gets an answer and fails later.
  if (isDocker(wanted) && wanted.failure === 'failed' && Number(given.failure) > 0) return false;
  const places = placesIn(given);
  if (isDocker(given) !== isDocker(wanted))
    return wanted.verb === 'inspect' && places.includes(`in ${wanted.terms[0]}`);
  if (places.length > 0 && !placesIn(wanted).every((place) => places.includes(place))) return false;
  const isList = ({ verb }: Action) => / (ls|ps|services)$/.test(verb);
  const readsFiles = ({ verb }: Action) => /^(ls|cat)$/.test(verb);
  return (
    namesIn(wanted).some((name) => namesIn(given).includes(name)) ||
    (isList(given) && isList(wanted) && subjectOf(given) === subjectOf(wanted)) ||
    (readsFiles(given) && readsFiles(wanted) && !places.includes('in /'))
  );
}

/**
 * Whether two `docker run` commands start the same program in one image, and on the same thing unless
 * it only reads files.
 */
function runsAlike(given: Action, wanted: Action): boolean {
  const core = (action: Action) => {
    const [image = '', target] = namesIn(action);
    const program = action.terms.find((term) => term.startsWith('--program='));
    const work = /=(ls|cat)$/.test(program ?? '') ? [] : [program, target];
    // The same failure shows the same thing, but other arguments may have another result.
    const rest = action.failure || work.length === 0 ? [] : namesIn(action).slice(2);
    return [action.verb, action.failure, image.split(':')[0], work, rest, placesIn(action)].join();
  };
  return wanted.verb === 'container run' && core(given) === core(wanted);
}

/** The engine has refused both commands with the same status, so a further flag changed nothing. */
const isRefusedAlike = (given: Action, wanted: Action) =>
  Number(wanted.failure) > 0 &&
  covers({ ...given, terms: given.terms.filter((term) => wanted.terms.includes(term)) }, wanted);

/** Whether an action matches one of the lab's, without any difference. */
export const isAlike = (given: Action, wanted: Action): boolean =>
  covers(given, wanted) ||
  readsAlike(given, wanted) ||
  isRefusedAlike(given, wanted) ||
  (runsAlike(given, wanted) && flagDifferences(given, wanted).length === 0);

/** Nothing is left of a container that is removed at once, so its command's flags are compared instead. */
export function flagDifferences(given: Action, wanted: Action): Difference[] {
  const id = idOf('container', '', wanted.terms[0]);
  const values = ({ terms }: Action, flag: string) =>
    flag === 'image'
      ? terms[0]!
      : terms
          .flatMap((term) => (term.startsWith(`${flag}=`) ? term.slice(flag.length + 1) : []))
          .sort()
          .join('\n');
  const flags = [...given.terms, ...wanted.terms].flatMap(
    (term) => /^--(?!program=)[\w-]+/.exec(term) ?? [],
  );
  return [...new Set(['image', ...flags])]
    .map((aspect) => ({ id, aspect, own: values(given, aspect), lab: values(wanted, aspect) }))
    .filter(({ own, lab }) => own !== lab);
}

/** A service's tasks have the same role, on whichever node they run. */
export function onAnyNode(action: Action, services: readonly string[]): Action {
  const { verb, terms } = action;
  const isOnTask = services.some(
    (name) =>
      terms.includes(`in ${name}`) || (/^container (?!run)/.test(verb) && terms.includes(name)),
  );
  return isOnTask ? { ...action, terms: terms.filter((term) => !term.startsWith('on ')) } : action;
}

interface Search {
  /** The earliest time of an action, which may be on the same line as the change before it. */
  readonly since: number;
  /** Its line must start after this time. */
  readonly after: number;
  /** Whether a setting differs, so that a request or a query may end differently too. */
  readonly acceptsFailure: boolean;
  /** Whether a `docker run` with other flags counts, as a different one. */
  readonly acceptsFlags: boolean;
  /** Whether only a task on the lab's own node counts. */
  readonly needsNode?: boolean;
  /** The printed command, if the cards have refused the learner's run of it. */
  readonly refused?: string | undefined;
}

export interface Match {
  readonly at: number;
  readonly differences: readonly Difference[];
  /** How the learner's action ended, if the lab's ends the other way. */
  readonly otherEnding: { readonly kind: 'failed' | 'succeeded'; readonly at: number } | undefined;
}

export class Deeds {
  private readonly unused: Map<TracedAction, CommandFacts>;

  readonly all: readonly Action[];

  private readonly services: readonly string[];

  constructor(commands: readonly CommandFacts[], view: LabView) {
    this.services = clusterOf(view)?.services.map(({ Spec }) => Spec.Name!) ?? [];
    const all = commands.flatMap((facts) =>
      actionsOf(facts, commands, view).map((action) => [action, facts] as const),
    );
    this.unused = new Map(all);
    this.all = [...this.unused.keys()];
  }

  /** The learner's latest command of this kind on an object. */
  attemptAt({ verb }: Action, name: string): Action | undefined {
    return [...this.unused.keys()].findLast(
      (given) => given.verb === verb && given.terms[0]?.split('=')[0] === name,
    );
  }

  /** The learner's latest try at a change that works in the lab's run, if it failed on objects that exist. */
  failureAt(wanted: Action, since: number): TracedAction | undefined {
    return [...this.unused.keys()].findLast(
      (given) =>
        given.failure &&
        Number(given.failure) !== 404 &&
        given.at >= since &&
        covers({ ...given, failure: undefined }, wanted),
    );
  }

  /** Uses up the learner's actions that do what the lab's do. */
  take(wanted: readonly Action[], search: Search): Match | undefined {
    const { since, after, acceptsFailure, acceptsFlags, refused } = search;
    const isRefused = ({ lines }: CommandFacts) =>
      refused !== undefined && isSameCommand(refused, lines.map(({ text }) => text).join('\n'));
    const open = [...this.unused].filter(
      ([given, facts]) => facts.at > after && given.at >= since && !isRefused(facts),
    );
    const found = wanted
      .map((each) => onAnyNode(each, search.needsNode ? [] : this.services))
      .map((action) => {
        const outcomeOf = (given: Action) =>
          acceptsFailure && !action.isChange && !given.isChange
            ? { ...given, failure: action.failure }
            : given;
        const all = (test: typeof covers) =>
          open.filter(([given]) => test(outcomeOf(given), action));
        const alike = [...all(covers), ...all(isAlike)];
        const same = alike.find(([given]) => given.failure === action.failure) ?? alike[0];
        const [given, facts] = same ?? (acceptsFlags ? all(runsAlike).at(-1) : undefined) ?? [];
        return (
          given && { given, at: facts!.at, differences: same ? [] : flagDifferences(given, action) }
        );
      });
    if (found.length === 0 || !found.every((each) => each !== undefined)) return undefined;
    for (const { given } of found) this.unused.delete(given);
    const differences = found.flatMap((each) => each.differences);
    const other = found.find(({ given }, i) => given.failure !== wanted[i]!.failure);
    const otherEnding: Match['otherEnding'] = other && {
      kind: other.given.failure ? 'failed' : 'succeeded',
      at: other.at,
    };
    return { at: Math.max(since, ...found.map(({ at }) => at)), differences, otherEnding };
  }
}
