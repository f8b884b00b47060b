/**
 * Repositories that serve another repository's images: Hub mirrors, vendor registries, per-architecture
 * official images, and base images that courses republish under their own names.
 *
 * Known difference: an image for another architecture is really the amd64 image; typical hosts emulate the
 * other architectures.
 */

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

/** Tags that point to other images. Each line is a repository followed by `tag=image` pairs. */
const TAGS = `
diamol/apache latest=httpd:2.4.46-alpine
diamol/dotnet-runtime latest=mcr.microsoft.com/dotnet/runtime:3.0
diamol/dotnet-sdk latest=mcr.microsoft.com/dotnet/sdk:3.0
diamol/golang latest=golang:1.13
diamol/maven latest=maven:3.6.3-jdk-11
diamol/nats latest=nats:2.1
diamol/nginx latest=nginx:1.17.6
diamol/node latest=node:10.16.0-alpine 10.16.0=node:10.16.0-alpine 10.15.2=node:10.15.2-alpine
diamol/openjdk latest=openjdk:11-jre-slim jre=openjdk:11-jre-slim jdk=openjdk:11-jdk
diamol/postgres latest=postgres:11.6-alpine 11.5=postgres:11.5-alpine 11.6=postgres:11.6-alpine
diamol/redis latest=redis:4.0.14-alpine3.11
diamol/registry latest=registry:2.6.2
diamol/traefik latest=traefik:v2.1.1
mhart/alpine-node 6.9.4=node:6.9.4-alpine
teamcloudyuga/python alpine=python:3.6-alpine
`;

/** Returns a repository's tags that are aliases, each with the image that it points to. */
export function copiedTags(repository: string): readonly (readonly [tag: string, image: string])[] {
  const line = TAGS.split('\n').find((own) => own.startsWith(`${repository} `));
  const words = line?.split(' ').slice(1) ?? [];
  return words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]);
}
