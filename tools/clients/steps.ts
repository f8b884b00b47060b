/**
 * The test steps for command-line clients. A placeholder of the form `@X@` is replaced with a value from the
 * test setup in `bench.ts`.
 */

export interface ClientStep {
  /** Arguments for docker or compose, split on spaces except inside single quotes. */
  readonly cmd: string;
  /** A pattern that the output must match. */
  readonly says?: RegExp;
  /** The command must fail. */
  readonly fails?: boolean;
  readonly env?: Readonly<Record<string, string>>;
  /** A file to use as stdin. */
  readonly stdin?: string;
  /**
   * If set, the step requests a page from this port on localhost instead of running a command, and `says`
   * applies to the response.
   */
  readonly port?: number;
}

const CLASSIC = { DOCKER_BUILDKIT: '0' };
const PORT = 28_080;

export const DOCKER: readonly ClientStep[] = [
  { cmd: 'version --format {{.Server.Version}}', says: /^\d+\.\d+/ },
  { cmd: 'run --rm alpine echo hello', says: /^hello$/m },
  { cmd: 'run --rm -v @CONTEXT@:/b alpine cat /b/sub/b.txt', says: /^two$/m },
  { cmd: `run -d --name web -p ${PORT}:80 nginx`, says: /^[0-9a-f]{64}$/m },
  { cmd: `GET localhost:${PORT}`, port: PORT, says: /Welcome to nginx/ },
  { cmd: 'logs --since 10m web', says: /"GET \/ HTTP\/1\.1" 200/ },
  { cmd: 'exec web cat /etc/hostname', says: /^[0-9a-f]{12}$/m },
  { cmd: 'cp web:/etc/nginx/nginx.conf @OUT@/nginx.conf' },
  { cmd: 'inspect --format {{.State.Status}} web', says: /^running$/m },
  { cmd: 'exec -i web sh', stdin: '@CONTEXT@/script', says: /^typed in \/$/m },
  { cmd: 'cp @CONTEXT@/sub web:/srv' },
  {
    cmd: `exec -w /srv/sub -e A=b -u nginx web sh -c 'id -un; echo $A; cat b.txt'`,
    says: /^nginx\nb\ntwo$/m,
  },
  { cmd: 'diff web', says: /^A \/srv\/sub\/b.txt$/m },
  { cmd: 'top web', says: /nginx: worker process/ },
  { cmd: 'stats --no-stream web', says: /web .*MiB/ },
  { cmd: 'commit web snap:1', says: /^sha256:/ },
  { cmd: 'save -o @OUT@/snap.tar snap:1' },
  { cmd: 'rmi snap:1', says: /Untagged: snap:1/ },
  { cmd: 'load -i @OUT@/snap.tar', says: /Loaded image: snap:1/ },
  { cmd: 'restart -t 1 web', says: /^web$/m },
  { cmd: 'rm -f web', says: /^web$/m },
  { cmd: `run -d --name talks alpine sh -c 'for i in 1 2 3; do echo $i; sleep 1; done; exit 3'` },
  { cmd: 'logs -f talks', says: /^1\n2\n3$/m },
  { cmd: 'wait talks', says: /^3$/m },
  {
    cmd: 'run -d --name ill --health-cmd false --health-interval 1s --health-retries 1 alpine sleep 99',
  },
  { cmd: 'rm -f talks', says: /^talks$/m },
  { cmd: 'build -t classic @CONTEXT@', env: CLASSIC, says: /Successfully tagged classic:latest/ },
  { cmd: 'run --rm classic', says: /^hi world$/m },
  { cmd: 'network create --subnet 10.9.0.0/24 n1' },
  { cmd: 'run --rm --network n1 --network-alias a alpine nslookup a', says: /Address/ },
  { cmd: 'run -d --name late alpine sleep 99' },
  { cmd: 'network connect --alias b --ip 10.9.0.7 n1 late' },
  { cmd: 'run --rm --network n1 alpine ping -c 1 b', says: /10\.9\.0\.7/ },
  { cmd: 'rm -f late ill', says: /^ill$/m },
  { cmd: 'network rm n1', says: /^n1$/m },
  { cmd: 'volume create v1', says: /^v1$/m },
  { cmd: 'run --rm -v v1:/v alpine touch /v/x' },
  { cmd: 'run --rm -v v1:/v alpine ls /v', says: /^x$/m },
  { cmd: 'volume rm v1', says: /^v1$/m },
  { cmd: 'swarm init --advertise-addr eth0', says: /is now a manager/ },
  { cmd: 'service create --name s1 --replicas 2 nginx', says: /converged/ },
  { cmd: 'service ls', says: /s1 .*2\/2/ },
  { cmd: 'service update --env-add A=b s1', says: /converged/ },
  { cmd: 'service logs s1', says: /s1\.\d/ },
  { cmd: 'service rm s1', says: /^s1$/m },
  { cmd: 'secret create key -', stdin: '@CONTEXT@/a.txt', says: /^\w{25}$/m },
  { cmd: 'stack deploy -c @CONTEXT@/stack.yaml shop', says: /Creating service shop_app/ },
  { cmd: 'stack ps shop', says: /shop_app\.1/ },
  { cmd: 'stack rm shop', says: /Removing service shop_app/ },
  { cmd: 'swarm leave --force', says: /left the swarm/ },
  // The client rounds `--until` to whole seconds, so these steps look for events that are over a second old.
  { cmd: 'events --since 10m --until 0s --filter container=web', says: /container start/ },
  { cmd: 'events --since 10m --until 0s --filter container=ill', says: /health_status: unhealthy/ },
  { cmd: 'run --rm nosuch/image', fails: true, says: /pull access denied/ },
];

