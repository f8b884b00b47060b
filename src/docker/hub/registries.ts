/**
 * Public registries other than Docker Hub that tutorials and Dockerfiles mention, and each one's error for a
 * missing image. Only registries of vendor and course images are listed, since a company's private registry
 * wouldn't be reachable anyway.
 */
import { wordTable } from '../../lib/base/index.ts';
import type { ImageReference } from '../../api/index.ts';
import { familiarString, withDefaultTag } from '../../api/index.ts';

type Words = (reference: ImageReference) => string;

const unknownTag =
  (reason: Words): Words =>
  (reference) =>
    `manifest for ${familiarString(withDefaultTag(reference))} not found: manifest unknown: ${reason(reference)}`;

const manifestUnknown = unknownTag(() => 'manifest unknown');
const notFetched = unknownTag(
  ({ tag = 'latest' }) => `Failed to fetch ${JSON.stringify(tag)} from request`,
);
const unauthorized: Words = () =>
  'unauthorized: access to the requested resource is not authorized';
const denied: Words = ({ domain, path, tag, digest }) =>
  `Head "https://${domain}/v2/${path}/manifests/${digest ?? tag ?? 'latest'}": denied`;

/** Error messages for a missing repository. */
const REFUSALS: Readonly<Record<string, Words>> = wordTable({
  'mcr.microsoft.com': manifestUnknown,
  'ghcr.io': denied,
  'lscr.io': denied,
  'quay.io': unauthorized,
  'gcr.io': notFetched,
  'mirror.gcr.io': notFetched,
  'k8s.gcr.io': notFetched,
  'registry.k8s.io': notFetched,
  'docker.elastic.co': manifestUnknown,
  'registry.access.redhat.com': manifestUnknown,
  'registry.gitlab.com': denied,
  'docker.redpanda.com': manifestUnknown,
  'public.ecr.aws': ({ domain, path }) => {
    const [alias = '', ...name] = path.split('/');
    const what = `The repository with name '${name.join('/')}' does not exist`;
    return `repository ${domain}/${path} not found: name unknown: ${what} in the registry with id '${alias}'`;
  },
});

export const isPublicRegistry = (domain: string): boolean => Object.hasOwn(REFUSALS, domain);

/** The error message for a missing image on a registry other than the Hub. */
export function refusalElsewhere(reference: ImageReference, hasRepository: boolean): string {
  return (hasRepository ? manifestUnknown : REFUSALS[reference.domain]!)(reference);
}
