/** Warnings: the hazards that a stack file shows by itself, and that no played failure would reveal. */
import type { LoadedStack } from '../load.ts';
import type { KeyPath } from '../refusal.ts';
import type { KnownService } from '../targets.ts';
import { dict, variableUses } from '../variables.ts';
import { aliasWarnings } from './aliases.ts';
import { bindWarnings, dataWarnings } from './data.ts';
import { imageWarnings } from './images.ts';
import { nameWarnings, portWarnings } from './ports.ts';
import { traefikWarnings } from './traefik.ts';
import { WARNING_KINDS, type StackWarning } from './warning.ts';

/** `hasWorkers` is false only if the user has said that every node is a manager. */
export function warningsOf(
  all: readonly KnownService[],
  { config, guessedVariables, assumptions }: LoadedStack,
  lineOf: (path: KeyPath) => number,
  hasWorkers: boolean,
): StackWarning[] {
  const services = all.filter(({ spec }) => spec.Mode.Replicated?.Replicas !== 0);
  const guessedIn = ({ name }: KnownService) =>
    [...variableUses(dict(dict(config['services'])[name])['image'])].filter(
      (use) => guessedVariables.has(use.name) && !use.hasDefault,
    );
  const isImageGuessed = (service: KnownService) => guessedIn(service).length > 0;
  const found = [
    ...dataWarnings(services, isImageGuessed),
    ...portWarnings(services, new Set([...guessedVariables.values()].map(Number))),
    ...nameWarnings(services),
    ...aliasWarnings(services),
    ...services.flatMap(bindWarnings),
    ...traefikWarnings(services, [...guessedVariables.values()]),
    ...services.flatMap((service) =>
      [...imageWarnings(service, hasWorkers)].filter(({ kind }) => {
        // An unset tag leaves the repository known.
        if (kind === 'local-image')
          return guessedIn(service).every(({ before }) => before.includes(':'));
        return kind === 'needs-manager' || !isImageGuessed(service);
      }),
    ),
  ];
  const serviceOf = (name: string) => services.find((each) => each.name === name)!;
  const distinct = new Map(found.map((each) => [JSON.stringify(each), each]));
  const open = [...distinct.values()].filter(({ kind, service }) => {
    const isAccepted = serviceOf(service).facts.accept?.includes(kind);
    if (isAccepted) assumptions.push({ kind: 'accepted', service, name: kind });
    return !isAccepted;
  });
  return open
    .map(({ at, ...hazard }) => ({ ...hazard, line: lineOf(['services', hazard.service, ...at]) }))
    .sort(
      (a, b) =>
        Number(serviceOf(a.service).isMonitor) - Number(serviceOf(b.service).isMonitor) ||
        WARNING_KINDS.indexOf(a.kind) - WARNING_KINDS.indexOf(b.kind),
    );
}
