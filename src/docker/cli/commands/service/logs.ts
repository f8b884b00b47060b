/** `docker service logs`: prefixes each line with its task and node. */
import { type Service, type Task } from '../../../../api/index.ts';
import { compareText } from '../../../../lib/go-compat/index.ts';
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { get, open } from '../../client.ts';
import { CliError } from '../../errors.ts';
import type { FlagSet } from '../../flags.ts';
import { err, nowSeconds, out } from '../../invocation.ts';
import { FrameReader } from '../../streams.ts';
import { logTime } from '../../times.ts';
import { NameResolver } from '../../tasks.ts';

export const serviceLogs: Command = {
  kind: 'command',
  name: 'logs',
  usage: '[OPTIONS] SERVICE|TASK',
  summary: 'Fetch the logs of a service or task',
  flags: [
    { name: 'details', type: 'bool', help: 'Show extra details provided to logs' },
    { name: 'follow', short: 'f', type: 'bool', help: 'Follow log output' },
    { name: 'no-resolve', type: 'bool', help: 'Do not map IDs to Names in output' },
    { name: 'no-task-ids', type: 'bool', help: 'Do not include task IDs in output' },
    { name: 'no-trunc', type: 'bool', help: 'Do not truncate output' },
    { name: 'raw', type: 'bool', help: 'Do not neatly format logs' },
    {
      name: 'since',
      type: 'string',
      help:
        'Show logs since timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m ' +
        'for 42 minutes)',
    },
    {
      name: 'tail',
      short: 'n',
      type: 'string',
      help: 'Number of lines to show from the end of the logs (default "all")',
      preset: 'all',
    },
    { name: 'timestamps', short: 't', type: 'bool', help: 'Show timestamps' },
  ],
  args: exactly(1),
  completes: ['service-or-task', 'none'],
  *run({ flags, name }) {
    const raw = flags.bool('raw');
    const now = yield* nowSeconds();
    const { path, tty, width } = yield* target(name);
    const query = {
      stdout: 1,
      stderr: 1,
      since: logTime(flags, 'since', now),
      timestamps: flags.bool('timestamps') ? 1 : undefined,
      follow: flags.bool('follow') ? 1 : undefined,
      tail: flags.text('tail'),
      // The log details identify each line's task and node. With `--raw`, they are requested only if
      // `--details` is also given.
      details: !raw || flags.bool('details') ? 1 : undefined,
    };
    if (tty && !raw) throw new CliError('tty service logs only supported with --raw');
    const opened = yield* open('GET', path, { query });
    let frames = new FrameReader(opened.fd);
    let lines = new LineWriter(flags, new NameResolver(!flags.bool('no-resolve')), width);
    for (;;) {
      ({ frames, lines } = yield* sys.turn('logs', { frames, lines }));
      const frame = tty ? undefined : yield* frames.next();
      if (tty) {
        const piece = yield* frames.raw();
        if (!piece) return;
        yield* out(piece);
        continue;
      }
      if (!frame) return;
      const write = frame.stream === 2 ? err : out;
      yield* write(raw ? frame.data : yield* lines.line(decodeUtf8(frame.data)));
    }
  },
};

/**
 * Looks up a service by name, or else a task by ID. `width` is the number of digits in the highest slot
 * number.
 */
function* target(name: string): Sys<{ path: string; tty: boolean; width: number }> {
  try {
    const service = yield* get<Service>(`/services/${name}`, { query: { insertDefaults: false } });
    const replicas = service.Spec.Mode.Replicated?.Replicas;
    return {
      path: `/services/${name}/logs`,
      tty: service.Spec.TaskTemplate.ContainerSpec?.TTY ?? false,
      width: replicas === undefined ? 0 : String(replicas).length,
    };
  } catch (error) {
    if (!(error instanceof CliError) || error.status !== 404) throw error;
  }
  try {
    const task = yield* get<Task>(`/tasks/${name}`);
    return {
      path: `/tasks/${name}/logs`,
      tty: task.Spec.ContainerSpec?.TTY ?? false,
      width: String(task.Slot ?? 0).length,
    };
  } catch (error) {
    if (!(error instanceof CliError) || error.status !== 404) throw error;
    throw new CliError(`no such task or service: ${name}`);
  }
}

/** Log line labels that identify the line's origin. */
const NODE = 'com.docker.swarm.node.id';
const SERVICE = 'com.docker.swarm.service.id';
const TASK = 'com.docker.swarm.task.id';

class LineWriter {
  private readonly flags: FlagSet;
  private readonly resolver: NameResolver;
  private readonly width: number;
  private readonly tasks = new Map<string, string>();
  private readonly nodes = new Map<string, string>();

  constructor(flags: FlagSet, resolver: NameResolver, width: number) {
    this.flags = flags;
    this.resolver = resolver;
    this.width = width;
  }

  *line(text: string): Sys<string> {
    const parts = text.split(' ');
    const stamped = this.flags.bool('timestamps');
    const time = stamped ? `${parts.shift()!} ` : '';
    const details = parts.shift() ?? '';
    const rest = parts.join(' ');
    const labels = new Map<string, string>();
    for (const item of details.split(',')) {
      const mark = item.indexOf('=');
      if (mark > 0)
        labels.set(
          decodeURIComponent(item.slice(0, mark)),
          decodeURIComponent(item.slice(mark + 1)),
        );
    }
    const node = labels.get(NODE) ?? '';
    const service = labels.get(SERVICE) ?? '';
    const task = labels.get(TASK) ?? '';
    const prefix = `${yield* this.origin(service, task, node)}    | `;
    let extra = '';
    if (this.flags.bool('details')) {
      const shown = [...labels.keys()]
        .filter((key) => ![NODE, SERVICE, TASK].includes(key))
        .sort(compareText)
        .map((key) => `${key}=${labels.get(key)!}`);
      extra = `${shown.join(',')} `;
    }
    return time + prefix + extra + rest;
  }

  private *origin(service: string, task: string, node: string): Sys<string> {
    const key = `${task}@${node}`;
    let name = this.tasks.get(key);
    if (name === undefined) {
      name = yield* this.taskName(service, task, node);
      this.tasks.set(key, name);
    }
    return name;
  }

  private *taskName(service: string, id: string, node: string): Sys<string> {
    const serviceName = yield* this.resolver.service(service);
    let nodeName = this.nodes.get(node);
    if (nodeName === undefined) {
      nodeName = yield* this.resolver.node(node);
      this.nodes.set(node, nodeName);
    }
    let name = serviceName;
    const long = this.flags.bool('no-trunc');
    if (!this.flags.bool('no-resolve')) {
      const task = yield* get<Task>(`/tasks/${id}`);
      name = `${serviceName}.${task.Slot ?? 0}`;
      if (!this.flags.bool('no-task-ids')) name += `.${long ? id : id.slice(0, 12)}`;
      const padding = this.width - String(task.Slot ?? 0).length;
      return `${name}@${nodeName}${' '.repeat(Math.max(0, padding))}`;
    }
    const shown = long ? service : service.slice(0, 12);
    name = this.flags.bool('no-task-ids') ? shown : `${shown}.${long ? id : id.slice(0, 12)}`;
    return `${name}@${long ? node : node.slice(0, 12)}`;
  }
}
