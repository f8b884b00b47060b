/**
 * Tips about a command that worked, but doesn't count for the step. Each needs a trace or an object that proves
 * it, and is gone as soon as that proof is.
 */
import { isDockerQuery, plainImage } from '../../api/index.ts';
import { commandFacts } from '../../model/index.ts';
import { clusterOf } from '../../sim/conditions/index.ts';
import { chaosCallsIn, dockerCallsIn, lessonWords } from '../commands/lesson-words.ts';
import { covers, type Action } from '../effects/actions.ts';
import { pathFrom } from '../effects/files.ts';
import { directoryIn } from '../effects/line-syntax.ts';
import { idOf } from '../effects/object-id.ts';
import { agreesWith } from '../effects/state.ts';
import { changedBy, expectedOf, wordsIn, type Line as LabLine } from '../guide/expected.ts';
import { mixUpIn } from '../guide/mix-up.ts';
import { textOf } from '../lab/lab.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { allows } from '../progress/help.ts';
import { actionsIn, askedWords, awaitedIn, unmetEffect } from './lesson.ts';
import { hasFlag, type Lesson, type Line, type Rule } from './rule.ts';
import type { Tip } from './tips.ts';

interface Work extends Line, Lesson {
  readonly given: readonly Action[];
  /** The step's lines, and those from the one that its open card waits for. */
  readonly lines: readonly LabLine[];
  readonly ahead: readonly LabLine[];
}

/** A rule for a command that has ended, in a step that has something left to do. */
const onWork =
  (rule: (work: Work) => Tip | undefined): Rule =>
  (line, { lesson }) => {
    const { facts } = line;
    if (!lesson || !facts || (facts.isTyped && facts.status === undefined)) return undefined;
    const { situation } = lesson;
    const { lab, rehearsal, progress } = situation;
    const awaited = awaitedIn(situation);
    const isOpen = awaited ?? progress.results.some(({ done, hasLapsed }) => !done || hasLapsed);
    if (!isOpen || !allows('diagnosis', situation)) return undefined;
    const { lines } = expectedOf(lab, rehearsal, progress.step);
    const at = awaited ? lines.findIndex(({ part }) => part === progress.cards!.heldAt) : -1;
    const given = actionsIn(line, situation);
    const tip = rule({ ...line, ...lesson, given, lines, ahead: at < 0 ? [] : lines.slice(at) });
    return tip && { tip };
  };

const actionsOfAll = (lines: readonly LabLine[]) =>
  lines.flatMap(({ effect }) => effect.actions ?? []);

const isDoneBy = (given: readonly Action[], { effect: { actions = [] } }: LabLine) =>
  actions.length > 0 && actions.every((wanted) => given.some((each) => covers(each, wanted)));

/** The command belongs to a later line, which works on what the awaited one has yet to change. */
const onTooEarly = onWork(({ given, ahead: [awaited, ...later], lines, situation }) => {
  const line = later.find((each) => each.isShown && isDoneBy(given, each));
  if (!line || lines.some((each) => each !== line && isDoneBy(given, each))) return undefined;
  const isDependent = changedBy(line).some((id) => changedBy(awaited!).includes(id));
  return isDependent && !agreesWith(line.effect.changes!, situation.view)
    ? { kind: 'too-early' }
    : undefined;
});

const onOtherToken = onWork(({ node, call, lines, situation: { view } }) => {
  if (call?.command !== 'swarm join' || call.status !== 0) return undefined;
  const id = idOf('node', '', node);
  const role = lines.map(({ effect }) => effect.changes?.[id]?.['--role']).find(Boolean);
  const isManager = view.screens[node]?.info?.Swarm?.ControlAvailable;
  if (role === 'worker' && isManager) return { kind: 'manager-token', node };
  const { nodes = [] } = clusterOf(view) ?? {};
  const own = nodes.findLast(({ Description }) => Description.Hostname === node);
  return role === 'manager' && own?.Spec.Role === 'worker'
    ? { kind: 'worker-token', node }
    : undefined;
});

