/** Validation of object names in request paths (moby client/utils.go: `trimID`). */
import { DECODED_TYPES, NAMES_ARE_TRIMMED } from '../../api/versions/index.ts';
import { wordTable } from '../../lib/base/index.ts';
import { CliError } from './errors.ts';
import { inRelease } from './release.ts';

const KINDS: Readonly<Record<string, string>> = wordTable({
  configs: 'config',
  containers: 'container',
  images: 'image',
  networks: 'network',
  nodes: 'node',
  plugins: 'plugin',
  secrets: 'secret',
  services: 'service',
  tasks: 'task',
  volumes: 'volume',
});
/** Object kinds whose API paths end in an action, such as `/json`, even in GET requests. */
const WITH_ACTION = ['containers', 'images', 'plugins'];

interface ObjectPath {
  readonly kind: string;
  readonly name: string;
  /** The part of the API path after the object's name, such as `/stop`; '' if there is none. */
  readonly action: string;
}

/**
 * Splits an API path into object kind, name and action. Returns undefined if the path does not refer to a
 * single object.
 */
function partsOf(method: string, path: string): ObjectPath | undefined {
  const [, plural = '', rest = ''] = /^\/(\w+)\/(.*)$/s.exec(path) ?? [];
  const kind = KINDS[plural];
  if (kind === undefined) return undefined;
  const hasAction =
    method !== 'DELETE' &&
    (WITH_ACTION.includes(plural) || method === 'POST' || path.endsWith('/logs'));
  if (!hasAction) return { kind, name: rest, action: '' };
  const end = rest.lastIndexOf('/');
  return end < 0 ? undefined : { kind, name: rest.slice(0, end), action: rest.slice(end) };
}

const blank = (kind: string) => new CliError(`invalid ${kind} name or ID: value is empty`);

/** Validates an object's name or ID that is sent in a request's query or body instead of its URL path. */
export function checkedName(kind: string, name: string): string {
  if (!inRelease(NAMES_ARE_TRIMMED)) return name;
  const trimmed = name.trim();
  if (trimmed === '') throw blank(kind);
  return trimmed;
}

/**
 * Returns an API path after validating the object name in it. Newer clients trim the name and reject an empty
 * one. Older clients reject an empty name only when they inspect an object.
 */
export function checkedPath(method: string, path: string): string {
  const parts = partsOf(method, path);
  if (!parts) return path;
  const { kind, name, action } = parts;
  const isInspect = method === 'GET' && (action === '' || action === '/json');
  if (kind === 'image' || !inRelease(NAMES_ARE_TRIMMED)) {
    if (isInspect && name === '') throw new CliError(`Error: No such ${kind}: `);
    return path;
  }
  // "contig" reproduces a typo in the real client.
  return `/${kind}s/${checkedName(kind === 'config' && isInspect ? 'contig' : kind, name)}${action}`;
}

/**
 * Throws Go's decoding error if a request for one object returned a list. This happens with a name like `.`,
 * which resolves to the list endpoint.
 */
export function checkedAnswer<T>(method: string, path: string, answer: T): T {
  if (!Array.isArray(answer) || method !== 'GET') return answer;
  const parts = partsOf(method, path);
  if (!parts || !['', '/json'].includes(parts.action)) return answer;
  const type = inRelease(DECODED_TYPES)[parts.kind] ?? `swarm.${goName(parts.kind)}`;
  throw new CliError(`json: cannot unmarshal array into Go value of type ${type}`);
}

const goName = (kind: string) => kind[0]!.toUpperCase() + kind.slice(1);
