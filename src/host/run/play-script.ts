/** Plays script actions on a cluster that answers asynchronously. Only demos are played inside the simulation. */
import {
  Player,
  TIMING,
  type Answer,
  type Effect,
  type Failure,
  type Timing,
} from '../../sim/script/player.ts';
import type { Action, Setup } from '../../sim/script/actions.ts';
import { fillValues, tokensIn, type Token, type Values } from '../../sim/script/values.ts';

export { answerWith, keysOfLine, TIMING, type Failure } from '../../sim/script/player.ts';
export { seatAt, typeAndWait } from './type-line.ts';
export { failureText } from '../../sim/script/words.ts';

type Soon<T> = T | Promise<T>;
/** No answer means success. */
type Handler<E> = (effect: E) => Soon<Answer | boolean | void>;

/** One handler for each kind of effect. */
export type ScriptDriver = {
  readonly [Kind in Effect['kind']]: Handler<Effect & { kind: Kind }>;
} & {
  readonly timing?: Partial<Timing>;
  readonly now: () => number;
  readonly nodes: () => readonly string[];
};

export async function playAction(
  action: Action | Setup,
  driver: ScriptDriver,
): Promise<Failure | undefined> {
  const player = new Player(action, { ...TIMING, ...driver.timing }, driver.now());
  for (let effect = player.next(driver.nodes()); effect; effect = player.next(driver.nodes())) {
    const answer = await (driver[effect.kind] as Handler<Effect>)(effect);
    player.answer(typeof answer === 'object' ? answer : { isOk: answer !== false }, driver.now());
  }
  return player.failure;
}

/** Fills in the join tokens of a command that isn't part of a script, such as a check. */
export async function withTokens(
  text: string,
  ask: (token: Token) => Soon<string | undefined>,
): Promise<string> {
  const values: Values = {};
  for (const token of tokensIn(text)) values[token] = await ask(token);
  return fillValues(text, values);
}