/** The step's container was started in the foreground, and then interrupted. */
const onInterrupted = onWork(({ node, text, facts, call, lines, situation: { view } }) => {
  if (call?.command !== 'container run' || hasFlag(call, 'detach')) return undefined;
  const detaches = actionsOfAll(lines).some(({ terms }) => terms.includes('--detach=true'));
  if (!detaches || lines.some(({ line }) => isSameCommand(textOf(line), text))) return undefined;
  const stopped = view.screens[node]?.containers.find(
    ({ Id, State }) =>
      State === 'exited' &&
      facts!.writes.some(({ action, name }) => action === 'kill' && name === Id),
  );
  return stopped && { kind: 'interrupted', name: stopped.Names[0]!.slice(1) };
});

/** The step's image was built from another directory. */
const onOtherContext = onWork(({ text, facts, call, given, lines, directory: base }) => {
  const [word] = call?.args ?? [];
  const start = facts!.lines.at(-1)?.directory;
  if (!call?.command.endsWith(' build') || call.status !== 0 || !word || !start) return undefined;
  const [line, ...others] = lines.filter((each) => isDoneBy(given, each));
  if (!line || others.length > 0 || !base || /^-$|:/.test(word)) return undefined;
  const written = textOf(line.line);
  const build = dockerCallsIn(written).find(({ verb }) => verb === 'build');
  const [flag = '', context = '-'] = ['', ...(build?.args ?? [])].slice(-2);
  const moves = lines.slice(lines.indexOf(line)).some(({ effect }) => effect.directory);
  if (moves || /^(-t|-f|--\w[\w-]*)$/.test(flag) || /^-|[:$]/.test(context)) return undefined;
  const directory = pathFrom(directoryIn(text, start, 'docker'), word);
  const meant = pathFrom(directoryIn(written, base, 'docker'), context);
  return directory === meant ? undefined : { kind: 'other-context', word, directory, meant };
});

/** An image that the step builds is only another name for an older one. */
const onTagForBuild = onWork(({ node, lines, situation: { view } }) => {
  const wanted = actionsOfAll(lines);
  const idOfImage = (name: string) =>
    view.screens[node]?.images.find(({ RepoTags }) => RepoTags?.map(plainImage).includes(name))?.Id;
  if (wanted.some(({ verb }) => verb === 'image tag')) return undefined;
  const calls = (view.commands ?? []).flatMap((trace) => commandFacts(trace).docker);
  // A tag is a fair way to name a new build.
  if (calls.some(({ command, status }) => / (build|commit)$/.test(command) && status === 0))
    return undefined;
  for (const { command, args } of calls) {
    const [word = '', name = ''] = args.map(plainImage);
    const isBuilt = wanted.some(({ terms }) => terms.includes(`--tag=${name}`));
    if (
      command === 'image tag' &&
      isBuilt &&
      idOfImage(name) &&
      idOfImage(name) === idOfImage(word)
    )
      return { kind: 'tag-for-build', name, word };
  }
  return undefined;
});

/** In an exercise, a service was scaled to another number than the one that a goal counts. */
const onOtherCount = onWork(({ given, lines, ahead, situation }) => {
  const { lab, progress, view } = situation;
  const scale = given.find(({ verb, failure }) => verb === 'service scale' && !failure);
  const [name = '', own = ''] = scale?.terms[0]?.split('=') ?? [];
  const id = idOf('service', '', name);
  const wanted = unmetEffect(situation)?.changes?.[id]?.['--replicas'];
  if (ahead.length > 0 || wanted === undefined) return undefined;
  const service = clusterOf(view)?.services.find(({ Spec }) => Spec.Name === name);
  const count = service?.Spec.Mode.Replicated?.Replicas;
  const isOnTheWay = lines.some(({ effect }) => effect.changes?.[id]?.['--replicas'] === own);
  const isCounted = lab.steps[progress.step]!.checks.some(
    ({ sentence }, i) =>
      !progress.results[i]?.done && [name, wanted].every((word) => wordsIn(sentence).has(word)),
  );
  if (count !== Number(own) || isOnTheWay || !isCounted) return undefined;
  return { kind: count > Number(wanted) ? 'too-many-replicas' : 'too-few-replicas', name, count };
});

