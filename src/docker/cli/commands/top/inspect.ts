/** `docker inspect`: inspects any kind of object by name. */
import { compareText } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { BAD_TYPE, INSPECTS_CONFIGS, REFUSES_EMPTY_TYPE } from '../../../../api/versions/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { err } from '../../invocation.ts';
import { inspectAll, type Inspected } from '../../inspect.ts';
import { inRelease } from '../../release.ts';
import { swarmObject } from '../../swarm-shapes.ts';
import { findContainer } from '../container/find.ts';
import { findImage } from '../image/inspect.ts';
import { findNetwork } from '../network/inspect.ts';
import { inspectNode } from '../node/reference.ts';
import { LooseStruct } from '../../typed.ts';
import { findVolume } from '../volume/inspect.ts';

type Find = (name: string, size: boolean) => Sys<Inspected>;

function swarm(kind: string, path: string, shape: string): Find {
  return function* (name) {
    const query = { insertDefaults: kind === 'service' ? true : undefined };
    const raw = yield* get<object>(`/${path}/${name}`, { query, missing: [kind, name] });
    return { raw, typed: swarmObject(shape, raw), keepsRaw: true };
  };
}

/** Object types, in the order the client tries them. */
const FINDERS: readonly (readonly [type: string, find: Find, inSwarm: boolean])[] = [
  ['container', (name, size) => findContainer(name, size), false],
  ['image', (name) => findImage(name), false],
  ['network', (name) => findNetwork(name), false],
  [
    'volume',
    function* (name) {
      return { ...(yield* findVolume(name)), keepsRaw: true };
    },
    false,
  ],
  ['service', swarm('service', 'services', 'Service'), true],
  ['task', swarm('task', 'tasks', 'Task'), true],
  [
    'node',
    function* (name) {
      const raw = yield* inspectNode(name);
      return { raw, typed: swarmObject('Node', raw), keepsRaw: true };
    },
    true,
  ],
  [
    'plugin',
    function* (name) {
      const raw = yield* get<Record<string, unknown>>(`/plugins/${name}/json`, {
        missing: ['plugin', name],
      });
      return { raw, typed: new LooseStruct('*types.Plugin', raw), keepsRaw: true };
    },
    false,
  ],
  ['secret', swarm('secret', 'secrets', 'Secret'), true],
  ['config', swarm('config', 'configs', 'Config'), true],
];

const finders = () => FINDERS.filter(([kind]) => kind !== 'config' || inRelease(INSPECTS_CONFIGS));

/** True if this lookup error means that the next object type should be tried. */
const mayGoOn = (error: CliError) =>
  error.status === 404 || /not supported|invalid reference format/.test(error.message);

/** Whether this node is a swarm manager. Only a manager can look up swarm objects. */
function* isManager(): Sys<boolean> {
  try {
    const info = yield* get<{ Swarm?: { ControlAvailable: boolean } }>('/info');
    return info.Swarm?.ControlAvailable ?? false;
  } catch (error) {
    if (error instanceof CliError) return false;
    throw error;
  }
}

function* search(name: string, type: string, size: boolean): Sys<Inspected> {
  let manager: boolean | undefined;
  for (const [kind, find, inSwarm] of finders()) {
    if (type !== '' && kind !== type) continue;
    if (type === '' && inSwarm && !(manager ??= yield* isManager())) continue;
    try {
      const found = yield* find(name, size);
      if (size && kind !== 'container') yield* err(`WARNING: --size ignored for ${kind}\n`);
      return found;
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      if (type !== '' || !mayGoOn(error)) throw error;
    }
  }
  throw new CliError(`Error: No such object: ${name}`);
}

export const inspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] NAME|ID [NAME|ID...]',
  summary: 'Return low-level information on Docker objects',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
    {
      name: 'size',
      short: 's',
      type: 'bool',
      help: 'Display total file sizes if the type is container',
    },
    { name: 'type', type: 'string', help: 'Return JSON for specified type' },
  ],
  args: atLeast(1),
  completes: ['object'],
  *run({ flags, args }) {
    const type = flags.text('type');
    const kinds = finders().map(([kind]) => kind);
    const isEmpty = type === '' && flags.changed('type') && inRelease(REFUSES_EMPTY_TYPE);
    if (isEmpty || (type !== '' && !kinds.includes(type)))
      throw new CliError(inRelease(BAD_TYPE)(type, kinds.toSorted(compareText)));
    yield* inspectAll(args, flags.text('format'), (name) => search(name, type, flags.bool('size')));
  },
};
