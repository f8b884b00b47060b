/** `chaos placeholder`: allows placeholders for what Drydock lacks, and makes them respond slowly or fail. */
import { ALLOW_APPS, DEFAULT_BEHAVIOR, appLine, type PlaceholderFault } from '../../../api';
import { readApp } from './settings';
import type { ClusterView, Verb } from './verbs';
import { deepFreeze } from '../../../lib/base';
import { ChaosError, formatDelay, parseDelay, type Words } from './words';

const ACTIONS = '"on", "apps", "off", "slow", "fail" or "ok"';

export function describeFault({ target, delayUs, fails }: PlaceholderFault): string {
  const effect = fails
    ? 'with status 500'
    : delayUs > 0
      ? `after ${formatDelay(delayUs)}`
      : 'normally';
  return `placeholders${target && ` of ${target}`} respond ${effect}`;
}

const appsOf = (cluster: ClusterView) => cluster.condition(cluster.names[0] ?? '').apps;

export const app: Verb = {
  usage: 'app SERVICE KEY=VALUE...',
  summary: 'configure a placeholder app (start, sigterm, ports, calls, job, replace)',
  run(words, cluster) {
    const { service, change } = readApp(words);
    const before = appsOf(cluster);
    if (!before) throw new ChaosError(`run "chaos ${ALLOW_APPS}" first`, 1);
    const old = before.find((each) => each.service === service);
    const changed = { ...DEFAULT_BEHAVIOR, ...old, ...change, service };
    const condition = { apps: deepFreeze([...before.filter((each) => each !== old), changed]) };
    return {
      changes: cluster.names.map((node) => ({ kind: 'condition', node, condition })),
      text: appLine(service, changed),
    };
  },
};

export const placeholder = {
  usage: 'placeholder ACTION [NAME]',
  summary: "replace apps that can't run (on, apps, off), or break placeholders (fail, slow 2s, ok)",
  run(words: Words, cluster: ClusterView) {
    const everywhere = <Condition>(condition: Condition, text: string) => {
      words.end();
      return {
        changes: cluster.names.map((node) => ({ kind: 'condition', node, condition }) as const),
        text,
      };
    };
    const action = words.take(ACTIONS);
    if (action === 'apps')
      return everywhere(
        { allowsPlaceholders: true, apps: appsOf(cluster) ?? deepFreeze([]) },
        'every unknown image now gets a placeholder that acts as an app',
      );
    if (action === 'on' || action === 'off') {
      const effect = action === 'on' ? 'now get a placeholder' : 'no longer get a placeholder';
      return everywhere(
        { allowsPlaceholders: action === 'on', apps: undefined },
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
