/**
 * Search terms that the labs' cards don't contain: other spellings, and error messages.
 * Untranslated: Docker prints these in English.
 */

/** Abbreviations and flags, with the spelling that the labs use. */
export const SYNONYMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    auth: 'login',
    cert: 'tls',
    cfg: 'config',
    cow: 'copy on write',
    db: 'database',
    dr: 'disaster recovery',
    env: 'environment',
    envvar: 'environment variable',
    gc: 'prune',
    ha: 'high availability',
    https: 'tls',
    img: 'image',
    k8s: 'kubernetes',
    lb: 'load balancer',
    mtls: 'tls',
    ns: 'namespace',
    oom: 'memory',
    perm: 'permission',
    rmi: 'image prune',
    ssl: 'tls',
    svc: 'service',
    var: 'variable',
    vol: 'volume',
    yaml: 'compose',
    yml: 'compose',
    '--all': '-a',
    '--detach': '-d',
    '--env': '-e',
    '--interactive': 'docker exec',
    '--net': '--network',
    '--publish': '-p',
    '--tag': '-t',
    '--volume': '-v',
    '-it': 'docker exec',
    '-m': '--memory',
    '-u': '--user',
  }),
);

/**
 * The fixed parts of common errors, by the lab that explains them. Incidents have none: they would be spoilers.
 */
export const ERROR_MESSAGES: Readonly<Record<string, readonly string[]>> = {
  '01-first-container': [
    'container name is already in use',
    'is already in use by container',
    'cannot remove a running container',
    'stop the container before removing',
    'unable to find image',
    'failed to connect to localhost port',
  ],
  '01-swarm': ['this node is not a swarm manager', 'this node is already part of a swarm'],
  '02-images': ['dockerfile parse error', 'failed to read dockerfile'],
  '02-images-in-layers': ['requested access to the resource is denied'],
  '03-dockerignore': ['not found in build context'],
  '03-entrypoint': ['exited (137)', 'exited with code 137'],
  '03-non-root': ['permission denied', 'operation not permitted', 'EACCES'],
  '03-placement': ['no suitable node', 'scheduling constraints not satisfied'],
  '03-push-again': ['pull access denied', 'repository does not exist'],
  '03-quorum': ['the swarm does not have a leader', 'context deadline exceeded'],
  '03-small-images': ['executable file not found'],
  '04-debugging': [
    'exited (1)',
    'exited with code 1',
    'container is not running',
    'connection refused',
    'connection reset by peer',
    'empty reply from server',
  ],
  '04-networks': [
    'name or service not known',
    'could not resolve host',
    'bad address',
    'ENOTFOUND',
  ],
  '04-stack-rolled-back': [
    'update paused due to failure',
    'no such image',
    'failed to resolve reference',
  ],
  '05-names': ['NXDOMAIN'],
  '06-disk-space': ['no space left on device', 'ENOSPC', 'is being used by stopped container'],
  '06-health': ['container is unhealthy'],
  '06-registry': ['server gave HTTP response to HTTPS client'],
  '07-by-hand': ['OOMKilled', 'out of memory'],
  '10-one-port': ['is already in use by service'],
  '11-logs': ['incomplete log stream'],
  '11-port-taken': ['port is already allocated', 'port already in use', 'address already in use'],
  '12-restarts-for-ever': ['restarting (1)', 'superuser password is not specified'],
  '13-remote': ['cannot connect to the Docker daemon', 'failed to connect to the docker API'],
};
