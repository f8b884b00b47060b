/**
 * Remarks on what is easily got wrong, made when it has just been done and while it is still true: why it does not
 * work, in a sentence, and a line that does.
 */
import type { CommandRecord } from '../state/command-store';
import { onDashes, onFlagBehind, onPortsTurned } from './flags';
import { onContainerShell, onHeldTerminal, onOpenQuote } from './held';
import { onLineLeftOut, onStepLine } from './lesson';
import { GOES_AWAY, readLine, type Rule, type Known, type Remark } from './line';
import { onImage, onMissing, onName } from './names';
import { onNameTaken, onPort } from './ports';
import { onService } from './services';
import {
  onAskingWorker,
  onInit,
  onJoiningTwice,
  onLeaving,
  onManagers,
  onNoMajority,
} from './swarm';
import { onCapital, onPlaceholder, onPrompt, onUnknownWord, withoutDocker } from './typed';

/** Where no line gets through, that comes before all else. */
const TRAPS: readonly Rule[] = [onOpenQuote, onContainerShell];
const WORDS: readonly Rule[] = [
  ...[onPrompt, onPlaceholder, onCapital, withoutDocker, onUnknownWord, onDashes],
];
const SWARM: readonly Rule[] = [
  ...[onInit, onJoiningTwice, onAskingWorker, onNoMajority, onManagers, onLeaving],
];
/** What slipped from the fingers. */
const SLIPS: readonly Rule[] = [...TRAPS, ...WORDS, onName, onHeldTerminal];
/** The first that has something to say is heard. */
const RULES: readonly Rule[] = [
  ...[...TRAPS, ...WORDS, onFlagBehind, ...SWARM, onName, onImage, onNameTaken, onPort],
  ...[onPortsTurned, onService, onHeldTerminal, onLineLeftOut, onMissing, onStepLine],
];
/** Of how things stand. The others are of one line, and would seem to be of the next. */
const LASTING = new Set([...TRAPS, ...SWARM, onPortsTurned, onService, onHeldTerminal]);
/** What is asked of an engine elsewhere, by this line. */
const ELSEWHERE = /\bssh\b|\bdocker +(-H|--host|-c|--context)\b/;

/** Undefined where nothing is to be said. */
export function remarkOn(
  command: Pick<CommandRecord, 'node' | 'text'>,
  known: Known,
): Remark | undefined {
  const { text } = command;
  if (known.isAway || GOES_AWAY.test(text) || ELSEWHERE.test(text)) return undefined;
  for (const line of readLine(command)) {
    for (const rule of known.isChallenge ? SLIPS : RULES) {
      const remark = known.isPast && !LASTING.has(rule) ? undefined : rule(line, known);
      if (remark) return remark;
    }
  }
  return undefined;
}
