/**
 * Typed views of API responses, mirroring the Go structs that the real client decodes into, for `inspect -f`
 * and `info -f`. Fields omitted from the JSON have zero values, durations and times print as such, and
 * unknown fields give Go's errors. Each struct is described by a short table of its fields.
 */
import { inRelease } from './release.ts';
import { MISSING_FIELDS, VERSION_IS_A_NUMBER } from '../../api/versions/index.ts';
import { Fingerprint, fromBase64, NO_BYTES, wordTable } from '../../lib/base/index.ts';
import {
  GoDuration,
  GoFileMode,
  type GoObject,
  GoTime,
  NIL_LIST,
  NIL_MAP,
  NO_FIELD,
  isGoObject,
  isMap,
  KEY_TYPE,
} from '../../lib/go-compat/index.ts';

/**
 * A field's kind: s string, n number, b bool, d duration, t time, f file mode, x bytes, l list, m map, any. A
 * leading `*` is a pointer, `[]NAME` a list of structs, `m:NAME` a map of them, NAME a struct, and `&NAME` an
 * embedded struct, whose fields are promoted to the enclosing one. The field's JSON name follows after a
 * space if it differs. `ip` and `cidr` are an address and a prefix of Go's netip package, and `ports:NAME` is
 * a map whose keys are ports.
 */
export type Kind = string;
export type Shapes = Readonly<Record<string, Readonly<Record<string, Kind>>>>;

const known = new Map<object, Map<Shapes, Shapes>>();

/** Returns the Go struct definitions without the fields that the running client's release lacks. */
export function shapesHere(shapes: Shapes): Shapes {
  const missing = inRelease(MISSING_FIELDS);
  const made = known.get(missing) ?? new Map<Shapes, Shapes>();
  known.set(missing, made);
  let here = made.get(shapes);
  if (here) return here;
  here = Object.fromEntries(
    Object.entries(shapes).map(([name, fields]) => [
      name,
      Object.fromEntries(
        Object.entries(fields).filter(([field]) => !missing[name]?.includes(field)),
      ),
    ]),
  );
  made.set(shapes, here);
  return here;
}

/** A nil pointer to a struct. Accessing any field is an error. */
class NilPointer implements GoObject {
  readonly goType: string;
  readonly isGoObject = true;
  readonly isNil = true;
  constructor(goType: string) {
    this.goType = goType;
  }
  get(): unknown {
    return NO_FIELD;
  }
  toJson(): unknown {
    return null;
  }
  values(): readonly unknown[] {
    return [];
  }
}

/** A `netip.Addr` or `netip.Prefix`. It is a struct, so it counts as true even when it is empty. */
class NetIp implements GoObject {
  readonly goType: 'netip.Addr' | 'netip.Prefix';
  private readonly value: string;
  readonly isGoObject = true;
  readonly text: string;
  constructor(goType: 'netip.Addr' | 'netip.Prefix', value: string) {
    this.goType = goType;
    this.value = value;
    this.text = value || (goType === 'netip.Addr' ? 'invalid IP' : 'invalid Prefix');
  }
  get(name: string): unknown {
    if (name === 'String') return this.text;
    if (name === 'IsValid') return this.value !== '';
    const [address = '', bits = -1] = this.value.split('/');
    if (this.goType === 'netip.Addr') {
      if (name === 'Is4') return /^[\d.]+$/.test(address);
      return name === 'Is6' ? address.includes(':') : NO_FIELD;
    }
    if (name === 'Addr') return new NetIp('netip.Addr', address);
    return name === 'Bits' ? Number(bits) : NO_FIELD;
  }
  toJson(): unknown {
    return this.value;
  }
  values(): readonly unknown[] {
    return [];
  }
}

/** Formatters for the Go types that have their own `String()` method (docker/go-units). */
const STRINGERS: Readonly<
  Record<string, (data: Readonly<Record<string, unknown>>) => string | undefined>
> = {
  Version: ({ Index }) => (inRelease(VERSION_IS_A_NUMBER) ? String(Number(Index)) : undefined),
  PrintedPlatform: ({ os, architecture, variant }) =>
    [os, architecture, variant].map(textOf).filter(Boolean).join('/'),
  Ulimit: ({ Name, Soft, Hard }) => `${String(Name)}=${Number(Soft)}:${Number(Hard)}`,
};

/**
 * The fields of each Go type that are left out of the JSON output when empty (`omitempty`), even if the
 * daemon's response included them.
 */
const OMITS_EMPTY: Readonly<Record<string, 'all' | readonly string[]>> = wordTable({
  OciConfig: 'all',
  Network: ['Peers'],
  NetworkResource: ['Peers', 'Services'],
});

