/** `docker buildx inspect` (docker/buildx `commands/inspect.go`). */
import { bytesSize, formatDuration, goQuote, tabulate } from '../../../../lib/go-compat/index.ts';
import {
  Instances,
  bootBuilder,
  builderName,
  findWorker,
  type BuilderWorker,
} from '../../buildx/index.ts';
import { atMost } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { out } from '../../invocation.ts';
import { buildxCommand } from './flags.ts';

export const buildxInspect = buildxCommand({
  name: 'inspect',
  usage: '[NAME]',
  summary: 'Inspect current builder instance',
  flags: [{ name: 'bootstrap', type: 'bool', help: 'Ensure builder has booted before inspecting' }],
  args: atMost(1),
  *run(c) {
    const { env, client, flags } = c;
    const name = yield* builderName(c, c.name);
    if (name === client.context) {
      const head = `Name:\t${name}\nDriver:\tdocker\n\nNodes:\nName:\t${name}\nEndpoint:\t${name}\n`;
      return yield* out(tabulate(head + workerText(yield* findWorker()), 0, 1));
    }
    const instance = yield* new Instances(env).find(name);
    if (!instance) throw new CliError(`no builder ${goQuote(name)} found`);
    if (flags.bool('bootstrap')) yield* bootBuilder(instance);
    const nodes = instance.Nodes.map(({ Name, Endpoint, Flags }) => {
      const given = Flags && Flags.length > 0 ? `BuildKit daemon flags:\t${Flags.join(' ')}\n` : '';
      return `Name:\t${Name}\nEndpoint:\t${Endpoint}\nStatus:\tinactive\n${given}`;
    });
    const head = `Name:\t${name}\nDriver:\t${instance.Driver}\n\nNodes:\n`;
    yield* out(tabulate(head + nodes.join('\n'), 0, 1));
  },
});

function workerText({ version, platforms, labels, rules }: BuilderWorker): string {
  const size = (name: string, bytes: number) =>
    bytes === 0 ? '' : `\t${name}:\t${bytesSize(bytes)}\n`;
  const texts = rules.map(
    (rule, i) =>
      `GC Policy rule#${i}:\n\tAll:\t${rule.all}\n` +
      (rule.filters.length === 0 ? '' : `\tFilters:\t${rule.filters.join(' ')}\n`) +
      (rule.keepNs === 0 ? '' : `\tKeep Duration:\t${formatDuration(rule.keepNs)}\n`) +
      size('Reserved Space', rule.reserved) +
      size('Max Used Space', rule.maxUsed) +
      size('Min Free Space', rule.minFree),
  );
  const told = labels.map(([key, value]) => `\t${key}:\t${value}\n`).join('');
  return (
    `Status:\trunning\nBuildKit version:\t${version}\nPlatforms:\t${platforms.join(', ')}\n` +
    `${told === '' ? '' : `Labels:\n${told}`}${texts.join('')}`
  );
}
