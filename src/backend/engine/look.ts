/**
 * Read-only queries that the page sends to a node, for data that isn't in the node's regular state updates
 * (api/look.ts). GETs go to the node's engine, and files are read by a program inside the node.
 */
import {
  ApiCall,
  jsonRequest,
  type ApiRequest,
  type FolderEntry,
  type LookAnswer,
} from '../../api';
import { decodeUtf8 } from '../../lib/base';
import { askAnyEngine } from './api-version';
import { READ_FACTS, containerFacts } from './container-facts';
import type { RealMachine } from './cluster';
import { ask, json, plain } from './exchange';
import { factsByApi, type Inspected } from './facts-by-api';
import { lookAtImage } from './image-listings';
import { lookAtPlacement } from './placement';
import { lookAtSandboxes } from './sandboxes';

const ANSWER_MS = 60_000;
const FILE_MAX_BYTES = 4 << 20;

const NOTHING: LookAnswer = { status: 0, headers: {}, body: new Uint8Array() };

/**
 * Shell script that prints a path's type, permissions and size, followed by the folder's entries or the
 * file's contents.
 */
const READ = `
stat -L -c '%F/%a/%s' -- "$1" || exit 44
if [ -d "$1" ]; then exec find -L "$1" -mindepth 1 -maxdepth 1 -printf '%y/%s/%f\\0'; fi
if [ -f "$1" ] && [ "$(stat -L -c %s -- "$1")" -le ${FILE_MAX_BYTES} ]; then exec cat -- "$1"; fi
`;
const TYPES: Readonly<Record<string, string>> = { d: 'dir', f: 'file', l: 'symlink' };

export async function lookAt(
  machine: RealMachine | undefined,
  request: ApiRequest,
): Promise<LookAnswer> {
  if (machine?.power !== 'on' || (request.method !== 'GET' && request.method !== 'HEAD')) {
    return NOTHING;
  }
  const call = new ApiCall(request, { head: () => {}, data: () => {}, end: () => {} });
  if (call.path === '/xray/files') return readFile(machine, call.query.get('path') ?? '/');
  if (call.path === '/xray/sandboxes') return lookAtSandboxes(machine);
  const [, kind, name = ''] = /^\/xray\/(\w+)\/([\w.:-]+)$/.exec(call.path) ?? [];
  if (kind === 'containers') return lookAtContainer(machine, name);
  if (kind === 'tasks') return lookAtPlacement(machine.socket, name);
  if (kind === 'images')
    return lookAtImage(machine.socket, name, call.query.get('layer'), call.query.get('path'));
  if (call.path.startsWith('/xray/')) return json(404, { message: 'not available in real mode' });
  return askAnyEngine(machine.socket, request, ANSWER_MS);
}

async function lookAtContainer(machine: RealMachine, name: string): Promise<LookAnswer> {
  const inspect = jsonRequest('GET', `/containers/${name}/json`);
  const { status, headers, body } = await ask(machine.socket, inspect, ANSWER_MS);
  if (status !== 200) return { status, headers, body };
  const container = JSON.parse(decodeUtf8(body)) as Inspected;
  if (!machine.execute) return json(200, await factsByApi(machine.socket, container));
  const { Id, State } = container;
  const { stdout } = await machine.execute(['sh', '-c', READ_FACTS, 'sh', Id, String(State.Pid)]);
  const at = Math.round(performance.now() * 1000);
  return json(200, containerFacts(stdout.toString(), Id, State.Pid, at));
}

async function readFile(machine: RealMachine, path: string): Promise<LookAnswer> {
  if (!machine.execute) return json(403, { message: "files on this node can't be viewed" });
  const { code, stdout } = await machine.execute(['sh', '-c', READ, 'sh', path]);
  if (code === 44) return json(404, { message: `${path}: no such file` });
  const end = stdout.indexOf('\n');
  const [kind = '', mode = '', size = ''] = stdout.subarray(0, end).toString().split('/');
  const body = stdout.subarray(end + 1);
  if (kind === 'directory') return json(200, entriesOf(body.toString()));
  if (!kind.startsWith('regular')) return json(400, { message: `${path} is not a regular file` });
  if (Number(size) > FILE_MAX_BYTES) return json(413, { message: `${path} is larger than 4 MB` });
  const headers = { 'Content-Type': 'application/octet-stream', 'X-File-Mode': mode };
  return { status: 200, headers, body: plain(body) };
}

function entriesOf(text: string): FolderEntry[] {
  return text.split('\0').flatMap((line) => {
    const [type = '', size = '', ...name] = line.split('/');
    if (name.length === 0) return [];
    return [{ name: name.join('/'), type: TYPES[type] ?? 'other', size: Number(size) }];
  });
}

/** Creates or replaces a file as the node's root user, including its parent folders. */
export async function writeFile(
  machine: RealMachine | undefined,
  path: string,
  data: Uint8Array,
  mode: number,
): Promise<void> {
  if (machine?.power !== 'on') throw new Error('the node is powered off');
  if (!machine.execute) throw new Error("files on this node can't be edited from Drydock");
  const script = 'mkdir -p -- "$(dirname -- "$1")" && cat >"$1" && chmod "$2" -- "$1"';
  const command = ['sh', '-c', script, 'sh', path, (mode & 0o7777).toString(8)];
  const { code, stderr } = await machine.execute(command, { input: data });
  if (code !== 0) throw new Error(stderr.trim() || `could not write ${path}`);
}
