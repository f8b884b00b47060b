/**
 * The task table shared by `service ps`, `node ps` and `stack ps` (docker/cli: cli/command/task and
 * idresolver). Names come from the service and slot, and a slot's older tasks are indented below the newest.
 */
import { type Node, type Service, type Task } from '../../api/index.ts';
import { humanDuration } from '../../lib/go-compat/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { get } from './client.ts';
import { ifPossible } from './errors.ts';
import { printRows, type Columns } from './format/formatter.ts';
import { listFormat, type ListFormats } from './format/list-format.ts';
import { imageWithoutDigest, naturalCompare, secondsOf, titleWord } from './format/text.ts';
import { nowSeconds, type Invocation } from './invocation.ts';

const TASK_FORMATS: ListFormats = {
  table:
    'table {{.ID}}\t{{.Name}}\t{{.Image}}\t{{.Node}}\t{{.DesiredState}}\t{{.CurrentState}}' +
    '\t{{.Error}}\t{{.Ports}}',
  quiet: '{{.ID}}',
  raw:
    'id: {{.ID}}\nname: {{.Name}}\nimage: {{.Image}}\nnode: {{.Node}}\n' +
    'desired_state: {{.DesiredState}}\ncurrent_state: {{.CurrentState}}\n' +
    'error: {{.Error}}\nports: {{.Ports}}\n',
  rawQuiet: 'id: {{.ID}}',
  setting: 'tasksFormat',
};
const ERROR_LENGTH_MAX = 30;

interface TaskRow {
  readonly task: Task;
  readonly name: string;
  readonly node: string;
  readonly trunc: boolean;
  readonly now: number;
}

function errorText({ task, trunc }: TaskRow): string {
  let text = task.Status.Err ?? '';
  if (text === '') return '';
  if (trunc && text.length > ERROR_LENGTH_MAX) text = `${text.slice(0, ERROR_LENGTH_MAX - 1)}…`;
  return `"${text}"`;
}

function portsText(task: Task): string {
  const ports = task.Status.PortStatus?.Ports ?? [];
  return ports
    .map((port) => `*:${port.PublishedPort ?? 0}->${port.TargetPort ?? 0}/${port.Protocol ?? ''}`)
    .join(',');
}

const taskColumns: Columns<TaskRow> = {
  type: '*task.taskContext',
  columns: {
    ID: ['ID', ({ task, trunc }) => (trunc ? task.ID.slice(0, 12) : task.ID)],
    Name: ['NAME', (row) => row.name],
    Image: [
      'IMAGE',
      ({ task, trunc }) => {
        const image = task.Spec.ContainerSpec?.Image ?? '';
        return trunc ? imageWithoutDigest(image) : image;
      },
    ],
    Node: ['NODE', (row) => row.node],
    DesiredState: ['DESIRED STATE', ({ task }) => titleWord(task.DesiredState)],
    CurrentState: [
      'CURRENT STATE',
      ({ task, now }) => {
        const since = now - secondsOf(task.Status.Timestamp);
        return `${titleWord(task.Status.State)} ${humanDuration(since).toLowerCase()} ago`;
      },
    ],
    Error: ['ERROR', errorText],
    Ports: ['PORTS', ({ task }) => portsText(task)],
  },
};

/** Resolves IDs to names, with one request per ID. An unknown ID resolves to itself. */
export class NameResolver {
  private readonly resolve: boolean;
  private readonly services = new Map<string, string>();
  private readonly nodes = new Map<string, string>();

  constructor(resolve: boolean) {
    this.resolve = resolve;
  }

  *service(id: string): Sys<string> {
    if (!this.resolve || id === '') return id;
    const known = this.services.get(id);
    if (known !== undefined) return known;
    const service = yield* ifPossible(
      get<Service>(`/services/${id}`, { query: { insertDefaults: false } }),
    );
    const name = service?.Spec.Name ?? id;
    this.services.set(id, name);
    return name;
  }

  *node(id: string): Sys<string> {
    if (!this.resolve || id === '') return id;
    const known = this.nodes.get(id);
    if (known !== undefined) return known;
    const node = yield* ifPossible(get<Node>(`/nodes/${id}`));
    const name = node?.Spec.Name || node?.Description.Hostname || id;
    this.nodes.set(id, name);
    return name;
  }
}

/** Prints tasks according to the command's `--no-resolve`, `--no-trunc`, `--quiet` and `--format` flags. */
export function* printTasks(tasks: readonly Task[], c: Invocation, fullIds = false): Sys<void> {
  const { flags } = c;
  const resolver = new NameResolver(!flags.bool('no-resolve'));
  const named: { task: Task; name: string }[] = [];
  for (const task of tasks) {
    const service = yield* resolver.service(task.ServiceID ?? '');
    named.push({ task, name: `${service}.${task.Slot ? task.Slot : (task.NodeID ?? '')}` });
  }
  named.sort(
    (a, b) =>
      naturalCompare(a.name, b.name) || secondsOf(b.task.CreatedAt) - secondsOf(a.task.CreatedAt),
  );
  const format = yield* listFormat(c, TASK_FORMATS);
  const indent = format.trim().startsWith('table') ? ' \\_ ' : '';
  const now = yield* nowSeconds();
  // Display names are keyed by task ID, so if a task is listed twice, both rows show the name computed for
  // the second row.
  const names = new Map(
    named.map(({ task, name }, i) => [task.ID, name === named[i - 1]?.name ? indent + name : name]),
  );
  const rows: TaskRow[] = [];
  for (const { task } of named)
    rows.push({
      task,
      name: names.get(task.ID)!,
      node: yield* resolver.node(task.NodeID ?? ''),
      trunc: !flags.bool('no-trunc') && !fullIds,
      now,
    });
  yield* printRows(taskColumns, rows, format);
}
