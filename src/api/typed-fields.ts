/** Request fields that Docker 29 decodes into Go types with their own parsers: addresses, subnets and ports. */
import { recordOf, wordTable } from '../lib/base/index.ts';
import { addrError, prefixError, shapeValue, type Shape } from '../lib/go-compat/index.ts';

type Check = (value: unknown) => string | undefined;

/** Applies a parser to a string, or to the strings in a list or map. An empty string is the zero value. */
const each =
  (parse: (text: string) => string | undefined): Check =>
  (value) =>
    (typeof value === 'string' ? [value] : Object.values(value ?? {}))
      .map((text) => (typeof text === 'string' && text !== '' ? parse(text) : undefined))
      .find(Boolean);

function portError(text: string): string | undefined {
  const [port = ''] = text.split('/');
  if (/^\d+$/.test(port))
    return Number(port) > 65_535 ? `invalid port '${port}': value out of range` : undefined;
  return `invalid port '${port}': ${port === '' ? 'value is empty' : 'invalid syntax'}`;
}

const ports: Check = (value) => each(portError)(Object.keys(recordOf(value)));
const addresses = each(addrError);
const subnets = each(prefixError);

const CHECKS: Readonly<Record<string, Check>> = wordTable({
  AuxiliaryAddresses: addresses,
  Dns: addresses,
  Gateway: addresses,
  HostIp: addresses,
  IPv4Address: addresses,
  IPv6Address: addresses,
  LinkLocalIPs: addresses,
  Nameservers: addresses,
  DefaultAddrPool: subnets,
  IPRange: subnets,
  Subnet: subnets,
  ExposedPorts: ports,
  PortBindings: ports,
});

function fieldError(value: unknown, shape: Shape | undefined): string | undefined {
  if (typeof shape !== 'object' || !value) return undefined;
  for (const [name, item] of Object.entries(value)) {
    const error =
      'struct' in shape
        ? (CHECKS[name]?.(item) ?? fieldError(item, shape.fields[name]))
        : fieldError(item, 'list' in shape ? shape.list : shape.map);
    if (error) return error;
  }
  return undefined;
}

/** Makes the lists that used to accept a single string ordinary lists. */
function withPlainLists(shape: Shape): Shape {
  if (shape === 'strings') return { list: 'string' };
  if (typeof shape === 'string' || !('struct' in shape)) return shape;
  const fields = Object.entries(shape.fields).map(
    ([name, field]) => [name, withPlainLists(field)] as const,
  );
  return { ...shape, fields: Object.fromEntries(fields) };
}

export function shapeTypedValue(value: unknown, shape: Shape): ReturnType<typeof shapeValue> {
  const decoded = shapeValue(value, withPlainLists(shape));
  const mismatch = 'value' in decoded ? fieldError(decoded.value, shape) : undefined;
  return mismatch === undefined ? decoded : { mismatch };
}
