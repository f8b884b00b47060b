/** `chaos placeholder`: allows placeholders for what Drydock lacks, and makes them respond slowly or fail. */
import type { PlaceholderFault } from '../../api';
import { deepFreeze } from '../../lib/base';
import { ChaosError, formatDelay, parseDelay, type Words } from './chaos-words';

const ACTIONS = '"on", "off", "slow", "fail" or "ok"';

export function describeFault({ target, delayUs, fails }: PlaceholderFault): string {
  const effect = fails
    ? 'with status 500'
    : delayUs > 0
      ? `after ${formatDelay(delayUs)}`
      : 'normally';
  return `placeholders${target && ` of ${target}`} respond ${effect}`;
}

export const placeholder = {
  usage: 'placeholder ACTION [NAME]',
  summary: "replace apps that can't run (on, off), or break placeholders (fail, slow 2s, ok)",
  run(
    words: Words,
    cluster: { names: readonly string[]; placeholderFaults: readonly PlaceholderFault[] },
  ) {
    const everywhere = <Condition>(condition: Condition, text: string) => {
      words.end();
      return {
        changes: cluster.names.map((node) => ({ kind: 'condition', node, condition }) as const),
        text,
      };
    };
    const action = words.take(ACTIONS);
    if (action === 'on' || action === 'off') {
      const effect = action === 'on' ? 'now get a placeholder' : 'no longer get a placeholder';
      return everywhere(
        { allowsPlaceholders: action === 'on' },
        `missing packages, images and downloads ${effect}`,
      );
    }
    if (action !== 'slow' && action !== 'fail' && action !== 'ok')
      throw new ChaosError(`invalid action "${action}"; use ${ACTIONS}`);
    const positive = (word: string) => ((parseDelay(word) ?? 0) > 0 ? parseDelay(word) : undefined);
    const delayUs = action === 'slow' ? words.value('duration', '2s', positive) : 0;
    const target = words.peek() === undefined ? '' : words.take('a name');
    const fault = { target, delayUs, fails: action === 'fail' };
    const active = cluster.placeholderFaults;
    const others = active.filter((each) => target !== '' && each.target !== target);
    if (action === 'ok' && target !== '' && others.length === active.length)
      throw new ChaosError(`no fault is set for ${target}; see "chaos list"`, 1);
    return everywhere(
      { placeholderFaults: deepFreeze(action === 'ok' ? others : [...others, fault]) },
      describeFault(fault),
    );
  },
};