/** The step crashes the node of a service's task, but the learner's node has none. */
const onIdleNode = onWork(({ facts, lines, situation: { view } }) => {
  const [word, ...others] = facts!.faults.flatMap(({ verb, nodes }) =>
    verb === 'crash' ? nodes : [],
  );
  const words = lines
    .map(({ line }) => textOf(line))
    .filter((text) => chaosCallsIn(text).some(([verb]) => verb === 'crash'))
    .flatMap(lessonWords);
  const { nodes = [], services = [], tasks = [] } = clusterOf(view) ?? {};
  const service = services.find(({ Spec }) => wordsIn(words.join(' ')).has(Spec.Name!));
  if (!word || others.length > 0 || !service) return undefined;
  const hostOf = (id = '') => nodes.find(({ ID }) => ID === id)?.Description.Hostname;
  const running = tasks.filter(
    ({ ServiceID, Status }) => ServiceID === service.ID && Status.State === 'running',
  );
  if (running.some(({ NodeID }) => hostOf(NodeID) === word)) return undefined;
  const [task] = running
    .filter(({ NodeID, Slot }) => Slot && view.screens[hostOf(NodeID) ?? '']?.power === 'on')
    .toSorted((a, b) => a.Slot! - b.Slot!);
  const name = service.Spec.Name!;
  return (
    task && {
      kind: 'idle-node',
      word,
      name,
      task: `${name}.${task.Slot}`,
      node: hostOf(task.NodeID)!,
    }
  );
});

/** These hold even if the command looks like the step's own. */
export const UNCOUNTED = [
  onTooEarly,
  onOtherToken,
  onInterrupted,
  onOtherContext,
  onTagForBuild,
  onOtherCount,
  onIdleNode,
];

/** This holds even once the goals are met, because another object can meet them too. */
export const onMixUp: Rule = (typed, { lesson }) => {
  if (!lesson || !allows('diagnosis', lesson.situation)) return undefined;
  const { lab, rehearsal, progress, view } = lesson.situation;
  const step = lab.steps[progress.step];
  if (!step) return undefined;
  const seen = { ...expectedOf(lab, rehearsal, progress.step), step, view };
  const given = actionsIn(typed, lesson.situation);
  const [mixUp] = seen.lines
    .filter(({ part }) => !progress.runs?.[part])
    .flatMap((line) => mixUpIn(given, line, seen) ?? []);
  return mixUp && { tip: { kind: 'mix-up', ...mixUp } };
};

/** One of the step's commands was run with another name or value in one place. */
export const onOtherValue = onWork(({ call, given, lines, ahead, situation }) => {
  const own = given.at(-1);
  if (!call || !own || own.failure || / (run|create|build)$/.test(own.verb)) return undefined;
  const isLike = ({ verb }: Action) => verb === own.verb;
  const changes = ahead.length > 0 ? ahead.filter(({ isShown }) => isShown) : lines;
  const due = isDockerQuery(own.verb) ? ahead.slice(0, 1) : changes;
  // A line that looks up its objects, or that changes one, has other ways to count.
  const plain = due.filter(({ effect }) => !effect.isComposite && (effect.made ?? !effect.changes));
  const wanted = actionsOfAll(plain).find(isLike);
  if (!wanted || wanted.failure || actionsOfAll(lines).filter(isLike).length > 1) return undefined;
  const [extra, ...more] = own.terms.filter((term) => !wanted.terms.includes(term));
  const [missing, ...rest] = wanted.terms.filter((term) => !own.terms.includes(term));
  if (!extra || !missing || more.length + rest.length > 0) return undefined;
  const [, flag, word] = splitTerm(extra);
  const [, other, meant] = splitTerm(missing);
  const isTyped = word && meant && call.words.some((each) => each.includes(word));
  const isAsked = ahead.length > 0 || askedWords(situation).has(meant ?? '');
  return flag === other && isTyped && isAsked ? { kind: 'other-value', word, meant } : undefined;
});

/** A flag and its value, or an argument. */
const splitTerm = (term: string) => /^(--[\w-]+=)?(.*)$/s.exec(term)!;
