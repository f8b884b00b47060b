/**
 * Real mode, which serves the web page with clusters of real Docker engines. Checks the host, cleans up what
 * an earlier run left behind, builds the nodes' disk if necessary, and starts the server.
 */
import { readSnapshots } from './snapshots/read.ts';
import { PRIVATE, replaceFileSync } from '../host/node/write-file.ts';
import { english } from '../lib/base/index.ts';
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { attach } from './attach/main.ts';
import { ROOT_RISK } from './containers/driver.ts';
import { prepareDockerHost } from './containers/prepare.ts';
import { logFault, logUncaughtErrors, logged } from './faults.ts';
import { checkHost, checkVisitor, type HostCheck } from './host-check.ts';
import { install, upgradeService } from './install.ts';
import { checkUpstream, openDialer } from './online/check.ts';
import type { Dialer } from './online/dialer.ts';
import { Gateway, cacheFolder } from './online/gateway.ts';
import { PROXY_VARIABLES } from './online/proxy.ts';
import { readOptions, usageOf, type Options } from './options.ts';
import { run } from './cluster/command.ts';
import {
  adviceOnDisk,
  describeQuota,
  diskSpaceAt,
  shareDisk,
  type DiskShare,
} from './cluster/disk-share.ts';
import type { SessionRecord } from './cluster/handover.ts';
import { HostDriver } from './cluster/host-driver.ts';
import { prepareGround } from './cluster/prepare.ts';
import { reachableName } from './reachable-name.ts';
import { selfTest } from './self-test.ts';
import { Access } from './server/access.ts';
import { Audit } from './server/audit.ts';
import type { Clusters } from './server/clusters.ts';
import { startHttpServer } from './server/http.ts';
import { Roster } from './server/roster.ts';
import { Sessions } from './server/sessions.ts';
import { countOf, ownTerminal, waitForStop, type Ending } from './stop.ts';
import { SERVICE_FILES, hasLogin, unitOf } from './systemd.ts';

const PAGE = fileURLToPath(new URL('../../dist', import.meta.url));

function secretIn(folder: string): Uint8Array {
  const path = join(folder, 'secret');
  if (!existsSync(path)) replaceFileSync(path, randomBytes(32), PRIVATE);
  return readFileSync(path);
}

/**
 * The ID that marks this backend's containers, needed because other backends may use the same Docker host. It
 * is derived from the backend's login secret once and then saved, so that existing clusters are still found
 * after the secret is replaced.
 */
function ownerOf(state: string): string {
  const path = join(state, 'owner');
  const hash = createHash('sha256').update(secretIn(state)).update('owner');
  if (!existsSync(path)) replaceFileSync(path, hash.digest('hex').slice(0, 12), PRIVATE);
  return readFileSync(path, 'utf8');
}

function optionsOrUsage(args: readonly string[], calledAs: string): Options {
  try {
    return readOptions(args);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    console.error(`${why}\n\n${usageOf(calledAs)}`);
    process.exit(2);
  }
}

/** The clusters offered to users, and the functions that count and end them. */
interface Offer {
  readonly clusters: Clusters;
  /** The effective options on this host. */
  readonly options: Options;
  /** The number of running and powered-off clusters that choosing "delete" at shutdown would remove. */
  count(): number;
  end(ending: Ending): Promise<void>;
}

function prepareFar(options: Options, seed: string, left: readonly SessionRecord[]) {
  const { state, driver, memory, disk, together, resume } = options;
  const folder = join(state, 'sessions/engines');
  const swarm = driver === 'swarm' ? { swarm: { folder, memoryBytes: memory, together } } : {};
  const plan = {
    seed,
    owner: ownerOf(state),
    diskBytes: disk,
    folder: join(state, 'far'),
    ...swarm,
    kept: left.map(({ member }) => member),
    resumeSeconds: resume / 1000,
  };
  return prepareDockerHost(process.env, plan, console.log);
}

/** Computes each cluster's disk quota. Space used by existing clusters and the cache counts as free. */
async function measureDisk({ state, sessions, online, cache }: Options): Promise<DiskShare> {
  let existing = state;
  while (!existsSync(existing)) existing = dirname(existing);
  const { freeBytes, sizeBytes } = diskSpaceAt(existing);
  const folders = [join(state, 'sessions'), ...(online ? [cacheFolder(state)] : [])].filter(
    existsSync,
  );
  const lines = folders.length > 0 ? await run(['du', '-csB1', ...folders]) : '0';
  const taken = Number.parseInt(lines.trim().split('\n').at(-1) ?? '', 10);
  return shareDisk({ freeBytes: freeBytes + taken, sizeBytes }, sessions, online ? cache : 0);
}

