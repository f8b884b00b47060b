/** The sentences about overload, and about a request's time. */
import { form, formatNumber, plural, t } from '../../i18n/index.ts';
import type { Part } from '../waterfall/index.ts';
import type { FactsOf, Values } from './net/values.ts';

type Overload = Values<'name', 'tasks' | 'arriving' | 'answered' | 'wasted'>;

function overloadText({ name, tasks, arriving, answered, wasted }: Overload): string {
  const figures =
    tasks > 1
      ? t`${tasks} tasks of \`${name}\` are running, but overloaded. They get ${arriving} requests per second, and answer ${answered}.`
      : plural(
          arriving,
          form`\`${name}\` is running, but overloaded. It gets ${arriving} request per second, and answers ${answered}.`,
          form`\`${name}\` is running, but overloaded. It gets ${arriving} requests per second, and answers ${answered}.`,
        );
  if (wasted === 0) return figures;
  const late = plural(
    wasted,
    form`Another ${wasted} per second finishes too late, after its client has given up.`,
    form`Another ${wasted} per second finish too late, after their clients have given up.`,
  );
  return `${figures} ${late}`;
}

type Wait = Values<'name' | 'other', 'milliseconds'> & { readonly how: Part['kind'] };

function timeText({ name, other, milliseconds, how }: Wait): string {
  const ms = formatNumber(milliseconds);
  if (how === 'delay') return t`The request waited ${ms} ms for delayed packets from \`${name}\`.`;
  if (how === 'queue') return t`The request waited ${ms} ms in the queue of \`${name}\`.`;
  if (how === 'stopped')
    return t`The request waited ${ms} ms for \`${name}\`, which was hung or paused.`;
  if (how === 'work')
    return t`The request waited ${ms} ms for \`${name}\` itself, and not for a further call.`;
  return how === 'link' || how === 'network'
    ? t`The request waited ${ms} ms for the network between \`${other}\` and \`${name}\`.`
    : t`The request waited ${ms} ms for \`${name}\`.`;
}

export const LOAD_WORDS = {
  overloaded: overloadText,
  'probe-queued': (f: Values<'name', 'waiting'>) =>
    t`\`${f.name}\` was busy, not broken. The check had to wait, along with ${f.waiting} requests.`,
  'time-spent': timeText,
  'clients-retry': (f: Values<never, 'rate' | 'attempts'>) =>
    t`The clients retry. That raises the requests per second from ${f.rate} to ${f.attempts}.`,
  'cpu-quota-reached': (f: Values<'name', 'cpus'>) =>
    t`\`${f.name}\` is at its CPU limit of ${formatNumber(f.cpus)}.`,
  'cpuset-full': (f: Values<'name'>) =>
    t`\`${f.name}\` is confined to a cpuset, whose CPUs are fully used.`,
  'node-cpus-full': (f: Values<'node'>) => t`All CPUs of \`${f.node}\` are in use.`,
  'few-cpu-shares': (f: Values<'name' | 'node'>) =>
    t`All CPUs of \`${f.node}\` are in use, and \`${f.name}\` has fewer CPU shares than another busy container.`,
  'noisy-neighbor': (f: Values<'name' | 'node', 'percent'>) =>
    t`\`${f.name}\` also runs on \`${f.node}\`, and uses ${f.percent}% CPU.`,
  'single-thread': (f: Values<'name'>) =>
    t`\`${f.name}\` keeps one CPU busy with a single thread, so the node's other CPUs don't help.`,
  'too-few-workers': (f: Values<'name'>) =>
    t`\`${f.name}\` has CPU time to spare, but works on too few requests at once. It needs more workers, threads or replicas.`,
};
export type LoadFact = FactsOf<typeof LOAD_WORDS>;
