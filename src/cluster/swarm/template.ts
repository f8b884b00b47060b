/**
 * Template expansion for services, and for configs and secrets with a template driver (swarmkit
 * `template/context.go`, `expand.go`). These are Go templates over the task and its node. The leader
 * validates them when it accepts a service, and the node expands them before it creates the container.
 */
import { type ContainerSpec, type Mount } from '../../api/index.ts';
import {
  FunctionError,
  type GoObject,
  NO_FIELD,
  Template,
  TemplateError,
  type TemplateFunctions,
} from '../../lib/go-compat/index.ts';
import type { StoredTask } from './store/index.ts';

export interface TemplateNode {
  readonly hostname: string;
  readonly architecture: string;
  readonly os: string;
}

class Fields implements GoObject {
  readonly goType: string;
  private readonly fields: Readonly<Record<string, unknown>>;
  readonly isGoObject = true;
  constructor(goType: string, fields: Readonly<Record<string, unknown>>) {
    this.goType = goType;
    this.fields = fields;
  }

  get(name: string): unknown {
    return Object.hasOwn(this.fields, name) ? this.fields[name] : NO_FIELD;
  }
  toJson(): unknown {
    return this.fields;
  }
  values(): readonly unknown[] {
    return Object.values(this.fields);
  }
}

/**
 * Wraps `fields` as an anonymous Go struct, with the type name that Go prints in errors: `struct { ID string }`.
 */
function unnamed(fields: Readonly<Record<string, unknown>>): Fields {
  const types = Object.entries(fields).map(([name, value]) => {
    if (value instanceof Fields) return `${name} ${value.goType}`;
    return `${name} ${typeof value === 'string' ? 'string' : 'map[string]string'}`;
  });
  return new Fields(`struct { ${types.join('; ')} }`, fields);
}

/** A task's name: SERVICE.SLOT.TASK, or SERVICE.NODE.TASK for a global service (`api/naming`). */
export function taskName(task: StoredTask): string {
  return `${task.ServiceAnnotations.Name}.${slotOf(task)}.${task.ID}`;
}

function slotOf(task: StoredTask): string {
  return task.Slot ? String(task.Slot) : (task.NodeID ?? '');
}

function contextOf(task: StoredTask, node: TemplateNode): Fields {
  return new Fields('*template.Context', {
    Service: unnamed({
      ID: task.ServiceID ?? '',
      Name: task.ServiceAnnotations.Name,
      Labels: task.ServiceAnnotations.Labels ?? {},
    }),
    Node: unnamed({
      ID: task.NodeID ?? '',
      Hostname: node.hostname,
      Platform: new Fields('template.Platform', { Architecture: node.architecture, OS: node.os }),
    }),
    Task: unnamed({ ID: task.ID, Name: taskName(task), Slot: slotOf(task) }),
  });
}

/** Runs `work`. If it throws a TemplateError, rethrows the error with `what` as a prefix. */
function within<T>(what: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new TemplateError(`${what}: ${error.message}`);
  }
}

/** The task's container spec with all templates expanded. Throws a TemplateError. */
export function expandContainer(task: StoredTask, node: TemplateNode): ContainerSpec {
  const spec = task.Spec.ContainerSpec ?? {};
  const context = contextOf(task, node);
  const fill = (text: string) =>
    text.includes('{{') ? new Template(text, 'expansion').run(context, true) : text;
  const fillValues = (map: Readonly<Record<string, string>>) =>
    Object.fromEntries(
      Object.entries(map).map(([key, value]) => [
        key,
        within(`expanding key ${JSON.stringify(key)}`, () => fill(value)),
      ]),
    );
  return {
    ...spec,
    ...(spec.Env && {
      Env: within('expanding env failed', () => spec.Env!.map((entry) => fillEnv(entry, fill))),
    }),
    ...(spec.Mounts && {
      Mounts: within('expanding mounts failed', () =>
        spec.Mounts!.map((mount) => fillMount(mount, fill, fillValues)),
      ),
    }),
    ...(spec.Hostname && {
      Hostname: within('expanding hostname failed', () => fill(spec.Hostname!)),
    }),
  };
}

/**
 * Expands the templates in a `NAME=VALUE` environment entry. Only the part after the first equals sign is
 * expanded.
 */
function fillEnv(entry: string, fill: (text: string) => string): string {
  const mark = entry.indexOf('=');
  if (mark < 0) return entry;
  const value = within(`expanding env ${JSON.stringify(entry)}`, () => fill(entry.slice(mark + 1)));
  return `${entry.slice(0, mark)}=${value}`;
}

function fillMount(
  mount: Mount,
  fill: (text: string) => string,
  fillValues: (map: Readonly<Record<string, string>>) => Record<string, string>,
): Mount {
  const filled = { ...mount };
  const { Source, Target, VolumeOptions } = mount;
  if (Source !== undefined)
    filled.Source = within(`expanding mount source ${JSON.stringify(Source)}`, () => fill(Source));
  if (Target !== undefined)
    filled.Target = within(`expanding mount target ${JSON.stringify(Target)}`, () => fill(Target));
  if (!VolumeOptions) return filled;
  const { Labels, DriverConfig } = VolumeOptions;
  filled.VolumeOptions = {
    ...VolumeOptions,
    ...(Labels && { Labels: within('expanding volume labels', () => fillValues(Labels)) }),
    ...(DriverConfig?.Options && {
      DriverConfig: {
        ...DriverConfig,
        Options: within('expanding volume driver config', () => fillValues(DriverConfig.Options!)),
      },
    }),
  };
  return filled;
}

/** Real Docker gives config and secret templates no node information. */
const NO_NODE: TemplateNode = { hostname: '', architecture: '', os: '' };

/**
 * Expands a config or secret that has a template driver. `files` looks up other configs and secrets by target
 * path.
 */
export function expandPayload(
  text: string,
  task: StoredTask,
  files: { readonly [kind in 'secret' | 'config']: (target: string) => string | undefined },
): string {
  const find = (kind: 'secret' | 'config') => (target: unknown) => {
    const found = files[kind](String(target));
    if (found === undefined) throw new FunctionError(`${kind} target ${String(target)} not found`);
    return found;
  };
  const functions: TemplateFunctions = {
    secret: find('secret'),
    config: find('config'),
    env: (name) =>
      (task.Spec.ContainerSpec?.Env ?? [])
        .find((entry) => entry.startsWith(`${String(name)}=`))
        ?.slice(String(name).length + 1) ?? '',
  };
  return new Template(text, 'expansion', functions).run(contextOf(task, NO_NODE), true);
}
