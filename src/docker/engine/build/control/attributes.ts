/**
 * Conversion of a BuildKit build request (`Solve`) to the query parameters of `POST /build`. Older clients
 * put the build options in that query, whereas buildx sends them as attributes of the Dockerfile frontend
 * (`frontend/dockerui/config.go`).
 */
import { wordTable } from '../../../../lib/base/index.ts';
import { CLIENT_SESSION } from '../buildkit/request.ts';
import { isRequest } from '../buildkit/requests.ts';
import type { FrontendOptions } from '../dockerfile/options.ts';
import type { ExporterMessage, SolveMessage } from './messages.ts';
import { normalised, refusePlatform } from '../dockerfile/platform.ts';

/** Attributes whose value maps directly to a classic query parameter. */
const SAME: Readonly<Record<string, string>> = wordTable({
  filename: 'dockerfile',
  target: 'target',

  'force-network-mode': 'networkmode',
  'shm-size': 'shmsize',
  'cgroup-parent': 'cgroupparent',
});

/** Returns an error message if the build request (BuildKit's `Solve` call) is unsupported. */
export function refuseSolve(message: SolveMessage): string | undefined {
  const { attributes, frontend, hasDefinition, exporters } = message;
  if (hasDefinition || frontend === '')
    return 'not simulated: build graphs (LLB definitions) sent by the client';
  if (frontend !== 'dockerfile.v0') return `not simulated: frontend ${frontend}`;
  if (exporters.length > 1) return 'multiple exporters are not supported';
  const request = attributes.get('requestid');
  if (request !== undefined && !isRequest(request)) return `unsupported request ${request}`;
  if (attributes.has('attest:sbom')) return 'not simulated: SBOM attestations';

  for (const [key, value] of attributes) {
    const isContext = key.startsWith('context:');
    if (key.startsWith('input:') || (isContext && !/^(docker-image:\/\/|local:)/.test(value)))
      return `not simulated: additional build context ${key.slice(key.indexOf(':') + 1)}`;
  }
  return undefined;
}

export function frontendOptions({ attributes, exporters }: SolveMessage): FrontendOptions {
  const request = attributes.get('requestid') ?? '';
  const contexts = new Map(Object.entries(withPrefix(attributes, 'context:')));
  const uncached = listed(attributes.get('no-cache'));
  const platforms = [...new Set(listed(attributes.get('platform')).map(normalised))];
  return {
    request: isRequest(request) ? request : undefined,
    contexts,
    uncached,
    platforms: platforms.length > 1 ? platforms : undefined,
    wantsPush: exporters[0]?.attributes.get('push') === 'true',
    wantsProvenance: attributes.has('attest:provenance'),
  };
}

export function buildQuery(message: SolveMessage): string {
  const { attributes, session, ref, exporters } = message;
  const query: [string, string][] = [
    ['version', '2'],
    ['session', session],
    ['buildid', ref],
    ['remote', attributes.get('context') ?? CLIENT_SESSION],
    ['rm', '1'],
  ];
  for (const [key, name] of Object.entries(SAME)) {
    const value = attributes.get(key);
    if (value !== undefined) query.push([name, value]);
  }
  // The query takes one platform. An invalid one goes first, so that the build is refused.
  const platforms = listed(attributes.get('platform'));
  const platform = platforms.find((one) => refusePlatform(one) !== undefined) ?? platforms[0];
  if (platform !== undefined) query.push(['platform', platform]);
  if (attributes.get('no-cache') === '') query.push(['nocache', '1']);
  if (attributes.get('image-resolve-mode') === 'pull') query.push(['pull', '1']);
  for (const host of listed(attributes.get('add-hosts')))
    query.push(['extrahosts', host.replace('=', ':')]);
  query.push(['buildargs', JSON.stringify(withPrefix(attributes, 'build-arg:'))]);
  query.push(['labels', JSON.stringify(withPrefix(attributes, 'label:'))]);
  query.push(['ulimits', JSON.stringify(ulimits(attributes.get('ulimit')))]);
  query.push(['cachefrom', JSON.stringify(cacheSources(attributes))]);
  query.push(...output(exporters[0]));
  return query.map(([key, value]) => `${key}=${encodeURIComponent(value)}`).join('&');
}

function output(exporter: ExporterMessage | undefined): [string, string][] {
  if (!exporter) return [['outputs', JSON.stringify([{ Type: 'cacheonly', Attrs: {} }])]];
  const { type, attributes } = exporter;
  const tags = listed(attributes.get('name')).map((name): [string, string] => ['t', name]);
  // An image export needs only the tags, because `/build` exports to the image store by default.
  if (type === 'moby' || type === 'image') return tags;
  return [['outputs', JSON.stringify([{ Type: type, Attrs: Object.fromEntries(attributes) }])]];
}

function listed(text: string | undefined): string[] {
  return (text ?? '').split(',').filter((part) => part !== '');
}

function withPrefix(
  attributes: ReadonlyMap<string, string>,
  prefix: string,
): Record<string, string> {
  const found = [...attributes].filter(([key]) => key.startsWith(prefix));
  return Object.fromEntries(found.map(([key, value]) => [key.slice(prefix.length), value]));
}

/** Parses a list of ulimits, such as "nofile=1024:2048,nproc=10". */
function ulimits(text: string | undefined): { Name: string; Soft: number; Hard: number }[] {
  return listed(text).map((part) => {
    const [name = '', values = ''] = part.split('=');
    const [soft = '', hard = soft] = values.split(':');
    return { Name: name, Soft: Number(soft), Hard: Number(hard) };
  });
}

/** Current clients send `cache-imports` as JSON; older ones send `cache-from` as a list. */
function cacheSources(attributes: ReadonlyMap<string, string>): string[] {
  const names = listed(attributes.get('cache-from'));
  try {
    const imports = JSON.parse(attributes.get('cache-imports') ?? '[]') as unknown;
    for (const entry of Array.isArray(imports) ? (imports as unknown[]) : []) {
      const { Type, Attrs } = entry as { Type?: string; Attrs?: { ref?: string } };
      if (Type === 'registry' && Attrs?.ref !== undefined) names.push(Attrs.ref);
    }
  } catch {
    // Ignore a cache import setting that can't be parsed.
  }
  return [...new Set(names)];
}
