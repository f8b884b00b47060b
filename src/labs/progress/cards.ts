/**
 * The cards of a lab step, which the guide shows one at a time. A card ends with a question or with consecutive
 * commands. The text after it may describe their result, so the next card opens only once that result is there.
 */
import type { CommandFacts } from '../../model/index.ts';
import { isChaosLine } from '../commands/chaos-line.ts';
import { isEndless } from '../commands/endless.ts';
import { attemptAt, isSameCommand } from './command-attempts.ts';
import type { Lab, LabCommand, LabStep } from '../lab/lab.ts';
import { areMet, commandsAfter, openPredictions, stepDone } from './progress.ts';
import type { CardHold, CardProgress, CommandRun, LabProgress } from './progress.ts';

/** The indexes of a card's parts. */
export type Card = readonly number[];

export function cardsOf({ parts }: LabStep): Card[] {
  // An imported lesson has examples and alternatives among its commands, so they hold no text back.
  const isImported = parts.some((part) => part.kind === 'command' && part.command.source);
  const cards: number[][] = [[]];
  for (const [i, { kind }] of parts.entries()) {
    const before = parts[i - 1]?.kind;
    if (before === 'question' || (before === 'command' && kind !== 'command' && !isImported))
      cards.push([]);
    cards.at(-1)!.push(i);
  }
  return cards;
}

export const openCard = (step: LabStep, { cards }: LabProgress): number =>
  Math.min(cards?.open ?? 0, cardsOf(step).length - 1);

/** The card's first question or prediction that has no answer yet. */
export const unansweredIn = (step: LabStep, card: Card, { answered }: LabProgress) =>
  card.find((i) => 'question' in step.parts[i]! && !answered.includes(i));

/**
 * The last card to show. Once the goals hold, the remaining commands are optional, and only a question
 * or an untested prediction holds text back.
 */
export function lastShownCard(step: LabStep, progress: LabProgress): number {
  const cards = cardsOf(step);
  const open = openCard(step, progress);
  if (step.checks.length === 0 || goalsMet(progress) < step.checks.length) return open;
  const untested = progress.isDifferent ? [] : openPredictions(step, progress);
  const isAsking = (card: Card) =>
    unansweredIn(step, card, progress) !== undefined || card.some((i) => untested.includes(i));
  const asking = cards.findIndex((card, i) => i >= open && isAsking(card));
  return asking < 0 ? cards.length - 1 : asking;
}

/** The number of parts that the learner may see. A prediction shows the commands that it asks about. */
export function revealedParts(step: LabStep, progress: LabProgress): number {
  const card = cardsOf(step)[lastShownCard(step, progress)]!;
  const asked = unansweredIn(step, card, progress);
  const last = asked === undefined ? card.at(-1) : (commandsAfter(step, asked).at(-1) ?? asked);
  return Math.min(last ?? -1, card.at(-1) ?? -1) + 1;
}

/** The command that keeps the open card from ending. */
export function heldCommand({ steps }: Lab, { step, cards }: LabProgress): LabCommand | undefined {
  const part = steps[step]?.parts[cards?.heldAt ?? -1];
  return part?.kind === 'command' ? part.command : undefined;
}

/** What the guide says that the open card waits for. `unjudged` is a prediction's verdict. */
export type CardNote = CardHold | 'unjudged';

/** A command's failure is news only until the next command. */
export function cardNote(
  lab: Lab,
  progress: LabProgress,
  commands: readonly CommandFacts[] | undefined,
): CardNote {
  const { hold = 'untried', heldAt = -1 } = progress.cards ?? {};
  if (hold === 'pending' && areMet(progress)) return 'unjudged';
  const command = heldCommand(lab, progress);
  if (!command || (hold !== 'failed' && hold !== 'succeeded')) return hold;
  const { state } = attemptAt(command, {
    commands: commands?.slice(-1),
    after: -1,
    run: progress.runs?.[heldAt],
    keepsRunning: keepsRunning(lab.steps[progress.step]!, command),
  });
  return state === hold ? hold : 'untried';
}

const goalsMet = ({ results }: LabProgress) => results.filter(({ done }) => done).length;

/** Whether nothing is left to do in a step: no goal, question, verdict or, without goals, command. */
export const isOver = (step: LabStep, progress: LabProgress): boolean =>
  stepDone(step, progress) &&
  openPredictions(step, progress).length === 0 &&
  (step.checks.length > 0 ||
    (openCard(step, progress) === cardsOf(step).length - 1 && !progress.cards?.hold));

/** Opens the next card, whatever holds it back. */
export function nextCard(progress: LabProgress): LabProgress {
  const open = (progress.cards?.open ?? 0) + 1;
  return { ...progress, cards: { open } };
}

/**
 * The cards of work that an earlier release saved: the learner had read as far as their answers and commands go.
 */
