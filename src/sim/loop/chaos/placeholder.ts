/** `chaos placeholder`: allows placeholders for what Drydock lacks, and makes them respond slowly or fail. */
import { ALLOW_APPS, DEFAULT_BEHAVIOR, PLACEHOLDER_LABEL, appLine } from '../../../api/index.ts';
import { placeholderNames, type PlaceholderFault } from '../../../api/index.ts';
import type { Condition } from './changes.ts';
import { readApp } from './settings.ts';
import { suggestion } from './targets.ts';
import { conditionChanges, endWith, type ClusterView, type Verb } from './verb.ts';
import { deepFreeze } from '../../../lib/base/index.ts';
import { ChaosError, formatDelay, parseDelay } from './words.ts';
import { containersIn } from './workloads.ts';

const ACTIONS = '"on", "apps", "off", "slow", "fail" or "ok"';

export function describeFault({ target, delayUs, fails }: PlaceholderFault): string {
  const effect = fails
    ? 'with status 500'
    : delayUs > 0
      ? `after ${formatDelay(delayUs)}`
      : 'normally';
  return `placeholders${target && ` of ${target}`} respond ${effect}`;
}

/** The note for a name that matches no container yet. Such a setting waits for one. */
function unmatched(name: string, cluster: ClusterView, onlyPlaceholders: boolean) {
  const names = containersIn(cluster).flatMap(({ summary: { Image, Labels }, names: own }) =>
    onlyPlaceholders && !Labels[PLACEHOLDER_LABEL]
      ? []
      : placeholderNames(own.container, Image, Labels),
  );
  if (names.includes(name)) return undefined;
  const what = onlyPlaceholders ? 'no placeholder' : 'nothing';
  if (name === '') return 'no placeholder is deployed yet';
  return `${what} matches "${name}" yet${suggestion(name, names.filter(Boolean))}`;
}

export const app: Verb = {
  usage: 'app SERVICE KEY=VALUE...',
  summary: 'configure a placeholder app (start, sigterm, ports, calls, job, replace)',
  run(words, cluster) {
    const { service, change } = readApp(words);
    const before = cluster.shared.apps;
    if (!before) throw new ChaosError(`run "chaos ${ALLOW_APPS}" first`, 1);
    const old = before.find((each) => each.service === service);
    const changed = { ...DEFAULT_BEHAVIOR, ...old, ...change, service };
    const isRepeat = JSON.stringify(old) === JSON.stringify(changed);
    const apps = isRepeat
      ? before
      : deepFreeze([...before.filter((each) => each !== old), changed]);
    const settings = appLine(service, changed).split(' ').slice(2).join(' ');
    return {
      changes: conditionChanges(cluster.names, { apps }),
      text: `new placeholders of ${service} use ${settings}`,
      note: unmatched(service, cluster, false),
    };
  },
};

export const placeholder: Verb = {
  usage: 'placeholder ACTION [NAME]',
  summary: "replace apps that can't run (on, apps, off), or break placeholders (fail, slow 2s, ok)",
  run(words, cluster) {
    const everywhere = (condition: Partial<Condition>, text: string) => {
      words.end();
      return { changes: conditionChanges(cluster.names, condition), text };
    };
    const action = words.take(ACTIONS);
    if (action === 'apps')
      return everywhere(
        { allowsPlaceholders: true, apps: cluster.shared.apps ?? deepFreeze([]) },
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
    const active = cluster.shared.placeholderFaults;
    const others = active.filter((each) => target !== '' && each.target !== target);
    if (action === 'ok' && target !== '' && others.length === active.length)
      throw new ChaosError(`no fault is set for ${target}; see "chaos list"`, 1);
    if (action === 'ok')
      return everywhere({ placeholderFaults: deepFreeze(others) }, describeFault(fault));
    const isRepeat =
      target !== '' && active.some((each) => describeFault(each) === describeFault(fault));
    const placeholderFaults = isRepeat ? active : deepFreeze([...others, fault]);
    return {
      ...everywhere({ placeholderFaults }, describeFault(fault)),
      advice: endWith(`placeholder ok ${target}`.trim()),
      note: unmatched(target, cluster, true),
    };
  },
};
