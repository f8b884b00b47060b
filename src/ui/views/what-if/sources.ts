/** The clusters that a what-if can fork: the page's own, a demo's, or that of a lab's experiment. */
import { versionNamed } from '../../../api/versions/index.ts';
import { clusterFor, demoNamed, type Demo, type SimulatedHost } from '../../../host/index.ts';
import { createHost } from '../../../host/create.ts';
import type { Experiment, Lab } from '../../../labs/index.ts';
import { prepareDemo, prepareExperiment } from '../../../labs/texts.ts';
import { snapshotsOnly } from '../../state/registry/site-snapshots.ts';
import { linkTo } from '../../state/run/run-link.ts';
import { simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { masked } from '../../state/run/mask-run.ts';
import { additionsText } from '../../state/run/private-additions.ts';
import { wholeRun } from '../../state/seek.ts';

export interface Source {
  /** Runs a job on the cluster to fork. Jobs run one at a time. The page's own has only one seed. */
  use<T>(job: (host: SimulatedHost) => Promise<T>, seedOffset?: number): Promise<T>;
  readonly hasSeeds: boolean;
  readonly experiment?: Experiment;
  /** A link to this what-if. Rejects if the run is too large for one. A teacher's demo has none. */
  readonly link?: (text: string) => Promise<string>;
  /** A warning about the link's private contents, or ''. */
  readonly linkWarning?: () => Promise<string>;
  close(): void;
}

function addressWith(options: Record<string, string>): string {
  return `${location.origin}${location.pathname}?${new URLSearchParams(options).toString()}`;
}

export function pageSource(): Source {
  const host = simulated();
  const wasPaused = useCluster.getState().clock.paused;
  host.fetchOutside = snapshotsOnly;
  let queue: Promise<unknown> = Promise.resolve();
  host.pause();
  return {
    use(job) {
      const result = queue.then(() => job(host));
      queue = result.catch(() => undefined);
      return result;
    },
    hasSeeds: false,
    async link(whatif) {
      const at = String((await host.clock()).now);
      return linkTo(addressWith({ whatif, at }), {
        ...(await masked(await wholeRun())),
        lab: null,
      });
    },
    linkWarning: async () => additionsText((await host.saveRest(0, 0)).run),
    close: () => void (wasPaused || host.resume()),
  };
}

/** A cluster in a worker of its own. `prepare` sets it up for a seed. */
function ownSource(
  { seed, engineVersion }: { readonly seed: number; readonly engineVersion: string | undefined },
  prepare: (host: SimulatedHost, seed: number) => Promise<void>,
): Source {
  // With a worker per node, each would load the simulator, and every window would cost a round trip.
  const host = createHost('pool', {
    workers: 1,
    skipsSnapshots: true,
    skipsTraceHash: true,
    reportsAtStops: true,
    seed,
    nodes: 1,
    hub: 'real',
    paused: true,
    ...(engineVersion && { engineVersion }),
  });
  let queue: Promise<unknown> = host.start();
  let prepared: number | undefined;
  return {
    use(job, offset = 0) {
      const result = queue.then(async () => {
        if (prepared !== offset) {
          prepared = undefined;
          await prepare(host, seed + offset);
          prepared = offset;
        }
        return job(host);
      });
      queue = result.catch(() => undefined);
      return result;
    },
    hasSeeds: true,
    close: () => void host.stop(),
  };
}

export const demoSource = (demo: Demo): Source => ({
  ...ownSource(clusterFor(demo), (host, seed) => prepareDemo(host, demo, seed)),
  ...(demoNamed(demo.name) === demo && {
    link: (whatif: string) => Promise.resolve(addressWith({ demos: demo.name, whatif })),
  }),
});

export const experimentSource = (lab: Lab): Source => ({
  ...ownSource({ seed: lab.seed, engineVersion: versionNamed(lab.engine) }, (host, seed) =>
    prepareExperiment(host, lab, seed),
  ),
  experiment: lab.experiment!,
});
