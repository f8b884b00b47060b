/** The error that an interpreter or compiler printed about a file, found as an IDE finds it. */
import { shorten } from '../../kit/measure-text.ts';
import type { LineError } from '../../terminal/editor/line-errors.ts';

const MAX_LENGTH = 160;
const PLACE = /([^\s"'(/:]+)(?:", line |:)(\d+)(?::\d+: (.+))?/g;
const MESSAGE = /^[\w.]*(?:Error|Exception)\b.*/gm;

/** Undefined unless the output names a line of a file with this name, and says what is wrong. */
export function errorIn(output: string, name: string): LineError | undefined {
  const places = [...output.matchAll(PLACE)].filter(([, file]) => file === name);
  // Python prints the innermost call last, and others print it first.
  const place = name.endsWith('.py') ? places.at(-1) : places[0];
  if (!place) return undefined;
  const messages = [...output.matchAll(MESSAGE)];
  // Node prints the message of a caught error above its calls.
  const isCall = /^\s+at /.test(output.slice(output.lastIndexOf('\n', place.index) + 1));
  const message = isCall
    ? messages.findLast(({ index }) => index < place.index)
    : messages.find(({ index }) => index > place.index);
  const text = place[3] ?? message?.[0];
  return text ? { line: Number(place[2]), text: shorten(text.trim(), MAX_LENGTH) } : undefined;
}
