/** Lookup of cluster objects by the `KIND:NAME` that a lab step uses to highlight them. */
import { clusterOf, type LabView } from '../../sim/conditions/view.ts';

/**
 * Whether the cluster has an object such as `container:web`. Returns undefined for kinds that can't be looked up
 * here, such as a layer or a process.
 */
export function hasObject(view: LabView, object: string): boolean | undefined {
  const colon = object.indexOf(':');
  const kind = object.slice(0, colon);
  const name = object.slice(colon + 1);
  const screens = Object.values(view.screens);
  const { services = [], secrets = [], configs = [], networks = [] } = clusterOf(view) ?? {};
  const isNamed = ({ Spec }: { readonly Spec: { readonly Name?: string } }) => Spec.Name === name;
  switch (kind) {
    case 'node':
      return Object.hasOwn(view.screens, name);
    case 'container':
      return screens.some(({ containers }) => containers.some((c) => c.Names.includes(`/${name}`)));
    case 'image':
      return screens.some(({ images }) => images.some(({ RepoTags }) => RepoTags?.includes(name)));
    case 'network':
      return networks.some(isNamed) || screens.some((s) => s.networks.some((n) => n.Name === name));
    case 'service':
      return services.some(isNamed);
    case 'task':
      return services.some(({ Spec }) => name.startsWith(`${Spec.Name}.`));
    case 'secret':
    case 'config':
      return (kind === 'secret' ? secrets : configs).some(isNamed);
    default:
      return undefined;
  }
}