async function findDisk(options: Options): Promise<DiskShare> {
  const { state, sessions } = options;
  const share = await measureDisk(options);
  const fewer = `instead of ${sessions}, because each needs at least 1 GB of disk space in ${state}`;
  if (share.clusters < sessions) console.log(`Allowing ${countOf(share.clusters)} ${fewer}.`);
  console.log(describeQuota(share.bytes, options.disk));
  return share;
}

async function offerClusters(
  asked: Options,
  audit: Audit,
  roster: Roster,
  dialer?: Dialer,
): Promise<Offer> {
  const { state, disk: diskBytes, images: archives, resume } = asked;
  const plan = {
    state,
    diskBytes,
    archives,
    snapshots: readSnapshots(asked, undefined, console.log),
    resumeSeconds: resume / 1000,
    onlyDeletes: asked['delete-clusters'],
  };
  const ground = await prepareGround(plan, console.log);
  const { seed } = ground;
  const far = asked.driver === 'local' ? undefined : await prepareFar(asked, seed, ground.left);
  // A full disk must not prevent the deletion that would free it.
  const disk = far || plan.onlyDeletes ? undefined : await findDisk(asked);
  const options = { ...asked, sessions: disk?.clusters ?? asked.sessions };
  const driver = far?.driver ?? new HostDriver(ground, seed);
  const gateway = dialer && new Gateway(options, dialer, (...entry) => audit.note(...entry));
  const sessions = new Sessions(options, driver, seed, audit, roster, disk, gateway);
  const own = ground.left.filter(
    ({ room: cluster }) => (cluster.site.driver ?? 'local') === asked.driver,
  );
  if (own.length < ground.left.length)
    console.log(
      `Not resuming ${countOf(ground.left.length - own.length)} created with another --driver.`,
    );
  sessions.resume(own);
  // The clusters that are taken over may have reserved all of a swarm's capacity.
  const mayBeFull = asked.driver === 'swarm' && own.length > 0;
  if (!asked['delete-clusters'] && !mayBeFull)
    console.log(`A test container ran on Docker ${await selfTest(driver, seed, options)}.`);
  const end = async (ending: Ending) => {
    if (ending === 'delete') {
      await sessions.endAll(english`The server was stopped, and this cluster was deleted`);
      await far?.release();
      return ground.release();
    }
    const seconds = (await sessions.leaveAll()) ? resume / 1000 : 0;
    far?.leave(seconds);
    ground.leave(seconds);
  };
  return { clusters: sessions, options, count: () => sessions.count, end };
}

/** Only `--check` contacts upstream, because a server must start while Docker Hub is down. */
async function checkOnline(options: Options, dialer: Dialer): Promise<HostCheck> {
  const share = options.driver === 'local' ? await measureDisk(options) : undefined;
  const { missing = [], notes = [] } = options.check
    ? await checkUpstream(dialer, options, console.log)
    : {};
  return { missing, notes: [...notes, ...adviceOnDisk(options.disk, share?.bytes)] };
}

/** Prints the host's limits, and exits if it lacks a requirement. */
async function reportOnHost(options: Options, visits: boolean, dialer?: Dialer): Promise<void> {
  if (!visits && options.driver !== 'local') console.log(ROOT_RISK);
  const host = visits ? checkVisitor() : await checkHost(options.sessions, options.driver);
  const checks = [host];
  if (dialer && host.missing.length === 0) checks.push(await checkOnline(options, dialer));
  const missing = checks.flatMap((check) => check.missing);
  const notes = checks.flatMap((check) => check.notes);
  for (const note of notes) console.log(`- ${note}`);
  if (missing.length > 0) {
    console.error(missing.join('\n'));
    process.exit(1);
  }
  if (options.check && !visits && options.driver === 'local') await findDisk(options);
  if (options.check)
    console.log(
      notes.length > 0
        ? 'This host can run real mode, with the limits listed above.'
        : 'This host meets the requirements for real mode.',
    );
}

async function setUpService(options: Options): Promise<void> {
  const command = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const environment = (options.online ? [...PROXY_VARIABLES, 'SSL_CERT_FILE'] : []).flatMap(
    (name) => (process.env[name] ? [`${name}=${process.env[name]}`] : []),
  );
  const call = { command, folder: process.cwd(), environment };
  if (!options.systemd) return install(call, options.sessions, options.driver);
  console.log(unitOf(call));
  if (environment.some(hasLogin))
    console.error(
      `The unit leaves out the proxy's password. Write HTTPS_PROXY=URL to ${SERVICE_FILES.secrets}, with mode 600, or use --install.`,
    );
}

