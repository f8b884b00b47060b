/** Display names of build steps (buildkit `prefixCommand`, `uppercaseCmd`, `processCmdEnv`). */
import { showWord } from '../dockerfile/expansion.ts';
import type { StagePlan } from './stages.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

export interface NameWords {
  readonly env: readonly string[];
  readonly dialect: Dialect;
  /** If true, quotes and unset variables are shown as written. Set for RUN. */
  readonly raw?: boolean;
}

/** Returns a step's display name, such as `[stage 2/3] RUN ...`, and increments the step counter. */
export function shownName(state: StagePlan, original: string, words?: NameWords): string {
  const text = words
    ? upperFirst(showWord(original, words.env, words.dialect, words.raw ?? false))
    : original;
  if (state.total === 0) return text;
  const trigger = state.isTriggered ? 'ONBUILD ' : '';
  const stage = state.shownName === '' ? '' : `${state.shownName} `;
  const width = String(state.total).length;
  state.shown++;
  return `[${platformPrefix(state)}${stage}${String(state.shown).padStart(width)}/${state.total}] ${trigger}${text}`;
}

/**
 * `linux/arm64 `, or `linux/amd64->arm64 ` in a stage that cross-compiles. Empty if there is only one platform.
 */
export function platformPrefix({ runsOn, env }: StagePlan): string {
  if (runsOn === '') return '';
  const [target] = env.flatMap(
    (entry) => /^TARGET(?:ARCH=|PLATFORM=linux\/)(.+)/.exec(entry)?.[1] ?? [],
  );
  return target && !runsOn.startsWith(`linux/${target}`) ? `${runsOn}->${target} ` : `${runsOn} `;
}

/** Uppercases the first word, up to a space. */
function upperFirst(text: string): string {
  const blank = text.indexOf(' ');
  return blank < 0 ? text.toUpperCase() : text.slice(0, blank).toUpperCase() + text.slice(blank);
}
