/**
 * The one piece of advice about the learner's latest command: a typing tip, an effect other than the step's,
 * or the short form of a Why? finding. Correct work gets none.
 */
import {
  commandFacts,
  failureOf,
  type ClusterModel,
  type CommandFacts,
  type DockerCall,
} from '../../model/index.ts';
import {
  explain,
  factText,
  focusOf,
  type Chain,
  type Link,
  type Source,
} from '../../model/why/index.ts';
import { isOwnChange } from '../guide/blame.ts';
import type { Situation } from '../guide/observation.ts';
import { allows } from '../progress/help.ts';
import { isByLearner } from '../progress/progress.ts';
import { onContainerShell, onHeldTerminal, onOpenQuote } from './held.ts';
import { onHostRedirect, onOtherMount, onOtherTarget } from './host-or-container.ts';
import { isIntended, lessonOf, onOtherDirectory, unmetEffect } from './lesson.ts';
import { onEmptyNode, onOtherEffect, onServiceName } from './other-effect.ts';
import { linesOf, type Known, type Remark, type Rule, type Typed } from './rule.ts';
import { tipText } from './tip-words.ts';
import {
  onCapital,
  onDashes,
  onDockerId,
  onMisspelledDocker,
  onPlaceholder,
  onPrompt,
  onScalePair,
  onUnknownWord,
  withoutDocker,
} from './typed.ts';
import { onMixUp, onOtherValue, UNCOUNTED } from './uncounted.ts';

export type Advice = { readonly about: Typed } & (
  | { readonly kind: 'tip'; readonly remark: Remark }
  | { readonly kind: 'finding'; readonly chain: Chain }
);

export interface Occasion extends Pick<Known, 'unread'> {
  readonly source: Source;
  readonly last: Typed;
  /** Undefined in free play. */
  readonly situation?: Situation | undefined;
  /** False in an assignment that turns Why? off. */
  readonly allowsWhy?: boolean;
}

const TRAPS = [onOpenQuote, onContainerShell, onHeldTerminal];
const TYPOS = [
  onPrompt,
  onPlaceholder,
  onCapital,
  onMisspelledDocker,
  withoutDocker,
  onUnknownWord,
  onDashes,
  onScalePair,
  onDockerId,
];

/** Whether the terminal accepts no commands, so that nothing else could help. */
export const isUrgent = (advice: Advice): boolean =>
  advice.kind === 'tip' &&
  (advice.remark.interrupts !== undefined ||
    /^(container-shell|ignores-interrupt)$/.test(advice.remark.tip.kind));

export async function adviceOn(occasion: Occasion): Promise<Advice | undefined> {
  const { source, last, situation, unread, allowsWhy = true } = occasion;
  // The page itself holds an incident's tips back until the first hint.
  if (situation && !allows('tips', { ...situation, isHinted: true })) return undefined;
  const { model, commands = [] } = source;
  const lesson = situation && lessonOf(situation, last.node);
  const inner = commands.findLast(
    ({ within }) => within !== undefined && within === last.facts?.id,
  );
  const tip = (rules: readonly Rule[], about = last): Advice | undefined => {
    const known = { model, inner, unread, lesson };
    const [remark] = linesOf(about).flatMap((line) =>
      rules.flatMap((rule) => rule(line, known) ?? []),
    );
    return remark && { kind: 'tip', about, remark };
  };
  const finding = async (about: Typed): Promise<Advice | undefined> => {
    const chain = about.facts && (await chainOf(about.facts, source));
    if (!about.facts || !chain || isHealthyWait(chain)) return undefined;
    const isTypo = chain.links.at(-1)?.fact.kind === 'name-typo' && failureOf(about.facts);
    // Anywhere else, a diagnosis is a hint that the learner has to ask for.
    const mayDiagnose = allowsWhy && allows('diagnosis', situation);
    if ((chain.verdict !== 'cause' && !chain.isQuote) || !(mayDiagnose || isTypo)) return undefined;
    return { kind: 'finding', about, chain };
  };
  const isOwn = (facts: CommandFacts | undefined) =>
    !situation || !facts || situation.view.commands?.some(({ id }) => id === facts.id);
  const isDue = (about: Typed) =>
    isOwn(about.facts) && !(situation && isIntended(about, situation));
  // What a change has left behind is still there after the learner has looked around.
  const change = commands.findLast(
    (each) => isByLearner(each) && (each.changeCount + each.faults.length > 0 || each.mayWrite),
  );
  const earlier = change && change.id !== last.facts?.id && typedOf(change);
  const onEarlier = async () => {
    if (!earlier || !isDue(earlier) || !startsSomething(change)) return undefined;
    const isRefused = change.changeCount === 0 && failureOf(change);
    return isRefused ? undefined : finding(earlier);
  };
  const start = commands.findLast((each) => each.isTyped && isOwn(each) && startsSomething(each));
  const onSetting = start && tip([onOtherMount, onOtherTarget, onEmptyNode], typedOf(start));
  const uncounted = isOwn(last.facts) ? tip(UNCOUNTED) : undefined;
  const mixUp = isOwn(last.facts) ? tip([onMixUp]) : undefined;
  if (tip(TRAPS) || !isDue(last))
    return tip(TRAPS) ?? uncounted ?? mixUp ?? onSetting ?? onEarlier();
  return (
    tip([...TYPOS, onOtherDirectory, onHostRedirect]) ??
    onSetting ??
    (mixUp ? undefined : await finding(last)) ??
    uncounted ??
    tip([onOtherEffect, onOtherValue, onServiceName]) ??
    mixUp ??
    onEarlier()
  );
}

