/** `docker ps`. */
import { type ContainerSummary } from '../../../../api/index.ts';
import {
  type GoObject,
  NO_FIELD,
  type Template,
  TemplateError,
} from '../../../../lib/go-compat/index.ts';
import { CHECKS_PS_FORMAT, QUIET_IGNORES_FORMAT } from '../../../../api/versions/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { printRows, columnsHere } from '../../format/formatter.ts';
import { listFormat } from '../../format/list-format.ts';
import { err, nowSeconds } from '../../invocation.ts';
import { inRelease } from '../../release.ts';
import { containerColumns, containerFormats } from './format.ts';
import { clientTemplate } from '../../format/template.ts';

/**
 * Runs the template once on an empty row to see whether it uses sizes, which are expensive for the engine to
 * compute.
 */
function asksForSize(format: string): boolean {
  let size = false;
  const probe: GoObject = {
    isGoObject: true,
    goType: containerColumns.type,
    get(name) {
      if (name === 'Size') size = true;
      if (name === 'Label') return () => '';
      return Object.hasOwn(columnsHere(containerColumns).columns, name) ? '' : NO_FIELD;
    },
    toJson: () => {
      size = true;
      return {};
    },
    values: () => [],
  };
  let template: Template;
  try {
    template = clientTemplate(format);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CliError(`failed to parse template: ${error.message}`);
  }
  try {
    template.run(probe);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CliError(`failed to execute template: ${error.message}`);
  }
  return size;
}

export const containerLs: Command = {
  kind: 'command',
  name: 'ls',
  usage: '[OPTIONS]',
  summary: 'List containers',
  aliases: ['ps', 'list'],
  flags: [
    {
      name: 'all',
      short: 'a',
      type: 'bool',
      help: 'Show all containers (default shows just running)',
    },
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Pretty-print containers using a Go template' },
    {
      name: 'last',
      short: 'n',
      type: 'int',
      help: 'Show n last created containers (includes all states) (default -1)',
      preset: '-1',
    },
    {
      name: 'latest',
      short: 'l',
      type: 'bool',
      help: 'Show the latest created container (includes all states)',
    },
    { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display container IDs' },
    { name: 'size', short: 's', type: 'bool', help: 'Display total file sizes' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const given = flags.text('format');
    const isIgnored = given !== '' && flags.bool('quiet') && inRelease(QUIET_IGNORES_FORMAT);
    if (isIgnored)
      yield* err('WARNING: Ignoring custom format, because both --format and --quiet are set.\n');
    const formats = containerFormats(flags.bool('size'));
    const format = isIgnored && given !== 'raw' ? formats.quiet! : yield* listFormat(c, formats);
    let limit = flags.number('last');
    if (flags.bool('latest') && limit === -1) limit = 1;
    const isStrict = inRelease(CHECKS_PS_FORMAT);
    let size = flags.bool('size');
    if (!size || isStrict) {
      const mayAsk = !isStrict || (!flags.bool('quiet') && !flags.changed('size'));
      size = (asksForSize(given) && mayAsk) || size;
    }
    const containers = yield* get<ContainerSummary[]>('/containers/json', {
      query: {
        all: flags.bool('all') ? 1 : undefined,
        limit: limit === -1 ? undefined : limit,
        size: size ? 1 : undefined,
        filters: encodeFilters(flags.list<[string, string]>('filter')),
      },
    });
    const now = yield* nowSeconds();
    const rows = containers.map((container) => ({
      container,
      trunc: !flags.bool('no-trunc'),
      now,
    }));
    yield* printRows(containerColumns, rows, format);
  },
};