function isEmpty(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return !value;
}

/** API data viewed as a Go struct, whose fields are described by one of the field tables. */
export class TypedStruct implements GoObject {
  private readonly shapes: Shapes;
  readonly goType: string;
  private readonly shape: string;
  private readonly data: Readonly<Record<string, unknown>>;
  /**
   * The object's ID plus the field path to this struct. Go templates print nested pointers as memory
   * addresses, and the simulator derives fake addresses from this string.
   */
  private way: string;
  readonly address: string | undefined;
  readonly isGoObject = true;
  constructor(
    shapes: Shapes,
    goType: string,
    shape: string,
    data: Readonly<Record<string, unknown>>,
    way: string = textOf(data['Id'] ?? data['ID']),
    address?: string,
  ) {
    this.shapes = shapes;
    this.goType = goType;
    this.shape = shape;
    this.data = data;
    this.way = way;
    this.address = address;
  }

  /** Makes the printed pointer addresses depend on the PID, because each real process has its own heap. */
  moveTo(pid: number): void {
    this.way = `${pid}:${this.way}`;
  }

  get text(): string | undefined {
    return STRINGERS[this.shape]?.(this.data);
  }
  get(name: string): unknown {
    const fields = this.shapes[this.shape]!;
    if (Object.hasOwn(fields, name)) return this.field(name, fields[name]!);
    for (const [inner, spec] of Object.entries(fields)) {
      const found = spec.startsWith('&') ? this.embedded(inner, spec).get(name) : NO_FIELD;
      if (found !== NO_FIELD) return found;
    }
    return NO_FIELD;
  }
  private field(name: string, spec: string): unknown {
    if (spec.startsWith('&')) return this.embedded(name, spec);
    const [kind = '', key = name] = spec.split(' ');
    return view(this.shapes, kind, this.data[key], `${this.way}.${name}`);
  }
  private embedded(name: string, spec: string): TypedStruct {
    return view(this.shapes, spec.slice(1), this.data, `${this.way}.${name}`) as TypedStruct;
  }
  toJson(): unknown {
    const json: Record<string, unknown> = {};
    const omitted = OMITS_EMPTY[this.shape];
    for (const [name, spec] of Object.entries(this.shapes[this.shape]!)) {
      if (spec.startsWith('&')) Object.assign(json, this.embedded(name, spec).toJson());
      const key = spec.split(' ')[1] ?? name;
      const value = this.data[key];
      if ((omitted === 'all' || omitted?.includes(name)) && isEmpty(value)) continue;
      if (value !== undefined) json[key] = value === null ? null : this.get(name);
    }
    return json;
  }
  values(): readonly unknown[] {
    return Object.entries(this.shapes[this.shape]!).map(([name, spec]) => {
      const value = this.field(name, spec);
      const isBare = /^\*[nbs]/.test(spec) && !isGoObject(value);
      return isBare ? addressOf(`${this.way}.${name}`) : value;
    });
  }
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

/** A pointer as Go prints it: an arbitrary heap address, distinct for each value. */
function addressOf(way: string): string {
  return `0xc000${new Fingerprint().text(way).digest().slice(0, 6)}`;
}

const ZERO_TIME = '0001-01-01T00:00:00Z';

function view(shapes: Shapes, kind: Kind, value: unknown, way: string): unknown {
  if (kind.startsWith('*')) {
    const inner = kind.slice(1);
    if (value === undefined || value === null)
      return new NilPointer(shapes[inner] ? `*swarm.${inner}` : '*int');
    return shapes[inner]
      ? structOf(shapes, inner, value, way, addressOf(way))
      : view(shapes, inner, value, way);
  }
  if (kind.startsWith('[]')) {
    if (!Array.isArray(value)) return NIL_LIST;
    const list = value as readonly unknown[];
    return list.map((item, i) => view(shapes, kind.slice(2), item, `${way}.${i}`));
  }
  if (kind.startsWith('ports:')) {
    const map = view(shapes, kind.replace('ports:', 'm:'), value, way) as object;
    return map === NIL_MAP ? map : { ...map, [KEY_TYPE]: 'network.Port' };
  }
  if (kind.startsWith('m:')) {
    if (!isMap(value)) return NIL_MAP;
    const seen = Object.entries(value).map(([key, item]) => [
      key,
      view(shapes, kind.slice(2), item, `${way}.${key}`),
    ]);
    return Object.fromEntries(seen) as unknown;
  }
  switch (kind) {
    case 's':
      return value ?? '';
    case 'n':
      return value ?? 0;
    case 'b':
      return value ?? false;
    case 'd':
      return new GoDuration(typeof value === 'number' ? value : 0);
    case 't':
      return new GoTime(typeof value === 'string' ? value : ZERO_TIME);
    case 'f':
      return new GoFileMode(typeof value === 'number' ? value : 0);
    case 'x':
      if (value === undefined || value === null) return NIL_LIST;
      return (typeof value === 'string' ? fromBase64(value) : undefined) ?? NO_BYTES;
    case 'l':
      return value ?? NIL_LIST;
    case 'm':
      return value ?? NIL_MAP;
    case 'ip':
      return new NetIp('netip.Addr', textOf(value));
    case 'cidr':
      return new NetIp('netip.Prefix', textOf(value));
    case 'any':
      return value;
    default:
      return structOf(shapes, kind, value, way);
  }
}

function structOf(shapes: Shapes, kind: string, value: unknown, way: string, address?: string) {
  const data = isMap(value) ? value : {};
  return new TypedStruct(shapes, `swarm.${kind}`, kind, data, way, address);
}

/** Go field names that differ from the JSON names. */
const GO_NAMES: Readonly<Record<string, string>> = wordTable({
  ID: 'Id',
  APIVersion: 'ApiVersion',
  HTTPProxy: 'HttpProxy',
  HTTPSProxy: 'HttpsProxy',
  NanoCPUs: 'NanoCpus',
  CPUShares: 'CpuShares',
  CPUPeriod: 'CpuPeriod',
  CPUQuota: 'CpuQuota',
  CPURealtimePeriod: 'CpuRealtimePeriod',
  CPURealtimeRuntime: 'CpuRealtimeRuntime',
  CPUCount: 'CpuCount',
  CPUPercent: 'CpuPercent',
  DNS: 'Dns',
  DNSOptions: 'DnsOptions',
  DNSSearch: 'DnsSearch',
  HostIP: 'HostIp',
});
const JSON_ONLY = new Set(Object.values(GO_NAMES));

/** Fields whose objects are Go maps, not structs. */
const MAP_FIELDS = new Set([
  'Labels',
  'Ports',
  'Networks',
  'Options',
  'Volumes',
  'ExposedPorts',
  'Sysctls',
  'Tmpfs',
  'StorageOpt',
  'Data',
  'Containers',
  'Services',
  'PortBindings',
  'DriverOpts',
  'LogConfig.Config',
  'IndexConfigs',
  'Runtimes',
  'Attributes',
  'Status',
]);

/**
 * A Go struct that has no field table, so its fields are taken from its JSON data (used for plugins,
 * `docker version` and `docker info`). A template that uses a field missing from the data fails, after which
 * `inspect` tries the raw JSON, as the real client does.
 */
export class LooseStruct implements GoObject {
  readonly goType: string;
  private readonly data: Readonly<Record<string, unknown>>;
  private readonly times: readonly string[];
  readonly isGoObject = true;
  constructor(
    goType: string,
    data: Readonly<Record<string, unknown>>,
    times: readonly string[] = [],
  ) {
    this.goType = goType;
    this.data = data;
    this.times = times;
  }

