/** `docker buildx ls` (docker/buildx `commands/ls.go`). */
import { Instances, findWorker } from '../../buildx/index.ts';
import { exactly } from '../../command.ts';
import { printRows, type Columns } from '../../format/formatter.ts';
import { line } from '../../invocation.ts';
import { buildxCommand } from './flags.ts';

interface Row {
  readonly name: string;
  /** The driver name in a builder's row, or the endpoint in a node's row. */
  readonly endpoint: string;
  readonly status: string;
  readonly version: string;
  readonly platforms: readonly string[];
}

const columns: Columns<Row> = {
  type: '*commands.lsContext',
  columns: {
    Name: ['NAME/NODE', (row) => row.name],
    DriverEndpoint: ['DRIVER/ENDPOINT', (row) => row.endpoint],
    LastActivity: ['LAST ACTIVITY', () => ''],
    Status: ['STATUS', (row) => row.status],
    Buildkit: ['BUILDKIT', (row) => row.version],
    Platforms: ['PLATFORMS', (row) => shortened(row.platforms)],
    Error: [undefined, () => ''],
  },
};

const TABLE = 'table {{.Name}}\t{{.DriverEndpoint}}\t{{.Status}}\t{{.Buildkit}}\t{{.Platforms}}';

/** Formats a list of platforms, collapsing the variants of each architecture into a count. */
function shortened(platforms: readonly string[]): string {
  const groups = new Map<string, number>();
  for (const platform of platforms) {
    const name = platform.split('/').slice(0, 2).join('/');
    groups.set(name, (groups.get(name) ?? 0) + 1);
  }
  return [...groups].map(([name, n]) => (n === 1 ? name : `${name} (+${n})`)).join(', ');
}

const NONE = { status: '', version: '', platforms: [] };

export const buildxLs = buildxCommand(
  {
    name: 'ls',
    usage: '',
    summary: 'List builder instances',
    flags: [
      {
        name: 'format',
        type: 'string',
        help: 'Format the output (default "table")',
        preset: 'table',
      },
      { name: 'no-trunc', type: 'bool', help: "Don't truncate output" },
    ],
    args: exactly(0),
    *run({ flags, env, client: { context } }) {
      const instances = new Instances(env);
      const current = (yield* instances.current()) || context;
      const created = yield* instances.list();
      const worker = yield* findWorker();
      const own = {
        Name: context,
        Driver: 'docker',
        Dynamic: false,
        Nodes: [{ Name: context, Endpoint: context }],
      };
      const given = flags.text('format');
      if (given === 'json') {
        for (const builder of [...created, own])
          yield* line(JSON.stringify({ ...builder, Current: builder.Name === current }));
        return;
      }
      const isTable = given.startsWith('table');
      const rows = [...created, own].flatMap((builder): Row[] => {
        const mark = isTable && builder.Name === current ? '*' : '';
        const indent = isTable ? ' \\_ ' : '';
        const running = builder === own;
        const { version } = worker;
        const state = running
          ? { status: 'running', version, platforms: worker.platforms }
          : { ...NONE, status: 'inactive' };
        return [
          { ...NONE, name: builder.Name + mark, endpoint: builder.Driver },
          ...builder.Nodes.map(({ Name, Endpoint }) => ({
            name: indent + Name,
            endpoint: indent + Endpoint,
            ...state,
          })),
        ];
      });
      yield* printRows(columns, rows, given === 'table' ? TABLE : given);
    },
  },
  'without builder',
);
