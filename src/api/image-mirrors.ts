/**
 * Repositories that serve another repository's images: Hub mirrors, vendor registries and per-architecture
 * official images.
 *
 * Known difference: an image for another architecture is really the amd64 image; typical hosts emulate the
 * other architectures.
 */
import { DEFAULT_DOMAIN, type ImageReference } from './reference.ts';

/** Docker Hub's host names. The client adds `library/` only for the first. */
export const HUB_DOMAINS = [DEFAULT_DOMAIN, 'registry-1.docker.io', 'registry.hub.docker.com'];

/** A repository's name, such as `library/nginx` or `quay.io/keycloak/keycloak`. */
export const publicRepository = ({ domain, path }: ImageReference): string =>
  HUB_DOMAINS.includes(domain) ? path : `${domain}/${path}`;

/**
 * Patterns for repository names, each with the repository that provides the images. `$1` is the captured
 * group.
 */
const REPOSITORIES: readonly (readonly [RegExp, string])[] = [
  [/^public\.ecr\.aws\/docker\/library\/([^/]+)$/, 'library/$1'],
  [/^mirror\.gcr\.io\/(.+)$/, '$1'],
  [/^(?:amd64|i386|arm32v[5-7]|arm64v8|ppc64le|s390x)\/([^/]+)$/, 'library/$1'],
  [/^docker\.elastic\.co\/(elasticsearch|kibana|logstash)\/\1$/, 'library/$1'],
  [/^quay\.io\/prometheus\/(\w+(?:-\w+)?)$/, 'prom/$1'],
  [/^grafana\/grafana-(?:oss|enterprise)$/, 'grafana/grafana'],
  [/^quay\.io\/(minio\/minio)$/, '$1'],
  [/^quay\.io\/(jupyter\/.+)$/, '$1'],
  [/^public\.ecr\.aws\/(bitnami\/.+)$/, '$1'],
  [/^public\.ecr\.aws\/nginx\/nginx$/, 'library/nginx'],
  [/^public\.ecr\.aws\/amazonlinux\/amazonlinux$/, 'library/amazonlinux'],
  [/^gcr\.io\/(?:google-containers|google_containers)\/cadvisor$/, 'google/cadvisor'],
  [/^gcr\.io\/cadvisor\/cadvisor$/, 'google/cadvisor'],
  [/^k8s\.gcr\.io\/(.+)$/, 'registry.k8s.io/$1'],
  [/^lscr\.io\/(linuxserver\/.+)$/, '$1'],
  [/^ghcr\.io\/(linuxserver\/.+)$/, '$1'],
  [/^mcr\.microsoft\.com\/dotnet\/core\/(.+)$/, 'mcr.microsoft.com/dotnet/$1'],
];

/**
 * If a repository is a copy of another one, returns the original's name. Otherwise returns the name
 * unchanged.
 */
export function originalOf(repository: string): string {
  for (const [pattern, original] of REPOSITORIES)
    if (pattern.test(repository)) return originalOf(repository.replace(pattern, original));
  return repository;
}
