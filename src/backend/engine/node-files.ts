/** Reads of a real node's files, by a program inside the node. They answer as a simulated node does. */
import type { ApiCall, FolderEntry, LookAnswer, TreeEntry } from '../../api/index.ts';
import type { RealMachine } from './cluster.ts';
import { json, plain } from './exchange.ts';

const FILE_MAX_BYTES = 4 << 20;
/** A little more than the page downloads, so that it can name its own limit. */
const TREE_MAX = 50_001;
const MISSING = 44;

/** Prints a path's type, permissions and size, followed by the folder's entries or a part of the file. */
const READ = `
stat -L -c '%F/%a/%s' -- "$1" || exit ${MISSING}
if [ -d "$1" ]; then exec find -L "$1" -mindepth 1 -maxdepth 1 -printf '%y/%s/%f\\0'; fi
if [ -f "$1" ]; then tail -c "+$2" -- "$1" | head -c ${FILE_MAX_BYTES}; fi
`;
/** Prints two fields for each entry. Only the path itself may be a link to a folder. */
const LIST = `
[ -e "$1" ] || exit ${MISSING}
find -H "$1" -type d,f,l -printf '%y %m %s %T@ %p\\0%l\\0' | head -z -n ${2 * TREE_MAX}
`;
const TYPES: Readonly<Record<string, TreeEntry['type']>> = { d: 'dir', f: 'file', l: 'symlink' };

/** Answers `/xray/files` and `/xray/tree`. */
export async function lookAtFiles(
  machine: Pick<RealMachine, 'execute'>,
  { path: route, query }: ApiCall,
): Promise<LookAnswer> {
  if (!machine.execute) return json(403, { message: "files on this node can't be viewed" });
  const path = query.get('path') ?? '/';
  // Anything else could be one of find's options.
  if (!path.startsWith('/')) return json(400, { message: `${path} is not an absolute path` });
  const offset = query.get('offset');
  const script = route === '/xray/tree' ? LIST : READ;
  const start = String(Math.max(0, Math.trunc(Number(offset)) || 0) + 1);
  const { code, stdout } = await machine.execute(['sh', '-c', script, 'sh', path, start]);
  if (code === MISSING) return json(404, { message: `${path}: no such file` });
  if (script === LIST) return json(200, treeOf(stdout.toString()));
  const end = stdout.indexOf('\n');
  const [kind = '', mode = '', size = ''] = stdout.subarray(0, end).toString().split('/');
  const body = stdout.subarray(end + 1);
  if (kind === 'directory') return json(200, entriesOf(body.toString()));
  if (!kind.startsWith('regular')) return json(400, { message: `${path} is not a regular file` });
  if (offset === undefined && Number(size) > FILE_MAX_BYTES)
    return json(413, { message: `${path} is larger than 4 MB` });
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

function treeOf(text: string): TreeEntry[] {
  const entries = text.matchAll(/([dfl]) (\d+) (\d+) (\S+) ([^\0]*)\0([^\0]*)\0/g);
  return [...entries].map(([, type = '', mode = '', size, time = '', path = '', target = '']) => ({
    path,
    type: TYPES[type]!,
    mode: Number.parseInt(mode, 8),
    mtimeUs: Math.round(Number(time) * 1_000_000),
    size: type === 'f' ? Number(size) : 0,
    target,
    stamp: time,
  }));
}