  get(name: string): unknown {
    const key = GO_NAMES[name] !== undefined && !(name in this.data) ? GO_NAMES[name] : name;
    if (!Object.hasOwn(this.data, key)) return NO_FIELD;
    if (JSON_ONLY.has(name) && name === key) return NO_FIELD;
    const value = this.data[key];
    if (this.times.includes(name) && typeof value === 'string') return new GoTime(value);
    return this.wrap(name, value);
  }
  private wrap(name: string, value: unknown): unknown {
    if (Array.isArray(value)) return value.map((item) => this.wrap('', item));
    if (!isMap(value)) return value;
    const full = `${this.goType.replace(/^\*?types\./, '')}.${name}`;
    if (MAP_FIELDS.has(name) || MAP_FIELDS.has(full)) {
      const map: Record<string, unknown> = {};
      // `Ports` is the only map whose values are lists. A port without bindings has a nil list.
      const none = name === 'Ports' ? NIL_LIST : null;
      for (const [key, item] of Object.entries(value)) map[key] = this.wrap('', item ?? none);
      return map;
    }
    return new LooseStruct(`types.${name || 'Value'}`, value);
  }
  toJson(): unknown {
    const json: Record<string, unknown> = {};
    for (const key of Object.keys(this.data)) json[key] = this.wrap(key, this.data[key]);
    return json;
  }
  values(): readonly unknown[] {
    return Object.keys(this.data).map((key) => this.wrap(key, this.data[key]));
  }
}
