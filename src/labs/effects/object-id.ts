/** The identity of a cluster's objects in a lab. An ID is a string, because rehearsals are stored as JSON. */

/** In the order in which they depend on each other, which is the order of repair. */
export const KINDS = [
  'host',
  'node',
  'swarm',
  'file',
  'image',
  'network',
  'volume',
  'secret',
  'config',
  'container',
  'service',
  'traffic',
] as const;
type Kind = (typeof KINDS)[number];

export interface LabObject {
  readonly kind: Kind;
  /** `:8080` is whichever container publishes that port, and `web:/note` a file in a container. */
  readonly name: string;
  /** The node that has the object, or '' if it belongs to the swarm. */
  readonly node: string;
}

/** `KIND|NODE|NAME`. Only this file puts one together or takes one apart. */
export type ObjectId = `${Kind}|${string}|${string}`;

export const idOf = (kind: Kind, node: string, name = ''): ObjectId => `${kind}|${node}|${name}`;

export function objectOf(id: ObjectId): LabObject {
  const [kind, node = '', ...name] = id.split('|');
  return { kind: kind as Kind, node, name: name.join('|') };
}

export const isKind = (id: ObjectId, ...kinds: readonly Kind[]): boolean =>
  kinds.some((kind) => id.startsWith(`${kind}|`));

/** Whether this is a container that the lab knows only by its published port. */
export const isByPort = (id: ObjectId): boolean => objectOf(id).name.startsWith(':');

/** The container that holds a file. Any other object is its own owner. */
export function ownerOf(id: ObjectId): ObjectId {
  const { kind, node, name } = objectOf(id);
  const container = kind === 'file' && /^([^/]+):/.exec(name)?.[1];
  return container ? idOf('container', node, container) : id;
}

export const idsIn = (byId: Readonly<Record<ObjectId, unknown>> = {}) =>
  Object.keys(byId) as ObjectId[];

export const entriesIn = <T>(byId: Readonly<Record<ObjectId, T>> = {}) =>
  Object.entries(byId) as [ObjectId, T][];
