/** The text of facts about limits on memory, CPUs and processes. */
import { form, plural, t } from '../../../i18n/index.ts';
import type { Values } from './values.ts';

type Given = Values<'setting' | 'value'>;

export const LIMIT_WORDS = {
  'memory-without-unit': ({ setting, value }: Given) =>
    t`\`${setting}\` is ${value} bytes, and the minimum is 6 MiB. A number means bytes unless it has a unit, such as \`m\`.`,
  'memory-below-minimum': ({ setting, value }: Given) =>
    t`\`${setting}\` is \`${value}\`, and the minimum is 6 MiB.`,
  'swap-below-memory': ({ setting, value, limit }: Given & Values<'limit'>) =>
    t`\`${setting}\` is the total of memory and swap, but \`${value}\` is less than the memory limit of \`${limit}\`.`,
  'swap-without-memory': ({ setting }: Values<'setting'>) =>
    t`\`${setting}\` is the total of memory and swap, so it needs a memory limit too.`,
  'reservation-above-limit': ({ setting, value, limit }: Given & Values<'limit'>) =>
    t`\`${setting}\` is \`${value}\`, which is more than the memory limit of \`${limit}\`.`,
  'swap-limit-kept': ({ value, mebibytes }: Values<'value' | 'mebibytes'>) =>
    t`\`${value}\` is more than the container's \`--memory-swap\` of ${mebibytes} MiB, so that must be raised too. It defaults to twice the first memory limit.`,
  'swap-limit-unset': () =>
    t`The container has no limit on swap, so \`--memory-swap\` must be set along with \`--memory\`.`,
  'too-many-cpus': ({ setting, value, node, cpus }: Given & Values<'node' | 'cpus'>) =>
    plural(
      Number(cpus),
      form`\`${setting}\` is \`${value}\`, but \`${node}\` has only ${cpus} CPU.`,
      form`\`${setting}\` is \`${value}\`, but \`${node}\` has only ${cpus} CPUs.`,
    ),
  'cpuset-unavailable': ({ setting, value, node, cpus }: Given & Values<'node' | 'cpus'>) =>
    t`\`${setting}\` is \`${value}\`, but the CPUs of \`${node}\` are numbered \`${cpus}\`.`,
  'limit-line': ({ path, line }: Values<'path' | 'line'>) =>
    t`The value is on line ${line} of \`${path}\`.`,
  'pids-limit': ({ limit }: Values<'limit'>) =>
    t`The container reached its limit of ${limit} processes, which \`--pids-limit\` sets (in Compose, \`pids_limit\`; for a service, \`--limit-pids\`).`,
  'nproc-limit': ({ limit }: Values<'limit'>) =>
    t`The user reached the limit of ${limit} processes, which \`--ulimit nproc\` sets. It counts that user's processes in all containers.`,
};