const HEALTHY_WAITS = /^(waits-for-(health|job|monitor)|update-under-way)$/;

/** The terminal already shows such a wait's progress. */
const isHealthyWait = ({ links }: Chain) => HEALTHY_WAITS.test(links.at(-1)?.fact.kind ?? '');

/** Why a command failed or, after a restart, why an edit of the Compose file had no effect. */
async function chainOf(facts: CommandFacts, source: Source): Promise<Chain | undefined> {
  const own = mayHaveFailed(facts)
    ? await explain(source, { type: 'command', name: String(facts.id) })
    : undefined;
  const isRestart = facts.docker.some(
    ({ command, status }) => / (re)?start$/.test(command) && status === 0,
  );
  if (own?.verdict === 'cause' || own?.isQuote || !isRestart) return own;
  for (const { name, node } of facts.writes.filter(({ action }) => action.endsWith('start'))) {
    const chain = await explain(source, { type: 'container', name, node });
    if (chain.links.at(-1)?.fact.kind === 'settings-changed') return chain;
  }
  return own;
}

const startsSomething = ({ docker }: CommandFacts) =>
  /^swarm |^service (create|update|scale)$| (run|start|up|deploy)$/.test(
    docker.at(-1)?.command ?? '',
  );

/** A container that the learner has stopped or interrupted hasn't failed, though Why? can explain its end. */
const mayHaveFailed = (facts: CommandFacts) =>
  // A silent failure, as of `grep` or `test`, is an answer.
  (failureOf(facts) && (facts.error !== '' || facts.isAction || facts.apiErrors.length > 0)) ||
  facts.requests.some(({ httpError }) => httpError) ||
  (startsSomething(facts) && !facts.writes.some(({ action }) => action === 'kill'));

/** A refused command may still have pulled an image. */
const isIdle = (facts: CommandFacts) =>
  failureOf(facts) !== undefined && facts.writes.every(({ object }) => object === 'image');

/** The words that tell one attempt from an unrelated command. Many containers have the same image. */
const subjectsOf = ({ command, flags, args }: DockerCall) => [
  ...flags.flatMap(([, value]) => (value === 'true' ? [] : value)),
  ...(/^(container (run|create)|service create)$/.test(command) ? [] : args),
];

/** The slip that a failed command was a second try at, if it has left something behind. */
function slipBefore(retry: CommandFacts, changes: readonly CommandFacts[], situation: Situation) {
  const slip = changes.findLast(({ id }) => id < retry.id);
  const first = slip?.docker.at(-1);
  const second = retry.docker.at(-1);
  if (!slip || !first || first.command !== second?.command) return undefined;
  const isRetried = subjectsOf(first).some((word) => subjectsOf(second).includes(word));
  return isRetried && !isIntended(typedOf(slip), situation) ? slip : undefined;
}