/** `docker build` with BuildKit: through `/build` in 20.10, through buildx in later versions. */
export const BUILDKIT: readonly ClientStep[] = [
  {
    cmd: 'build --progress plain -t kit @CONTEXT@',
    env: { DOCKER_BUILDKIT: '1' },
    says: /naming to docker.io\/library\/kit/,
  },
  { cmd: 'run --rm kit', says: /^hi world$/m },
  {
    cmd: 'build --progress plain -f @CONTEXT@/Failing @CONTEXT@',
    env: { DOCKER_BUILDKIT: '1' },
    fails: true,
    says: /exit code: 1/,
  },
];

export const BUILDX: readonly ClientStep[] = [
  { cmd: 'buildx ls', says: /default.*docker/ },
  { cmd: 'buildx build -t x1 --build-arg who=you @CONTEXT@', says: /naming to/ },
  { cmd: 'run --rm x1', says: /^hi you$/m },
  {
    cmd: 'buildx build --progress plain --secret id=s,src=@CONTEXT@/a.txt -f @CONTEXT@/Secret @CONTEXT@',
    says: /^#\d+ [\d.]+ one$/m,
  },
  { cmd: 'buildx build -t c1 --iidfile @OUT@/id -f @CONTEXT@/Cache @CONTEXT@', says: /naming to/ },
  { cmd: 'buildx build -t c1 -f @CONTEXT@/Cache @CONTEXT@', says: /CACHED/ },
  { cmd: 'buildx build -t c1 --build-arg who=you -f @CONTEXT@/Cache @CONTEXT@' },
  // The contents of a `cache` mount persist across builds.
  { cmd: 'run --rm c1', says: /^2\nyou$/m },
  { cmd: 'buildx build --target tools -t tools -f @CONTEXT@/Cache @CONTEXT@', says: /naming to/ },
  { cmd: 'buildx bake -f @CONTEXT@/bake.hcl --set *.context=@CONTEXT@', says: /baked:2/ },
  { cmd: 'run --rm baked:2', says: /^hi baker$/m },
  { cmd: 'buildx build -o @OUT@/files @CONTEXT@', says: /copying files/ },
  { cmd: 'buildx build -t x2 -', stdin: '@CONTEXT@/Failing', fails: true, says: /exit code: 1/ },
  { cmd: 'buildx du', says: /Total:/ },
  { cmd: 'buildx prune -af', says: /Total:/ },
];

export const COMPOSE: readonly ClientStep[] = [
  { cmd: 'up -d --build', says: /web-1\s+Started/ },
  { cmd: 'ps', says: /web-1 .*28081->80/ },
  { cmd: 'GET localhost:28081', port: 28_081, says: /Welcome to nginx/ },
  { cmd: 'exec -T app cat /app/hi.txt', says: /^hi world$/m },
  { cmd: 'config --services', says: /^web$/m },
  { cmd: 'cp @CONTEXT@/a.txt app:/tmp' },
  { cmd: `run --rm -T app sh -c 'echo once; hostname'`, says: /^once$/m },
  { cmd: 'up -d --scale app=2 --wait', says: /app-2\s+(Started|Healthy)/ },
  { cmd: 'restart app', says: /app-2\s+Started/ },
  { cmd: 'port web 80', says: /:28081$/m },
  { cmd: 'images', says: /shop-app/ },
  { cmd: 'logs web', says: /"GET \/ HTTP\/1\.1" 200/ },
  { cmd: 'down --rmi local', says: /web-1\s+Removed/ },
];
