/** Capabilities that a service adds and drops (docker/cli: opts/capabilities.go, `updateCapabilities`). */
import { compareText } from '../../../lib/go-compat/index.ts';

export interface Capabilities {
  CapabilityAdd?: string[];
  CapabilityDrop?: string[];
}

function fullName(text: string): string {
  const name = text.trim().toUpperCase();
  return name === 'ALL' || name === 'RESET' || name.startsWith('CAP_') ? name : `CAP_${name}`;
}

function sorted(names: ReadonlySet<string>): string[] {
  return names.has('ALL') ? ['ALL'] : [...names].toSorted(compareText);
}

/**
 * Applies `--cap-add` and `--cap-drop`. Adding a capability that was previously dropped only removes it from
 * the drop list, and vice versa.
 */
export function changeCapabilities(
  before: Capabilities,
  toAdd: readonly string[],
  toDrop: readonly string[],
): Required<Capabilities> {
  const adding = new Set(toAdd.map(fullName));
  const dropping = new Set(toDrop.map(fullName));
  const add = new Set(adding.delete('RESET') ? [] : before.CapabilityAdd);
  const drop = new Set(dropping.delete('RESET') ? [] : before.CapabilityDrop);
  for (const name of dropping) if (!adding.has(name) && !add.delete(name)) drop.add(name);
  for (const name of adding) if (!drop.delete(name)) add.add(name);
  return { CapabilityAdd: sorted(add), CapabilityDrop: sorted(drop) };
}
