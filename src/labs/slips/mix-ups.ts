/** Slips that may well work: a command on another object of the same kind, or a value with a unit. */
import type { LabView } from '../../sim/conditions/index.ts';
import { callsIn, rewritten, type Call } from '../commands/command-calls.ts';
import type { ObjectId } from '../effects/object-id.ts';
import { namedObjects } from '../guide/mix-up.ts';
import type { Command, Mistake } from './slips.ts';

export interface MixUp {
  readonly mistake: Mistake & { readonly kind: 'object' | 'unit' | 'node' };
  readonly line: Command;
  /** For a unit: the line with a very different number. A goal that accepts it too isn't about the value. */
  readonly control?: Command;
}

/** Further objects of a kind rarely go another way. */
const MAX_OTHERS = 3;

const withText = (line: Command, text: string): Command => ({
  ...line,
  command: { ...line.command, text },
});

/** The names that a command on this node can use, by their kind. */
function namesByKind(view: LabView, node: string, volumes: readonly ObjectId[]): string[][] {
  const objects = namedObjects(view, volumes).filter((each) => ['', node].includes(each.node));
  return [...new Set(objects.map(({ kind }) => kind))].map((kind) => [
    ...new Set(objects.flatMap((each) => (each.kind === kind ? each.name : []))),
  ]);
}

/** A name in a word, also as in `web=3`, `web:/etc`, `web.1` and `source=data`. */
const patternOf = (name: string) =>
  new RegExp(`(?<=^|[=, ])${name.replace(/\W/g, '\\$&')}(?=$|[=:, )]|\\.\\d)`);

/** The line with each object that it names replaced by others. `isAsked` is false for a free choice. */
export function* otherObjectsIn(
  line: Command,
  view: LabView,
  volumes: readonly ObjectId[],
  isAsked: (name: string) => boolean,
): Generator<MixUp> {
  const { node, text } = line.command;
  const calls = callsIn(text).filter(({ head }) => /^(docker|chaos) /.test(head));
  const wordsOf = ({ args, flags }: Call) => [...args, ...flags.map(([, value]) => value)];
  for (const names of namesByKind(view, node, volumes)) {
    for (const call of calls) {
      const named = names.filter((name) =>
        wordsOf(call).some((each) => patternOf(name).test(each)),
      );
      const others = names.filter((name) => !named.includes(name)).slice(0, MAX_OTHERS);
      for (const right of named.filter(isAsked)) {
        for (const wrong of others) {
          const swap = (word: string) => word.replace(patternOf(right), wrong);
          // An expansion has a call of its own, and a new object's name is another kind of slip.
          const args = call.args.map((arg) => (arg.includes('$') ? arg : swap(arg)));
          const flags = call.flags.map(
            ([name, value]) => [name, name === 'name' ? value : swap(value)] as const,
          );
          const changed = rewritten(call, { args, flags });
          if (changed !== rewritten(call, {}))
            yield { mistake: { kind: 'object', right, wrong }, line: withText(line, changed) };
        }
      }
    }
  }
}

/** A number that is a whole value: after `=`, `: ` or a flag, or in quotes. Tags and ports are parts of one. */
const BARE_NUMBER = /(?<=[="']|: | --?[a-z][\w-]* )\d+(\.\d+)?(?=["',\s]|$)/g;

/** The line with each bare number in seconds. */
export function* unitsIn(line: Command): Generator<MixUp> {
  const { text } = line.command;
  for (const { 0: right, index } of text.matchAll(BARE_NUMBER)) {
    const using = (value: string) =>
      withText(line, text.slice(0, index) + value + text.slice(index + right.length));
    const wrong = `${right}s`;
    const control = using(String(Math.ceil(Number(right) + 1) * 10));
    yield { mistake: { kind: 'unit', right, wrong }, line: using(wrong), control };
  }
}
