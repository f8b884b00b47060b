/** The ports on which the command palette offers Break it. This file is small, because the palette loads it. */
import { checkView } from '../../state/check-view.ts';

const USUAL_PORT = 8000;
const REGISTRY_PORT = 5000;

/**
 * `likely` are the ports that a service publishes in host mode, or that several nodes publish. Without any, a
 * search on the `guess` says what is missing.
 */
export function breakablePorts(): { likely: number[]; guess: number } {
  const screens = Object.values(checkView().screens);
  const ofNodes = screens.flatMap(({ containers }) => [
    ...new Set(containers.flatMap(({ Ports }) => Ports.flatMap((each) => each.PublicPort ?? []))),
  ]);
  const ofServices = screens
    .flatMap(({ cluster }) => cluster?.services ?? [])
    .flatMap(({ Spec }) => Spec.EndpointSpec?.Ports ?? []);
  const likely = new Set([
    ...ofNodes.filter((port, i) => ofNodes.indexOf(port) < i),
    ...ofServices.flatMap((each) => (each.PublishMode === 'host' && each.PublishedPort) || []),
  ]);
  const all = [...ofServices.flatMap((each) => each.PublishedPort ?? []), ...ofNodes];
  // Beside a store that was built from a folder, there is usually a registry.
  const guess =
    all.find((port) => port === USUAL_PORT) ?? all.find((port) => port !== REGISTRY_PORT);
  return { likely: [...likely], guess: guess ?? USUAL_PORT };
}
