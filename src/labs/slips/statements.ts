/**
 * Everything that the guide has to say at one moment, each sentence with the test of its claim (claims/). The
 * page shows only the most urgent of these at a time. Why?'s findings and a lab's own text have other tests.
 */
import { joinLines, SECOND_US, word, type Message } from '../../lib/base/index.ts';
import { commandFacts } from '../../model/index.ts';
import type { Advice } from '../advice/advise.ts';
import { needsTrial } from '../advice/goal-fix.ts';
import { tipText, trialText } from '../advice/tip-words.ts';
import { objectOf } from '../effects/object-id.ts';
import { playedLines } from '../effects/rehearsal.ts';
import { isBlocking } from '../guide/difference.ts';
import { NOTE_WORDS } from '../guide/note-words.ts';
import * as words from '../guide/words.ts';
import { textOf } from '../lab/lab.ts';
import { cardNote, heldCommand } from '../progress/cards.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import type { CarelessLearner } from './careless-learner.ts';
import * as claims from './claims/step-claims.ts';
import { TIP_CLAIMS } from './claims/tip-claims.ts';
import { Inspector, NO_CLAIM, textOfCommand } from './claims/witness.ts';
import type { Claim, Claims, Witness } from './claims/witness.ts';
import { typed } from './slips.ts';

interface Statement {
  readonly text: string;
  /** A fix is a command, and may bring its own options. */
  readonly isFix?: true;
  readonly holds: (witness: Witness) => boolean | Promise<boolean>;
}

const stating = <M>(text: string, claim: Claim<M> | typeof NO_CLAIM, message: M): Statement => ({
  text,
  holds: (witness) => claim === NO_CLAIM || claim(message, witness),
});

const ofKind = <M extends Message>(text: string, table: Claims<M>, message: NoInfer<M>) =>
  stating(text, table[message.kind as M['kind']] as Claim<M> | typeof NO_CLAIM, message);

function* aboutStep(learner: CarelessLearner, { now, commands }: Witness): Generator<Statement> {
  const { trouble, blame, consequence, progress } = learner;
  if (trouble) yield stating(learner.troubleText!, claims.troubleClaim, trouble);
  if (trouble && blame) {
    const object = 'aspect' in trouble ? objectOf(trouble.id) : undefined;
    const by = commands.find(({ id }) => id === blame.id);
    const deed = { ...words.deedOf(blame, trouble), object, by };
    yield ofKind(words.blameText(blame, trouble, now.view), claims.DEED_CLAIMS, deed);
  }
  if (consequence)
    yield ofKind(words.consequenceText(consequence), claims.CONSEQUENCE_CLAIMS, consequence);
  for (const difference of learner.differences.filter((each) => !isBlocking(each))) {
    const setting = words.settingOf(difference);
    yield stating(words.settingText(difference, 'own'), claims.settingClaim, {
      difference,
      setting,
    });
  }
  for (const id of learner.departure?.gone ?? [])
    yield stating(words.goneText([id]), claims.goneClaim, id);
  const { lab } = learner.situation();
  const kind = learner.hold && cardNote(lab, progress, commands);
  if (kind && kind !== 'unanswered' && kind !== 'running') {
    const note = { kind, held: heldCommand(lab, progress) };
    yield ofKind(word(NOTE_WORDS, note), claims.NOTE_CLAIMS, note);
  }
}

/** The time that a fix gets to reach a goal. */
const FIX_US = 25 * SECOND_US;

/** A fix that was "tried on a copy" works when the learner types it, and reaches a goal if it says so. */
async function aboutFix(learner: CarelessLearner, advice: Advice): Promise<Statement[]> {
  const fix = needsTrial(advice, learner.situation()) ? await learner.fix(advice) : undefined;
  if (!fix || fix.edits.length > 0 || (advice.kind === 'finding' && !fix.isForStep)) return [];
  const lines = fix.commands.map(({ node, command }) => typed(node, command));
  const holds = async ({ step, before, goalsMet }: Witness) => {
    const copy = learner.fork();
    await copy.follow(lines);
    const isOwn = step.solution.some((line) =>
      isSameCommand(joinLines(textOf(line)), textOf(lines.at(-1)!)),
    );
    if (isOwn || !fix.isForStep) return !copy.hasFailed() || (isOwn && !!fix.isRetry);
    await copy.wait(FIX_US);
    await copy.look(true);
    return witnessOf(copy, before).goalsMet > goalsMet;
  };
  return [{ text: `${lines.map(textOf).join(' && ')}: ${trialText(fix)}`, holds, isFix: true }];
}

function witnessOf(learner: CarelessLearner, before: Inspector): Witness {
  const { step, cluster, unmet } = learner;
  const view = learner.view();
  const commands = (view.commands ?? []).map(commandFacts);
  const asked = [...playedLines(step).map(textOf), ...step.checks.map(({ sentence }) => sentence)];
  return {
    now: new Inspector(cluster, view),
    before,
    step,
    asked: joinLines(asked.join('\n')),
    commands,
    latest: commands.at(-1)!,
    goalsMet: step.checks.length - unmet.length,
  };
}

const optionsIn = (text: string) => text.match(/(?<![\w-])--?[a-z][\w-]*/gi) ?? [];

/** Whether the learner or the lab has typed each of a text's options. `-dp` has `-d`, and `-name` has `--name`. */
function hasKnownOptions(text: string, learner: CarelessLearner, { commands }: Witness): boolean {
  const { lab, progress } = learner.situation();
  const written = lab.steps.slice(0, progress.step + 1).flatMap(playedLines);
  const known = optionsIn([...written.map(textOf), ...commands.map(textOfCommand)].join(' '));
  return optionsIn(text).every((option) =>
    known.some((each) =>
      option.length === 2
        ? /^-\w/.test(each) && each.includes(option[1]!)
        : each === option || `-${each}` === option,
    ),
  );
}

/**
 * The guide's present sentences whose claim is false. A fix takes long to try, so `triedFixes` has the kinds of
 * advice whose fix needs no more tests.
 */
export async function falseSentences(
  learner: CarelessLearner,
  before: CarelessLearner,
  triedFixes = new Set<string>(),
): Promise<string[]> {
  const witness = witnessOf(learner, new Inspector(before.cluster, before.view()));
  if (witness.commands.length === 0) return [];
  const statements = [...aboutStep(learner, witness)];
  const advice = await learner.advice();
  if (advice?.kind === 'tip')
    statements.push(ofKind(tipText(advice.remark), TIP_CLAIMS, advice.remark.tip));
  const kind =
    advice?.kind === 'tip' ? advice.remark.tip.kind : advice?.chain.links.at(-1)!.fact.kind;
  if (advice && !learner.trouble && !triedFixes.has(kind!)) {
    triedFixes.add(kind!);
    statements.push(...(await aboutFix(learner, advice)));
  }
  const found: string[] = [];
  for (const { text, holds, isFix } of statements) {
    const isKnown = isFix ?? hasKnownOptions(text, learner, witness);
    if (!isKnown || !(await holds(witness))) found.push(text);
  }
  return found;
}
