/**
 * Read-only queries that the page sends to a node, for data that isn't in the node's regular state updates
 * (api/look.ts). GETs go to the node's engine, and files are read by a program inside the node.
 */
import { ApiCall, jsonRequest, type ApiRequest, type LookAnswer } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { askAnyEngine } from './api-version.ts';
import { READ_FACTS, containerFacts } from './container-facts.ts';
import type { RealMachine } from './cluster.ts';
import { ask, json } from './exchange.ts';
import { factsByApi, type Inspected } from './facts-by-api.ts';
import { lookAtFiles } from './node-files.ts';
import { lookAtImage } from './image-listings.ts';
import { lookAtPlacement } from './placement.ts';
import { lookAtSandboxes } from './sandboxes.ts';

const ANSWER_MS = 60_000;

const NOTHING: LookAnswer = { status: 0, headers: {}, body: new Uint8Array() };

export async function lookAt(
  machine: RealMachine | undefined,
  request: ApiRequest,
): Promise<LookAnswer> {
  if (machine?.power !== 'on' || (request.method !== 'GET' && request.method !== 'HEAD')) {
    return NOTHING;
  }
  const call = new ApiCall(request, { head: () => {}, data: () => {}, end: () => {} });
  if (call.path === '/xray/files' || call.path === '/xray/tree') return lookAtFiles(machine, call);
  if (call.path === '/xray/sandboxes') return lookAtSandboxes(machine);
  if (call.path === '/xray/free-space' && machine.execute) {
    const { code, stdout } = await machine.execute(['stat', '-fc', '%a %S', '/var/lib/docker']);
    const [blocks = 0, blockBytes = 0] = stdout.toString().split(' ').map(Number);
    return code === 0 ? json(200, blocks * blockBytes) : NOTHING;
  }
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
