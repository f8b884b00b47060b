/** The warning about a name that resolves to a database and to another service. */
import type { KnownService } from '../targets.ts';
import type { Located } from './warning.ts';

/** Services without data often share an alias on purpose, as a canary and its stable version do. */
export function* aliasWarnings(services: readonly KnownService[]): Iterable<Located> {
  const owners = new Map<string, KnownService>();
  for (const service of services)
    for (const { Target, Aliases = [] } of service.spec.TaskTemplate.Networks ?? [])
      for (const host of Aliases) {
        const key = `${host.toLowerCase()} ${Target}`;
        const other = owners.get(key) ?? service;
        owners.set(key, other);
        if (other === service || (service.role !== 'store' && other.role !== 'store')) continue;
        const at = ['networks'];
        yield { kind: 'shared-alias', service: service.name, other: other.name, host, at };
      }
}
