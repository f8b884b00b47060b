/**
 * Faults injected into our own code to verify what the fuzzer relies on: a fault in a program ends that
 * program, one in a request handler ends that request, and one in a kernel stops that node. The fuzzer must
 * detect each of them.
 */
import type { ApiCall } from '../../../src/api/index.ts';
import { takeFaults } from '../../../src/lib/base/index.ts';
import { Engine } from '../../../src/docker/engine/index.ts';
import type { InlineCluster } from '../../../src/host/inline/index.ts';
import { Kernel, sys, type TerminalOptions } from '../../../src/linux/kernel/index.ts';
import { otherPrograms } from '../../../src/sim/node/other-programs.ts';
import { bystanders, formMachines } from './machines.ts';

const PLANTED = 'planted';
/** The terminal width that triggers an injected fault. No fuzzed input uses this width. */
const COLUMNS = 13;

interface Plant {
  readonly scope: 'program' | 'request' | 'machine';
  /** Injects the deliberate bug, which `meet` then triggers. Returns a function that removes the bug. */
  readonly plant: () => () => void;
  readonly meet: (cluster: InlineCluster) => void;
  /** The expected effects of the fault on the rest of the cluster, such as a node being off. */
  readonly noticed: readonly string[];
}

/** Patches a method to throw when `isHere` is true for its first argument. */
function spoil<T extends object, K extends keyof T>(
  owner: T,
  name: K,
  isHere: (given: unknown) => boolean,
): () => void {
  const method = owner[name];
  const failing = function (this: T, ...given: unknown[]): unknown {
    if (isHere(given[0])) throw new TypeError(PLANTED);
    return Reflect.apply(method as (...given: unknown[]) => unknown, this, given);
  };
  Object.assign(owner, { [name]: failing });
  return () => Object.assign(owner, { [name]: method });
}

const PLANTS: readonly Plant[] = [
  {
    scope: 'program',
    plant: () => {
      const known = otherPrograms as Map<string, unknown>;
      known.set(PLANTED, function* () {
        yield* sys.write(1, 'at work\n');
        throw new TypeError(PLANTED);
      });
      return () => known.delete(PLANTED);
    },
    meet: (cluster) => {
      cluster.writeFile('node2', '/root/planted', `#!drydock ${PLANTED}\n`, 0o755);
      cluster.exec('node2', './planted');
    },
    noticed: [],
  },
  {
    scope: 'request',
    plant: () =>
      spoil(Engine.prototype, 'handle', (call) => (call as ApiCall).path === '/images/json'),
    meet: (cluster) => cluster.exec('node2', 'docker images'),
    noticed: [],
  },
  {
    scope: 'machine',
    plant: () =>
      spoil(
        Kernel.prototype,
        'openTerminal',
        (options) => (options as TerminalOptions).cols === COLUMNS,
      ),
    meet: (cluster) => cluster.openTerminal('node3', COLUMNS),
    noticed: ['node3 is off'],
  },
];

/**
 * Injects each test bug into the simulator and checks that it is contained and reported. Returns the problems
 * found; an empty list means success.
 */
export function tryPlants(): string[] {
  const formed = formMachines();
  return PLANTS.flatMap(({ scope, plant, meet, noticed }) => {
    const cluster = formed.clone();
    takeFaults();
    const mend = plant();
    try {
      meet(cluster);
    } catch (thrown) {
      return [`a fault in a ${scope} came out of the cluster: ${String(thrown)}`];
    } finally {
      mend();
    }
    const { count, faults } = takeFaults();
    const seen = bystanders(cluster);
    return [
      ...(count === 1 && faults[0]!.scope === scope
        ? []
        : [`a fault in a ${scope} was noted as ${JSON.stringify(faults.map((f) => f.where))}`]),
      ...seen.filter((what) => !noticed.includes(what)).map((what) => `${scope}: ${what}`),
      ...noticed.filter((what) => !seen.includes(what)).map((what) => `${scope}: not ${what}`),
    ];
  });
}
