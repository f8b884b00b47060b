/**
 * Go's `json.Unmarshal` of a value into a declared type, with its errors. The result has the type's exact
 * field names (Go matches keys case-insensitively); unknown fields are dropped.
 */

/**
 * A description of the Go type that JSON is decoded into. The type 'strings' is moby's `strslice.StrSlice`,
 * which accepts either a list of strings or a single string.
 */
export type Shape =
  | 'string'
  | 'bool'
  | 'int'
  | 'int64'
  | 'uint64'
  | 'uint32'
  | 'uint16'
  | 'float64'
  | 'strings'
  | 'any'
  | { readonly list: Shape }
  /** A Go map. `named` is the Go name of the map type itself, if it has one. */
  | { readonly map: Shape; readonly named?: string }
  | StructShape;

export interface StructShape {
  /** The package-qualified Go name: `container.HostConfig`. */
  readonly struct: string;
  readonly fields: Readonly<Record<string, Shape>>;
}

export function isStruct(shape: Shape): shape is StructShape {
  return typeof shape === 'object' && 'struct' in shape;
}

/** Converts a parsed value to the given shape, or returns Go's error message for the first mismatched field. */
export function shapeValue(
  value: unknown,
  shape: Shape,
): { readonly value: unknown } | { readonly mismatch: string } {
  const walk: Walk = { mismatch: undefined, path: [], holder: '' };
  const shaped = fit(value, shape, walk);
  return walk.mismatch === undefined ? { value: shaped } : { mismatch: walk.mismatch };
}

interface Walk {
  /** The error for the first value of the wrong type. As in Go, decoding continues with the other fields. */
  mismatch: string | undefined;
  /** Field names from the outermost struct down, excluding map keys and list indexes. */
  readonly path: string[];
  /** Name of the innermost struct, without its package. */
  holder: string;
}

function goType(shape: Shape): string {
  if (shape === 'any') return 'interface {}';
  if (shape === 'strings') return 'string';
  if (typeof shape === 'string') return shape;
  if ('list' in shape) return `[]${goType(shape.list)}`;
  if ('map' in shape) return shape.named ?? `map[string]${goType(shape.map)}`;
  return shape.struct;
}

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  return typeof value;
}

function mismatch(value: unknown, shape: Shape, walk: Walk, detail = ''): undefined {
  if (walk.mismatch !== undefined) return undefined;
  const field = walk.path.length === 0 ? '' : `${walk.holder}.${walk.path.join('.')}`;
  const place = field === '' ? 'Go value' : `Go struct field ${field}`;
  walk.mismatch = `json: cannot unmarshal ${kindOf(value)}${detail} into ${place} of type ${goType(shape)}`;
  return undefined;
}

const INTEGER_LIMITS: Readonly<Record<string, readonly [number, number]>> = Object.freeze({
  int: [-(2 ** 63), 2 ** 63],
  int64: [-(2 ** 63), 2 ** 63],
  uint64: [0, 2 ** 64],
  uint32: [0, 2 ** 32 - 1],
  uint16: [0, 65535],
});

const FIELD = { enumerable: true, writable: true, configurable: true };

function fit(value: unknown, shape: Shape, walk: Walk): unknown {
  if (value === null) return shape === 'any' ? null : isStruct(shape) ? null : undefined;
  if (shape === 'any') return value;
  if (typeof shape === 'string') return fitScalar(value, shape, walk);
  if ('list' in shape) {
    if (!Array.isArray(value)) return mismatch(value, shape, walk);
    return value.map((item) => {
      const fitted = fit(item === null && isStruct(shape.list) ? {} : item, shape.list, walk);
      return fitted === undefined ? zeroOf(shape.list) : fitted;
    });
  }
  if (typeof value !== 'object' || Array.isArray(value)) return mismatch(value, shape, walk);
  if ('map' in shape) {
    const out: Record<string, unknown> = {};
    for (const [key, item] of Object.entries(value)) {
      const fitted = fit(item, shape.map, walk);
      // Avoid plain assignment, because a label may be named `__proto__`.
      const field = fitted === undefined ? zeroOf(shape.map) : fitted;
      Object.defineProperty(out, key, { ...FIELD, value: field });
    }
    return out;
  }
  return fitStruct(value as Record<string, unknown>, shape, walk);
}

function fitStruct(
  value: Record<string, unknown>,
  shape: StructShape,
  walk: Walk,
): Record<string, unknown> {
  const out: Record<string, unknown> = {};
  const outer = walk.holder;
  for (const [key, item] of Object.entries(value)) {
    const name = Object.hasOwn(shape.fields, key) ? key : findFolded(shape, key);
    if (name === undefined) continue;
    walk.holder = shape.struct.slice(shape.struct.lastIndexOf('.') + 1);
    walk.path.push(name);
    const fitted = fit(item, shape.fields[name]!, walk);
    walk.path.pop();
    if (fitted !== undefined) out[name] = fitted;
  }
  walk.holder = outer;
  return out;
}

function findFolded(shape: StructShape, key: string): string | undefined {
  const wanted = key.toLowerCase();
  return Object.keys(shape.fields).find((name) => name.toLowerCase() === wanted);
}

function fitScalar(value: unknown, shape: Shape & string, walk: Walk): unknown {
  if (shape === 'strings') {
    if (typeof value === 'string') return [value];
    // Like Go, try to decode anything other than a list of strings as a single string, so the error names the
    // type `string`.
    const isList = Array.isArray(value) && value.every((i) => i === null || typeof i === 'string');
    return isList ? value.map((item) => item ?? '') : mismatch(value, 'string', walk);
  }
  if (shape === 'string') return typeof value === 'string' ? value : mismatch(value, shape, walk);
  if (shape === 'bool') return typeof value === 'boolean' ? value : mismatch(value, shape, walk);
  if (typeof value !== 'number') return mismatch(value, shape, walk);
  if (shape === 'float64') return value;
  const [low, high] = INTEGER_LIMITS[shape]!;
  if (Number.isInteger(value) && value >= low && value <= high) return value;
  return mismatch(value, shape, walk, ` ${value}`);
}

function zeroOf(shape: Shape): unknown {
  if (shape === 'string') return '';
  if (shape === 'bool') return false;
  if (shape === 'any' || shape === 'strings' || typeof shape === 'object') return null;
  return 0;
}
