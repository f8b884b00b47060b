/**
 * The step at which each built-in lab stops working on real Docker engines, and why. The lab panel shows this
 * notice before the first step. `npm run real:labs` verifies that the listed step fails and that all earlier
 * steps pass.
 */
import { english } from '../../i18n/index.ts';

export interface RealLimit {
  /** The ID of the first lab step that can't be completed on real engines. */
  readonly step: string;
  readonly why: string;
  /**
   * The condition under which the step fails, if that depends on the host: "if ...", "unless ...", "with
   * ...".
   */
  readonly where?: string;
  /** The variations that the limit applies to, if not all. Real mode chooses among the others. */
  readonly variations?: readonly number[];
}

const lacks = (image: string) => ({
  why: english`it needs the image ${image}`,
  where: english`with the default images`,
});
const NO_COMPOSE = {
  why: english`it needs the docker compose command`,
  where: english`unless Compose 2 or later is installed on the host`,
};
const NEEDS_COPIES = english`its goals are tested on copies of a simulated cluster`;
/** A deliberately vague message, because naming the missing software would give away the incident's cause. */
const NO_SPOILER = english`this incident needs software that the nodes do not have`;

export const REAL_LIMITS: ReadonlyMap<string, RealLimit> = new Map(
  Object.entries({
    '03-small-images': { step: 'build-with-the-go-image', ...lacks('golang:1.24') },
    '05-compose': { step: 'start-the-project', ...NO_COMPOSE },
    '05-compose-to-swarm': { step: 'scale-a-service', ...NO_COMPOSE },
    '06-upgrade': {
      step: 'upgrade-the-engine',
      why: english`all nodes run the host's Docker Engine and cannot install another version`,
    },
    '08-what-would-break': { step: 'survive-a-crash', why: NEEDS_COPIES },
    '12-scale': {
      step: 'time-a-rumor',
      why: english`it needs a simulated swarm of at least 100 nodes`,
    },
    '17-linuxkit': {
      step: 'build-a-minimal-system',
      why: english`it needs linuxkit and its images`,
    },
    // Unlike Alpine's wget, the image's also reaches `localhost` if the server listens only on IPv4.
    '33-false-alarm': { step: 'stop-the-false-alarm', why: NO_SPOILER, variations: [1, 3] },
    // The host has only one version of PostgreSQL.
    '34-database-down': { step: 'recover-the-database', why: NO_SPOILER, variations: [1, 3] },
    // All nodes share the host's clock.
    '40-cannot-join': { step: 'add-the-new-server', why: NO_SPOILER, variations: [2, 5] },
    'diverging-replicas': { step: 'make-the-replicas-agree', why: NEEDS_COPIES },
    'follow-a-request': {
      step: 'slow-the-database',
      why: english`only the simulator can record and delay a service's calls`,
    },
    'replicate-it-yourself': { step: 'break-it', why: NEEDS_COPIES },
    'shrink-an-image': { step: 'shrink-the-image', ...lacks('debian:12-slim') },
    'write-a-compose-file': { step: 'add-a-service-to-a-compose-file', ...NO_COMPOSE },
  }),
);

/** The limit of one variation of a built-in lab. */
export function realLimit(id: string, variation = 1): RealLimit | undefined {
  const limit = REAL_LIMITS.get(id);
  return limit?.variations?.includes(variation) === false ? undefined : limit;
}

/** The variation that real mode opens by default: the first without a limit, or else 1. */
export function realVariation(id: string): number {
  const limited = REAL_LIMITS.get(id)?.variations ?? [];
  let variation = 1;
  while (limited.includes(variation)) variation++;
  return variation;
}
