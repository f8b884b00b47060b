/**
 * The template that every cluster starts from: a node disk with Debian's configuration, and a local Docker
 * Hub with the labs' images, built once by a real engine. The template is cached until its inputs change.
 */
import { createHash, randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SHOP_PROGRAM, familiarImage } from '../../api/index.ts';
import type { SourceSnapshot } from '../../host/node/snapshots.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { nodeAddress } from '../../sim/loop/index.ts';
import { HUB_NAMES } from '../hub/answers.ts';
import { Hub, LOADED } from '../hub/hub.ts';
import { attempt, run } from './command.ts';
import { foldersIn } from './handover.ts';
import { createLan } from './host-lan.ts';
import { HostBody, type Ground } from './host-body.ts';
import { Machine } from './machine.ts';
import { installRepositories } from './repositories.ts';
import { NODE_ROOT, UserNamespace } from './user-namespace.ts';

export interface SeedPlan {
  /** The folder that stores the seeds (the template disks and images that clusters start from). */
  readonly folder: string;
  /** The maximum size that a node's disk can grow to. */
  readonly diskBytes: number;
  /** Folder with `docker save` archives; '' for none. */
  readonly archives: string;
  /** The repositories that nodes can clone. */
  readonly snapshots: readonly SourceSnapshot[];
  /** Seeds (template disks and images) that existing clusters still use. */
  readonly inUse: readonly string[];
  /** If true, no node will start from the seed, so one that was built from other inputs will do. */
  readonly acceptsStale?: boolean | undefined;
}

const IMAGES = fileURLToPath(new URL('../images', import.meta.url));
const FILES = fileURLToPath(new URL('../disk', import.meta.url));
const NGINX = '/usr/sbin/nginx';
/** The host programs that the images are built from, if they are installed. */
const MADE_OF = [
  '/usr/sbin/dockerd',
  '/usr/bin/dockerd',
  '/usr/bin/busybox',
  '/usr/bin/nc',
  '/usr/bin/python3',
  '/usr/bin/docker-registry',
  '/usr/bin/redis-server',
  '/usr/bin/ssh-keygen',
  NGINX,
  '/usr/lib/python3/dist-packages/flask/__init__.py',
  '/usr/lib/python3/dist-packages/redis/__init__.py',
  ...foldersIn('/usr/lib/postgresql').map((major) => `/usr/lib/postgresql/${major}/bin/postgres`),
];
/** The files that hold an engine's ID, in older and newer versions. */
const IDENTITY = ['/etc/docker/key.json', '/var/lib/docker/engine-id'];
const LIMITS = { memoryBytes: 2 ** 31, pids: 2000, cpus: 0, diskBytesPerSecond: 0 };
const BUILD_MS = 600_000;

/**
 * Returns the folder of the seed (the node disk and images that every cluster starts from), building it first
 * if necessary.
 */
export async function findSeed(plan: SeedPlan, ground: Ground, log: (text: string) => void) {
  const stale = plan.acceptsStale ? newestIn(plan.folder) : undefined;
  if (stale !== undefined) return stale;
  const archives = archivesIn(plan.archives);
  const folder = join(plan.folder, keyOf(plan, archives));
  if (!existsSync(folder)) {
    log('Building the node disk and images. This is skipped next time ...');
    for (const name of foldersIn(plan.folder)) {
      const old = join(plan.folder, name);
      if (!plan.inUse.includes(old)) rmSync(old, { recursive: true, force: true });
    }
    const fresh = `${folder}.new`;
    mkdirSync(join(fresh, 'root'), { recursive: true });
    await makeIdentity(fresh);
    const script = fileURLToPath(new URL('disk.sh', import.meta.url));
    const sizes = [String(NODE_ROOT), String(plan.diskBytes)];
    await run(['unshare', '--mount', 'sh', script, fresh, ...sizes, FILES]);
    await buildImages(fresh, ground, archives, plan);
    renameSync(fresh, folder);
  }
  log(readFileSync(join(folder, 'images.txt'), 'utf8').trimEnd());
  return folder;
}

function newestIn(folder: string): string | undefined {
  return foldersIn(folder)
    .filter((name) => !name.endsWith('.new'))
    .map((name) => join(folder, name))
    .toSorted((a, b) => statSync(a).mtimeMs - statSync(b).mtimeMs)
    .at(-1);
}

