/**
 * Placement constraint parsing and matching, as in swarmkit `manager/constraint/constraint.go`. The control
 * API parses constraints to reject invalid ones. The scheduler, global orchestrator, updater and constraint
 * enforcer match them.
 */
import { addrError, prefixError } from '../../../lib/go-compat/index.ts';
import type { Node } from '../../../api/index.ts';
import { parseAddress } from '../allocator/ipv4.ts';

export const NODE_LABEL_PREFIX = 'node.labels.';
export const ENGINE_LABEL_PREFIX = 'engine.labels.';

export interface Constraint {
  readonly key: string;
  readonly operator: '==' | '!=';
  readonly value: string;
}

/**
 * The node fields that a constraint can test. `Role` is the node's observed role, which only nodes from the
 * store have. `Spec.Role` is the desired role.
 */
export type ConstraintNode = Pick<Node, 'ID' | 'Spec' | 'Description' | 'Status'> & {
  readonly Role?: string;
};

const KEY = /^[a-z_][a-z0-9\-_.]+$/i;
const VALUE = /^[a-z0-9:\-_\s.*()?+[\]\\^$|/]+$/i;

/** Parses a list of constraints. `error` is the message the control API returns. */
export function parseConstraints(
  expressions: readonly string[],
): { readonly constraints: Constraint[] } | { readonly error: string } {
  const constraints: Constraint[] = [];
  for (const expression of expressions) {
    const operator = expression.includes('==') ? '==' : expression.includes('!=') ? '!=' : '';
    if (operator === '') return { error: 'constraint expected one operator from ==, !=' };
    const at = expression.indexOf(operator);
    const key = expression.slice(0, at).trim();
    if (!KEY.test(key)) return { error: `key '${key}' is invalid` };
    const value = expression.slice(at + 2).trim();
    if (!VALUE.test(value)) return { error: `value '${value}' is invalid` };
    constraints.push({ key, operator, value });
  }
  return { constraints };
}

/** Parses the already validated constraints of a stored spec. Invalid ones count as no constraints. */
export function storedConstraints(expressions: readonly string[] | undefined): Constraint[] {
  if (!expressions || expressions.length === 0) return [];
  const parsed = parseConstraints(expressions);
  return 'error' in parsed ? [] : parsed.constraints;
}

/** True if the node satisfies all the constraints. */
export function nodeMatches(constraints: readonly Constraint[], node: ConstraintNode): boolean {
  return constraints.every((constraint) => satisfies(constraint, node));
}

function satisfies(constraint: Constraint, node: ConstraintNode): boolean {
  const key = constraint.key.toLowerCase();
  if (key === 'node.ip') return matchesAddress(constraint, node.Status.Addr);
  const actual = property(key, constraint.key, node);
  if (actual === undefined) return false;
  const equal = actual.toLowerCase() === constraint.value.toLowerCase();
  return constraint.operator === '==' ? equal : !equal;
}

/** The node's value for a key: '' if the node has none, undefined if the key is unknown. */
function property(lowerKey: string, key: string, node: ConstraintNode): string | undefined {
  switch (lowerKey) {
    case 'node.id':
      return node.ID;
    case 'node.hostname':
      return node.Description.Hostname ?? '';
    case 'node.role':
      return node.Role ?? node.Spec.Role;
    case 'node.platform.os':
      return node.Description.Platform.OS ?? '';
    case 'node.platform.arch':
      return node.Description.Platform.Architecture ?? '';
  }
  if (key.length > NODE_LABEL_PREFIX.length && lowerKey.startsWith(NODE_LABEL_PREFIX))
    return label(node.Spec.Labels, key.slice(NODE_LABEL_PREFIX.length));
  if (key.length > ENGINE_LABEL_PREFIX.length && lowerKey.startsWith(ENGINE_LABEL_PREFIX))
    return label(node.Description.Engine.Labels, key.slice(ENGINE_LABEL_PREFIX.length));
  return undefined;
}

/**
 * Returns a label's value, or '' if it isn't set. Label names are case-sensitive, unlike the rest of a
 * constraint's key.
 */
export function label(labels: Readonly<Record<string, string>> | undefined, name: string): string {
  return labels !== undefined && Object.hasOwn(labels, name) ? labels[name]! : '';
}

/** The value is an address or a subnet. A malformed one matches no node, whatever the operator. */
function matchesAddress({ operator, value }: Constraint, address: string): boolean {
  const [base = '', bits = '32'] = value.split('/');
  // Unlike `netip`, Go's `ParseCIDR` allows leading zeros after the slash.
  const subnet = value.replace(/\/0+(?=\d)/, '/');
  if (value.includes('/') ? prefixError(subnet) : addrError(value)) return false;
  // Nodes have IPv4 addresses, which differ from every IPv6 address.
  const wanted = parseAddress(base);
  const own = parseAddress(address);
  const subnetOf = (ip: number) => Math.floor(ip / 2 ** (32 - Number(bits)));
  const within = wanted !== undefined && own !== undefined && subnetOf(own) === subnetOf(wanted);
  return operator === '==' ? within : !within;
}