async function open(options: Options, buildPage?: () => void): Promise<void> {
  if (options.systemd || options.install) return setUpService(options);
  if (!options.check) upgradeService();
  const visits = options.attach.length > 0;
  const isOnline = options.online !== '' && !options['delete-clusters'];
  const dialer = isOnline ? await openDialer(options) : undefined;
  await reportOnHost(options, visits, dialer);
  if (options.check) return;
  if (options['delete-clusters'] && !existsSync(join(options.state, 'sessions')))
    return console.log(`There are no clusters in ${options.state}.`);
  if (!options['delete-clusters']) buildPage?.();
  mkdirSync(options.state, { recursive: true, mode: 0o700 });
  const audit = new Audit(join(options.state, 'audit.log'));
  const roster = new Roster(join(options.state, 'pupils.json'));
  const access = new Access(secretIn(options.state), roster);
  const offer = await (visits
    ? attach(options, audit)
    : offerClusters(options, audit, roster, dialer));
  if (options['delete-clusters']) {
    const count = offer.count();
    await offer.end('delete');
    console.log(`Deleted ${countOf(count)}.`);
    process.exit(0);
  }
  const clusters: Clusters = offer.clusters;
  const setup = { options: offer.options, page: PAGE, access, clusters, audit };
  const server = await startHttpServer(setup);
  logUncaughtErrors();
  // Ignore write errors: the terminal may have been closed, or Ctrl-C may have ended the process that reads
  // our output through a pipe.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const stopped = waitForStop({
    options,
    signals: process,
    clusters: () => offer.count(),
    terminal: ownTerminal,
    log: console.log,
  });
  const { port } = server.server.address() as AddressInfo;
  announce(offer.options, port, roster, access);
  clusters.gateway?.preloads.run(console.log).catch(logged('--pull'));
  const ending = await stopped;
  try {
    // When deleting clusters, don't close the server first: pages must hear of the deletion before they are
    // disconnected, or they try to reconnect.
    if (ending === 'keep') await server.close();
    await Promise.all([offer.end(ending), ending === 'delete' && server.close()]);
    process.exit(0);
  } catch (error) {
    // The watcher process, which outlives the backend, finishes the cleanup.
    logFault('end', error);
    process.exit(1);
  }
}

function announce(options: Options, port: number, roster: Roster, access: Access): void {
  const own = `${options.cert === '' ? 'http' : 'https'}://${reachableName(options.listen)}:${port}`;
  const link = `${options.public || own}/?join=`;
  console.log(`Drydock with real engines is ready.`);
  if (options.online) console.log(`Experimental: ${REACH[options.online]}`);
  if (options['attach-write'])
    console.log(
      'Warning: anyone with the second link has root access to every node of this swarm.',
    );
  const closed = "each student has a personal link, listed under Class on the teacher's page";
  console.log(`For a class:  ${roster.open.isOpen ? link + access.tokens.student : closed}`);
  console.log(`For you:      ${link}${access.tokens.teacher}`);
  console.log(
    options.attach.length > 0
      ? 'Press Ctrl-C to stop. The swarm keeps running.'
      : adviceFor(options),
  );
}

const REACH = {
  images: 'nodes pull public images from Docker Hub, through a cache on this server.',
  web: 'the teacher and personal links can download from and upload to public hosts. The class link gets images.',
};

const ON_INTERRUPT = {
  ask: 'Clusters are kept unless you choose to delete them.',
  keep: 'Clusters are kept for the next start.',
  delete: 'That deletes all clusters (--on-interrupt delete).',
};

function adviceFor({ sessions, 'on-interrupt': wanted }: Options): string {
  return [
    `Up to ${countOf(sessions)} can run at once (--sessions), including your own.`,
    `Press Ctrl-C to stop. ${ON_INTERRUPT[wanted]}`,
  ].join('\n');
}

/**
 * Runs the backend until it is stopped. `calledAs` is the command that the user typed; `buildPage` runs after
 * the host check.
 */
export async function real(
  args: readonly string[],
  calledAs: string,
  buildPage?: () => void,
): Promise<void> {
  try {
    await open(optionsOrUsage(args, calledAs), buildPage);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    process.exit(1);
  }
}