export function cardsReached(step: LabStep, progress: LabProgress): CardProgress {
  const cards = cardsOf(step);
  const goals = goalsMet(progress);
  const used = [...progress.answered, ...Object.keys(progress.runs ?? {}).map(Number)];
  const last = goals > 0 && goals === step.checks.length ? Infinity : Math.max(0, ...used);
  const open = cards.findIndex(
    (card) => card.includes(last) || unansweredIn(step, card, progress) !== undefined,
  );
  return { open: open < 0 ? cards.length - 1 : open };
}

/**
 * Opens the cards whose turn has come. `commands` are those of this step, or undefined if the cluster reports
 * none. Returns the same object if nothing changed.
 */
export function followCards(
  lab: Lab,
  progress: LabProgress,
  commands: readonly CommandFacts[] | undefined,
): LabProgress {
  const step = lab.steps[progress.step];
  if (!step) return progress;
  const cards = cardsOf(step);
  const isSolved = step.checks.length > 0 && goalsMet(progress) === step.checks.length;
  let next = progress;
  // A command counts only if it came after those of the earlier cards.
  let after = -1;
  for (const [index, card] of cards.entries()) {
    const { open = 0 } = next.cards ?? {};
    const predictions = card.filter(
      (i) => step.parts[i]!.kind === 'prediction' && commandsAfter(step, i).length > 0,
    );
    const isKnown = predictions.every((i) => next.outcomes?.[i] === 'known' || next.isDifferent);
    const attempts = card.flatMap((i) => {
      const part = step.parts[i]!;
      if (part.kind !== 'command' || part.command.isTemplate) return [];
      const attempt = attemptAt(part.command, {
        commands,
        // A shell's builtin takes no time, so the next line may start at the same instant.
        after: isRepeated(step, i) ? after : after - 1,
        run: next.runs?.[i],
        // Labs of format 1 can't say that a command is meant to fail.
        acceptsFailure: predictions.length > 0 ? isKnown : isSolved && (lab.format ?? 1) < 2,
        keepsRunning: keepsRunning(step, part.command),
      });
      return { ...attempt, part: i };
    });
    after = Math.max(after, ...attempts.map(({ at }) => at));
    if (index < open) continue;
    const following = cards[index + 1];
    const isPending = !isKnown || (!isSolved && following && describesGoals(step, following));
    const stale = staleIn(step, next, attempts, isKnown);
    // The last card holds no text back, so any way to its goals will do.
    const isOver = !following && isSolved && isKnown;
    const { state, part: heldAt } =
      [...attempts, ...stale].find((each) =>
        isOver ? each.state === 'unwritten' : each.state !== 'done',
      ) ?? {};
    const hold =
      unansweredIn(step, card, next) === undefined
        ? (state ?? (isPending ? 'pending' : undefined))
        : 'unanswered';
    const isSame = hold === next.cards?.hold && heldAt === next.cards?.heldAt;
    if (hold !== 'done' && (hold || !following))
      return isSame ? next : { ...next, cards: { open, hold, heldAt } };
    next = nextCard(next);
  }
  return next;
}

/** Whether the step has the same command further up. */
function isRepeated({ parts }: LabStep, at: number): boolean {
  const texts = parts.map((part) => (part.kind === 'command' ? part.command.text : ''));
  return texts.slice(0, at).some((text) => isSameCommand(text, texts[at]!));
}

/** A card's last command must run again if it came before the others, or if a repair has voided its result. */
function staleIn(
  { parts }: LabStep,
  { runs = {} }: LabProgress,
  attempts: readonly { readonly part: number }[],
  isKnown: boolean,
) {
  const part = attempts.at(-1)?.part ?? -1;
  const last = parts[part];
  const run = runs[part];
  if (last?.kind !== 'command' || run?.basis || isChaosLine(last.command.text)) return [];
  const isLater = (other: CommandRun | undefined) =>
    other?.node === run!.node && other.at > run!.at;
  const isStale = run ? attempts.some((each) => isLater(runs[each.part])) : !isKnown;
  return isStale ? [{ state: 'untried', part } as const] : [];
}

/** Whether the step goes on without waiting for this command to end, as it does in a second terminal. */
function keepsRunning({ solution }: LabStep, { text, node, slot }: LabCommand): boolean {
  const lines = solution.filter((line) => line.kind === 'command');
  const at = lines.findIndex(({ command }) => isSameCommand(command.text, text));
  const next = at < 0 ? undefined : lines[at + 1]?.command;
  return (
    isEndless(text) || lines[at]?.typed === 'moment' || (next?.node === node && next.slot !== slot)
  );
}

/** Whether this is the closing text of a step whose commands alone reach its goals. */
function describesGoals({ parts, checks, solution }: LabStep, card: Card): boolean {
  const isShown = (text: string) =>
    parts.some((part) => part.kind === 'command' && isSameCommand(part.command.text, text));
  return (
    checks.length > 0 &&
    card.every((i) => parts[i]!.kind === 'prose') &&
    solution.every((line) => {
      if (line.kind === 'chaos') return isShown(`chaos ${line.line}`);
      return line.kind === 'command' ? isShown(line.command.text) : line.kind !== 'keys';
    })
  );
}
