/** The learner's actions in a step, each of which stands for at most one of the lab's. */
import type { CommandFacts } from '../../model/commands/facts';
import type { LabView } from '../../sim/conditions/view';
import { isSameCommand } from '../command-attempts';
import { actionsOf, covers, type Action, type TracedAction } from '../effects/actions';
import { idOf } from '../effects/state';
import type { Difference } from './compare';

const namesIn = ({ terms }: Action) => terms.filter((term) => !/^(--|(on|from|in) )/.test(term));
const placesIn = ({ terms }: Action) => terms.filter((term) => /^(on|from|in) /.test(term));
const isDockerRead = ({ verb }: Action) => verb === 'inspect' || verb.includes(' ');
const subjectOf = ({ verb }: Action) =>
  /^(service|stack) | ps$/.test(verb) && !verb.startsWith('compose')
    ? 'tasks'
    : verb.replace(/^compose /, 'container ').split(' ')[0];

export const isLook = ({ isChange, failure, verb }: Action): boolean =>
  !isChange && !failure && !/^(request|container run)$/.test(verb);

/** Any read of the same object counts, and for a list, any list of that kind. */
function readsAlike(given: Action, wanted: Action): boolean {
  if (!isLook(given) || !isLook(wanted) || isDockerRead(given) !== isDockerRead(wanted))
    return false;
  const places = placesIn(given);
  if (places.length > 0 && !placesIn(wanted).every((place) => places.includes(place))) return false;
  const isList = (action: Action) => / (ls|ps|services)$/.test(action.verb);
  return (
    namesIn(wanted).some((name) => namesIn(given).includes(name)) ||
    (isList(given) && isList(wanted) && subjectOf(given) === subjectOf(wanted))
  );
}

/** Whether two `docker run` commands start the same program in the same image. Any look at its files will do. */
function runsAlike(given: Action, wanted: Action): boolean {
  const core = ({ verb, terms: [image = '', ...terms], failure }: Action) => {
    const isViewer = terms.some((term) => /^--program=(ls|cat)$/.test(term));
    const operands = terms.filter((term) => (isViewer ? /^on / : /^(--program=|[^-])/).test(term));
    return [verb, failure, image.split(':')[0], isViewer, ...operands].join();
  };
  return wanted.verb === 'container run' && core(given) === core(wanted);
}

/** Nothing is left of a container that is removed at once, so its command's flags are compared instead. */
function flagDifferences(given: Action, wanted: Action): Difference[] {
  const id = idOf({ kind: 'container', node: '', name: wanted.terms[0]! });
  const values = ({ terms }: Action, flag: string) =>
    flag === 'image'
      ? terms[0]!
      : terms
          .flatMap((term) => (term.startsWith(`${flag}=`) ? term.slice(flag.length + 1) : []))
          .sort()
          .join('\n');
  const flags = [...given.terms, ...wanted.terms].flatMap(
    (term) => /^--(?!name=|program=)[\w-]+/.exec(term) ?? [],
  );
  return [...new Set(['image', ...flags])]
    .map((aspect) => ({ id, aspect, own: values(given, aspect), lab: values(wanted, aspect) }))
    .filter(({ own, lab }) => own !== lab);
}

export interface Match {
  readonly at: number;
  readonly differences: readonly Difference[];
}

export interface Search {
  /** The earliest time of an action, which may be on the same line as the change before it. */
  readonly since: number;
  /** Its line must start after this time. */
  readonly after: number;
  /** Whether the run is different, so that a request or a query may end differently too. */
  readonly acceptsFailure: boolean;
  /** Whether a `docker run` with other flags counts, as a different one. */
  readonly acceptsFlags: boolean;
  /** The printed command, if the cards have refused the learner's run of it. */
  readonly refused?: string | undefined;
}

export class Deeds {
  private readonly unused: Map<TracedAction, CommandFacts>;

  constructor(commands: readonly CommandFacts[], view: LabView) {
    const all = commands.flatMap((facts) =>
      actionsOf(facts, commands, view).map((action) => [action, facts] as const),
    );
    this.unused = new Map(all);
  }

  /** Uses up the learner's actions that do what the lab's do. */
  take(wanted: readonly Action[], search: Search): Match | undefined {
    const { since, after, acceptsFailure, acceptsFlags, refused } = search;
    const isRefused = ({ lines }: CommandFacts) =>
      refused !== undefined && isSameCommand(refused, lines.map(({ text }) => text).join('\n'));
    const open = [...this.unused].filter(
      ([given, facts]) => facts.at > after && given.at >= since && !isRefused(facts),
    );
    const found = wanted.map((action) => {
      const outcomeOf = (given: Action) =>
        acceptsFailure && !action.isChange ? { ...given, failure: action.failure } : given;
      const first = (test: typeof covers) => open.find(([given]) => test(outcomeOf(given), action));
      const same = first(covers) ?? first(readsAlike);
      const [given, facts] = same ?? (acceptsFlags ? first(runsAlike) : undefined) ?? [];
      return (
        given && { given, at: facts!.at, differences: same ? [] : flagDifferences(given, action) }
      );
    });
    if (found.length === 0 || !found.every((each) => each !== undefined)) return undefined;
    for (const { given } of found) this.unused.delete(given);
    const differences = found.flatMap((each) => each.differences);
    return { at: Math.max(since, ...found.map(({ at }) => at)), differences };
  }
}