/** The ID of the command that advice is about, or of the slip that it retries, if there is anything to undo. */
export function undoneBy({ about: { facts } }: Advice, situation: Situation): number | undefined {
  const { lab, progress, view } = situation;
  const commands = (view.commands ?? []).map(commandFacts);
  const own = commands.find(({ id }) => id === facts?.id);
  if (!own) return undefined;
  const changes = commands.filter(
    (each) => !isIdle(each) && isOwnChange(each, lab.steps[progress.step]!),
  );
  const slip = failureOf(own) && slipBefore(own, changes, situation);
  return (slip ?? changes.find((each) => each === own))?.id;
}

/** Whether a command changed something other than the step asks for, and left a goal unmet. */
export const isAstray = (typed: Typed, situation: Situation): boolean =>
  typed.facts !== undefined &&
  typed.facts.changeCount > 0 &&
  unmetEffect(situation) !== undefined &&
  !isIntended(typed, situation);

export const typedOf = (facts: CommandFacts): Typed => ({
  node: facts.node,
  text: facts.lines.at(-1)?.text ?? '',
  facts,
});

/** The links that state a finding's cause. There are none if its symptom does. */
function causeOf(chain: Chain): Link[] {
  const links = chain.links.filter(({ relation }) => relation !== 'evidence');
  const at = links.findLastIndex(({ relation }) => relation !== 'and');
  // A cause that names nothing refers to the link before it.
  const isNaming = valuesOf(links[at]!).some((value) => typeof value === 'string');
  return links.slice(Math.max(1, isNaming ? at : at - 1), at + 1);
}

const valuesOf = ({ fact: { kind: _, ...values } }: Link): unknown[] =>
  Object.values(values).flat();

/** One sentence for a tip. A finding has its symptom and its cause. */
export function adviceTexts(advice: Advice): string[] {
  if (advice.kind === 'tip') return [tipText(advice.remark)];
  const { chain } = advice;
  return [factText(chain.links[0]!), causeOf(chain).map(factText).join(' ')].filter(Boolean);
}

/** The cause alone, for a learner who has just seen the symptom. */
export function causeText(advice: Advice): string {
  if (advice.kind === 'tip') return tipText({ tip: advice.remark.tip });
  const cause = causeOf(advice.chain);
  return (cause.length > 0 ? cause : advice.chain.links.slice(0, 1)).map(gistOf).join(' ');
}

/** A shorter sentence, such as "node2 is a worker", doesn't say why that matters. */
const SHORTEST_GIST = 24;
/** A sentence's end, outside code. */
const SENTENCE_END = /(?<=\. |。)(?=(?:[^`]*`[^`]*`)*[^`]*$)/;

/** A fact's first sentence. The rest is a general rule or advice, unless it has more of the fact's own values. */
function gistOf(link: Link): string {
  const text = factText(link);
  const first = text.split(SENTENCE_END, 1)[0]!.trim();
  const isLeftOut = (value: string) => text.includes(value) && !first.includes(value);
  return first.length < SHORTEST_GIST || valuesOf(link).map(String).some(isLeftOut) ? text : first;
}

/** The objects that advice is about, as `KIND:NAME`, starting with the one nearest to its cause. */
export function objectsOf(advice: Advice, model: ClusterModel): string[] {
  if (advice.kind === 'finding') {
    const objects = focusOf({ ...advice.chain, links: advice.chain.links.toReversed() }, model);
    // A single host fills the picture, so nothing can stand beside it.
    return objects.filter((object) => model.nodes.length > 1 || !object.startsWith('node:'));
  }
  const { remark, about } = advice;
  if (remark.tip.kind === 'bind-for-volume') return [`bind:${remark.tip.word}`];
  if (remark.tip.kind === 'volume-for-bind') return [`volume:${remark.tip.name}`];
  const writes = remark.needsFix ? (about.facts?.writes ?? []) : [];
  return writes.toReversed().map(({ object, name }) => `${object}:${name}`);
}
