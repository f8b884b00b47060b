/** The mounts in which a service keeps data, as opposed to code, settings and parts of the host. */
import type { Mount } from '../../api/index.ts';
import { cleanPath } from '../../lib/go-compat/index.ts';
import { databaseFiles } from './embedded.ts';
import { isSimulated, POSTGRES_HOME, shortImage } from './images.ts';
import { userPath } from './load.ts';
import { STACK_FOLDER } from './paths.ts';
import type { DataMount } from './plan.ts';
import type { Service } from './service.ts';
import type { StackAssumption } from './words.ts';

export const isSystemPath = (path: string): boolean =>
  /^\/($|(proc|sys|dev|run|var\/run)(\/|$)|var\/lib\/docker(\/(volumes|containers))?\/?$|etc\/(localtime|timezone|hostname)$)/.test(
    path,
  );

export const looksLikeFile = (path: string): boolean => /\.[a-z]\w+$|file$/i.test(path);

const DISPOSABLE = /(^|\/)(node_modules|logs?|te?mp|\.?cache|docker-entrypoint-initdb\.d)(\/|$)/;
const DATA =
  /data|upload|storage|media|files|content|backup|letsencrypt|acme|sqlite|\bdb\b|\/var\/lib\//i;
const NETWORK_STORAGE = /(\b|_)(nfs\d?|cifs|smb|gluster(fs)?|ceph(fs)?|efs|nas)(\b|_)/i;

function holdsData({ Type, Source = '', Target = '' }: Mount, { product }: Service): boolean {
  if (DISPOSABLE.test(Target)) return false;
  if (Type === 'volume') return Source !== '' || DATA.test(Target);
  if (looksLikeFile(Target)) return /\.(db|sqlite3?)$|acme\.json$/.test(Target);
  if (DATA.test(`${Source} ${Target}`)) return true;
  if (Target.includes('/etc/') || product.role === 'proxy') return false;
  return product.role === 'store' || !Source.startsWith(STACK_FOLDER);
}

function isOnNetwork({ Type, Source = '', VolumeOptions }: Mount): boolean {
  const { Name = 'local', Options = {} } = VolumeOptions?.DriverConfig ?? {};
  if (Type === 'bind') return NETWORK_STORAGE.test(Source);
  return !Name.startsWith('local') || NETWORK_STORAGE.test(Object.values(Options).join(' '));
}

/** The images that keep their data where Drydock expects it, besides those that it simulates. */
const KNOWN_LAYOUT =
  /^(rabbitmq|cassandra|couchdb|neo4j|valkey\/valkey|postgis\/postgis|pgvector\/pgvector|timescale\/timescaledb|clickhouse\/clickhouse-server|opensearchproject\/opensearch|(docker\.elastic\.co\/elasticsearch\/)?elasticsearch|mcr\.microsoft\.com\/mssql\/server|bitnami\w*\/(postgresql|mysql|mariadb|mongodb))$/;

/** Whether Redis is meant to keep its contents, in the folder that its image has for that. */
const isDurableRedis = ({ repository, command, container }: Service) =>
  /^(redis|valkey\/valkey)$/.test(repository) &&
  !/\.conf|--dir\b/.test(command) &&
  (/appendonly["' =]+yes/.test(command) ||
    container.Mounts?.some(({ Type, Target = '' }) => Type === 'volume' && DATA.test(Target)));

/** The folder that a database writes to. PostgreSQL's image moved its volume up a level in version 18. */
export function dataFolder(service: Service): string | undefined {
  const { repository, container, env, product } = service;
  if (isDurableRedis(service)) return '/data';
  if (product.folder && repository.startsWith('bitnami'))
    return `/bitnami/${repository.split('/').at(-1)}`;
  if (product.folder !== POSTGRES_HOME) return product.folder;
  const major = Number(
    (/pg(\d+)/.exec(container.Image!) ?? /:(\d+)[^/]*$/.exec(shortImage(container.Image!)))?.[1],
  );
  return env['PGDATA'] ?? (major < 18 ? `${POSTGRES_HOME}/data` : POSTGRES_HOME);
}

/** Whether a mount catches a database's files. Of an unofficial image, the real folder is unknown. */
function covers(
  { target }: DataMount,
  folder: string | undefined,
  { repository, command, env }: Service,
): boolean {
  const isKnown = isSimulated(repository) || KNOWN_LAYOUT.test(repository);
  if (!folder || !isKnown || /dbpath|datadir|data_directory/.test(command))
    return !/backup|dump/.test(target);
  const path = cleanPath(target);
  const overlaps = path.startsWith(folder) || folder.startsWith(path);
  // A variable can move the data of these images.
  if (!isSimulated(repository) && folder !== `${POSTGRES_HOME}/data`)
    return overlaps || Object.values(env).some((value) => value.startsWith(path));
  // The image's own anonymous volume hides a mount further up.
  return folder === `${POSTGRES_HOME}/data` || repository !== 'postgres'
    ? path === folder
    : overlaps;
}

/** The named volumes and host folders that hold a database server's files. */
export const storedMounts = (service: Service & { data: readonly DataMount[] }): DataMount[] =>
  service.data.filter(
    (mount) => mount.source !== '' && covers(mount, dataFolder(service), service),
  );

export const hasOldPostgresPath = (service: Service, data: readonly DataMount[]): boolean =>
  service.repository === 'postgres' &&
  dataFolder(service) === POSTGRES_HOME &&
  data.some(({ target }) => cleanPath(target) === `${POSTGRES_HOME}/data`);

export function dataOf(service: Service, assumptions: StackAssumption[]): DataMount[] {
  const { facts, product, container } = service;
  if (facts.data === 'none' || service.isJob) return [];
  const data: DataMount[] = [];
  for (const mount of container.Mounts ?? []) {
    const { Type: type, Source: source = '', Target: target = '' } = mount;
    if ((type !== 'volume' && type !== 'bind') || mount.ReadOnly || isSystemPath(source)) continue;
    const about = { service: service.name, name: userPath(source) };
    if (!holdsData(mount, service) && !(facts.data && !looksLikeFile(target))) {
      if (source !== '' && !looksLikeFile(target)) assumptions.push({ kind: 'not-data', ...about });
      continue;
    }
    const isShared = facts.data ? facts.data === 'shared' : isOnNetwork(mount);
    // Only a volume that the stack itself creates has labels, and is known to be local.
    const isGuess = !facts.data && source !== '' && (isShared || !mount.VolumeOptions?.Labels);
    if (isGuess) assumptions.push({ kind: isShared ? 'shared' : 'local', ...about });
    data.push({ type, source, target, isShared });
  }
  const folder = dataFolder(service);
  for (const { path, mount } of databaseFiles(service))
    if (!mount) data.push({ type: 'volume', source: '', target: path, isShared: false });
  const isStored = data.some((mount) => covers(mount, folder, service));
  if (isStored || product.role !== 'store' || facts.data === 'shared') return data;
  if (folder) data.push({ type: 'volume', source: '', target: folder, isShared: false });
  else assumptions.push({ kind: 'cache', service: service.name });
  return data;
}