/** Creates the Hub's certificate, which only this host's nodes trust. */
export async function makeIdentity(folder: string): Promise<void> {
  const names = HUB_NAMES.map((name) => `DNS:${name}`).join(',');
  await run([
    'openssl',
    'req',
    '-x509',
    '-newkey',
    'ec',
    '-pkeyopt',
    'ec_paramgen_curve:P-256',
    '-nodes',
    '-days',
    '3650',
    '-subj',
    '/O=Drydock/CN=Docker Hub of the LAN',
    '-addext',
    `subjectAltName=${names}`,
    '-keyout',
    join(folder, 'hub.key'),
    '-out',
    join(folder, 'hub.crt'),
  ]);
}

/**
 * Builds the images on a dedicated node and pushes them to the local registry that all clusters use as Docker
 * Hub.
 */
async function buildImages(
  folder: string,
  ground: Ground,
  archives: readonly string[],
  { snapshots }: SeedPlan,
) {
  const { groups } = ground;
  const users = await UserNamespace.create(groups, 'seed/users', NODE_ROOT);
  const lan = await createLan(groups, 'seed/lan');
  const librarian = { name: 'librarian', password: randomBytes(16).toString('hex') };
  const hub = new Hub(
    { folder: join(folder, 'hub'), libraries: [], identity: folder, librarian },
    (port) => lan.listen(port),
  );
  const base = { name: 'seed', number: 0, address: nodeAddress(0), limits: LIMITS };
  const plan = { ...base, group: 'seed/node', folder };
  const machine = new Machine(plan, new HostBody(plan, ground, { lan, users }));
  const must = async (command: readonly string[], input?: Buffer) => {
    const options = { timeoutMs: BUILD_MS, ...(input ? { input } : {}) };
    const { code, stdout, stderr } = await machine.execute(command, options);
    if (code !== 0) throw new Error(`${command.join(' ')}: ${stderr}`);
    return stdout;
  };
  try {
    await hub.become('up');
    await machine.boot();
    await must(['mkdir', '/tmp/images']);
    const { stdout } = await attempt(['tar', '-C', IMAGES, '-c', '.']);
    await must(['tar', '-C', '/tmp/images', '--no-same-owner', '-x'], stdout);
    await must(['tee', '/tmp/images/shop/shop.py'], Buffer.from(SHOP_PROGRAM));
    if (existsSync(NGINX)) {
      const copy = 'cat >"$0" && chmod 755 "$0"';
      await must(['sh', '-c', copy, '/tmp/images/host-nginx'], readFileSync(NGINX));
    }
    const report = await must(['sh', '-c', 'cd /tmp/images && sh build.sh']);
    let loaded = '';
    for (const archive of archives)
      loaded += (await must(['docker', 'load', '-q'], readFileSync(archive))).toString();
    const names = loaded.match(/(?<=^Loaded image: )\S+/gm) ?? [];
    replaceFileSync(join(folder, 'hub', LOADED), names.map(familiarImage).join('\n'));
    await must(['sh', '/tmp/images/publish.sh', librarian.name, librarian.password]);
    await installRepositories(snapshots, '/var/lib/git', must);
    replaceFileSync(join(folder, 'images.txt'), report);
    // Remove the engine's ID from the template disk, so that each node generates its own.
    await must(['rm', '-rf', '/tmp/images', ...IDENTITY, '/root/.docker']);
    await machine.shutdown();
  } finally {
    hub.close();
    await machine.powerOff();
    await groups.remove('seed');
  }
}

function archivesIn(folder: string): string[] {
  if (folder === '') return [];
  return readdirSync(folder)
    .filter((name) => /\.tar(\.gz)?$/.test(name))
    .map((name) => join(folder, name));
}

/** A cache key that covers all inputs of the prebuilt node disk. */
function keyOf({ diskBytes, snapshots }: SeedPlan, archives: readonly string[]): string {
  const hash = createHash('sha256').update(`${diskBytes} ${NODE_ROOT}`).update(SHOP_PROGRAM);
  const own = [IMAGES, FILES].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  );
  for (const path of [...own, fileURLToPath(new URL('disk.sh', import.meta.url))]) {
    if (statSync(path).isFile()) hash.update(path.split('/').at(-1)!).update(readFileSync(path));
  }
  for (const path of [...MADE_OF, ...archives]) {
    const { size = 0, mtimeMs = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
    hash.update(`${path} ${size} ${mtimeMs}`);
  }
  for (const { name, snapshot } of snapshots) hash.update(name).update(snapshot);
  return hash.digest('hex').slice(0, 16);
}
