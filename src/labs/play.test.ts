/**
 * A lab's own solution solves it, and no check of it holds before its step is done. The first labs are played
 * with each version of Docker; of the others a share. `npm run labs -- src/labs/content` plays them all.
 */
import { expect, it } from 'vitest';
import { proveAll } from '../headless/labs/inline-machines';
import { shareOf } from '../headless/share';
import { inTurn } from '../headless/turn';
import { InlineCluster } from '../host/inline';
import { RELEASES, versionNamed } from '../releases';
import { allLabs } from './every-lab';
import type { Lab } from './lab';
import { SEQUELS } from './sequels';

/** They go through most of what labs can do. */
const ALWAYS = /^0(1-swarm|2-images|3-quorum|4-stack|5-compose|6-upgrade)$/;
/** Of the others, one play in so many. */
const ONE_IN = 24;

type Play = readonly [id: string, engine: string, lab: Lab];

/** As somebody does it who goes on with the same machines. */
function withSequel(lab: Lab): Lab {
  const sequel = allLabs().find(({ id }) => id === SEQUELS.get(lab.id)?.id);
  return { ...lab, steps: [...lab.steps, ...(sequel?.steps ?? [])] };
}

const PLAYS = allLabs().flatMap((lab) =>
  (lab.engine === undefined ? RELEASES : [lab.engine]).map((engine): Play => [lab.id, engine, lab]),
);
const others = PLAYS.filter(([id]) => !ALWAYS.test(id));
const share = shareOf(others, ONE_IN, ([id, engine]) => `${id} ${engine}`);

it.each(inTurn(PLAYS.filter((play) => ALWAYS.test(play[0]) || share.includes(play))))(
  '%s can be played with Docker %s',
  async (_id, engine, first) => {
    const lab = withSequel(first);
    const { seed, nodes } = lab;
    const engineVersion = versionNamed(engine)!;
    const machines = new InlineCluster({ seed, nodes, hub: 'real', engineVersion });
    const proofs = await proveAll(lab, machines);
    expect(proofs.flatMap(({ failures }) => failures)).toEqual([]);
    expect(proofs.length).toBe(lab.steps.length);
  },
);
