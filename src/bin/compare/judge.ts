/** Decides whether a command gave the same result on both clusters and, if not, what explains the difference. */
import { isGeneratedName } from '../../api/index.ts';
import type { Result } from './shell.ts';
import type { Step } from './steps.ts';

export type Label = 'same' | 'status' | 'chance' | 'image' | 'unexplained';

type Rule = readonly [pattern: RegExp, replacement: string | ((match: string) => string)];

const DURATION =
  /\b(less than a second|about an? (minute|hour)|\d+ (second|minute|hour|day|week|month|year)s?)\b/gi;

/** Values that differ between any two runs. */
const VOLATILE: readonly Rule[] = [
  [/SWM(TKN|KEY)-1-\S+/g, 'SECRET'],
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| ?[+-]\d\d:?\d\d( [a-z]{3})?)?/gi, 'TIME'],
  // nginx's error log and access log.
  [/\b\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d\b/g, 'TIME'],
  [/\b\d\d\/[A-Z][a-z]{2}\/\d{4}[: ]\d\d:\d\d:\d\d( [+-]\d{4})?/g, 'TIME'],
  [DURATION, 'DURATION'],
  [/\b[\d.]+ ?[kKMG]B\/s\b/g, 'RATE'],
  [/\b([a-z\d]{25}|[\da-f]{12,64}|(?=[a-z]*\d)[a-z\d]{12})\b/g, 'ID'],
  // A table's first column can have an ID without a digit.
  [/^[a-z]{12}(?= {2}|: )/gm, 'ID'],
  [/\b(20\.10|2[3-9]\.\d+)\.\d+([+~-][\w.+~-]+)?/g, 'VERSION'],
];

/** What the scheduler and the address allocators choose. */
const CHOICES: readonly Rule[] = [
  [/\bnode\d+\b/g, 'NODE'],
  [/\b\d+\.\d+\.\d+\.\d+\b/g, 'ADDRESS'],
  [/\b([\da-f]{2}:){5}[\da-f]{2}\b/g, 'MAC'],
  [/\b\w+$/gm, (word) => (isGeneratedName(word) ? 'NAME' : word)],
  [/(?<=\w)\.\d+\b(?=\.ID|\s|$)/g, '.SLOT'],
];

/** The parts of Docker's own output that describe an image. */
const IMAGE_PARTS: readonly Rule[] = [
  [/^ID: (Pull complete|Already exists|Download complete)$/gm, ''],
  [/(?<= )"[^"\n]*"(?= DURATION)/g, 'COMMAND'],
  [/\b\d+(\.\d+)? ?([kMG]i?)?B\b/g, 'SIZE'],
];

const replaced = (text: string, rules: readonly Rule[]) =>
  rules.reduce(
    (all, [pattern, to]) => all.replace(pattern, typeof to === 'string' ? () => to : to),
    text,
  );

export const normalized = (output: string): string =>
  replaced(output, VOLATILE).replace(/[ \t]+/g, ' ');

/** The lines without their order, and without chosen values. */
function loosely(output: string, rules = CHOICES): string[] {
  const lines = replaced(normalized(output), rules).split('\n');
  return lines.filter((line) => line !== '').sort();
}

/** The items of `a` that `b` has fewer of. */
export function surplus(a: readonly string[], b: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const item of b) left.set(item, (left.get(item) ?? 0) + 1);
  return a.filter((item) => {
    const count = left.get(item) ?? 0;
    left.set(item, count - 1);
    return count <= 0;
  });
}

/**
 * `others` are the simulator's results with other seeds and timing. A difference is due to chance only if the
 * simulator differs from itself in the same way.
 */
export function labelOf(
  step: Step,
  simulated: Result,
  real: Result,
  others: readonly Result[],
): Label {
  const isSameStatus = simulated.status === real.status;
  // A fault's answer comes from Drydock on both sides, and a script's output is hidden.
  const hasOutput = step.kind === 'line' && (simulated.output !== '' || real.output !== '');
  if (isSameStatus && !hasOutput) return 'status';
  if (isSameStatus && normalized(simulated.output) === normalized(real.output)) return 'same';
  const possible = [simulated, ...others].filter(({ status }) => status === real.status);
  if (possible.length === 0) return 'unexplained';
  if (isChance(real, possible, CHOICES)) return 'chance';
  if (isChance(real, possible, [...IMAGE_PARTS, ...CHOICES])) return 'image';
  const errorOf = ({ output }: Result) =>
    /Error response from daemon.*/.exec(normalized(output))?.[0];
  const isOwnOutput = possible.some((each) => errorOf(each) === errorOf(real));
  return step.kind === 'line' && step.showsImage && isOwnOutput ? 'image' : 'unexplained';
}

/**
 * Whether the real output has all that the simulated ones agree on, and otherwise only the
 * kinds of words that vary.
 */
function isChance(real: Result, possible: readonly Result[], rules: typeof CHOICES): boolean {
  const wordsOf = ({ output }: Result) => loosely(output, rules).flatMap((line) => line.split(' '));
  const all = possible.map(wordsOf);
  const common = all.reduce((a, b) => surplus(a, surplus(a, b)));
  const shape = (word: string) => word.replace(/\d+/g, '0').replace(/(.)\1+/g, '$1');
  const varying = new Set(all.flatMap((words) => surplus(words, common)).map(shape));
  const words = wordsOf(real);
  if (varying.size === 0) {
    const lines = loosely(real.output, rules).join('\n');
    return possible.some(({ output }) => loosely(output, rules).join('\n') === lines);
  }
  return (
    surplus(common, words).length === 0 &&
    surplus(words, common).every((word) => varying.has(shape(word)))
  );
}

const LACKS: readonly (readonly [RegExp, string])[] = [
  [
    /manifest unknown|manifest for \S+ not found|pull access denied|could not be accessed on a registry/,
    "the real cluster's registry lacks this image",
  ],
  [/executable file not found in \$PATH/, "the real cluster's image lacks this program"],
  [/: (command )?not found$|'\w+' is not a docker command/m, 'real nodes lack this program'],
  [/is not available in real mode/, "real mode doesn't have this fault"],
];

/** Why the real cluster can't follow the run any further, if that is so. */
export function obstacleIn(simulated: Result, real: Result): string | undefined {
  return LACKS.find(([sign]) => sign.test(real.output) && !sign.test(simulated.output))?.[1];
}
