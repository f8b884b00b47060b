/** In an incident, Why? offers only a fix that passes the incident. */
import { expect, test } from 'vitest';
import { explain, tryFixes } from '../../model/why/index.ts';
import { labCluster } from '../../testing/lab-cluster.ts';
import { ownPlays } from '../../testing/own-labs.ts';
import { Learner } from '../authoring/verify.ts';
import { incidentGoals, scriptCommand } from '../checks/script.ts';
import { isIncident } from '../lab/lab.ts';
import { allLabs } from './every-lab.ts';

const INCIDENTS = allLabs().filter(isIncident);

test('every goal of an incident is a script, which a trial can run', () => {
  for (const lab of INCIDENTS)
    expect(incidentGoals(lab), lab.id).toHaveLength(
      lab.steps.flatMap(({ checks }) => checks).length,
    );
});

test.each([
  ['kept the old inode', 'docker restart', false],
  ['rotated a secret', '--secret-add', true],
])(
  'after the cause “%s”, `%s` is offered: %s',
  { tags: ['slow'], timeout: 60_000 },
  async (cause, command, isOffered) => {
    const { lab } = INCIDENTS.flatMap(({ id }) => ownPlays(id)).find((play) =>
      play.lab.recap!.includes(cause),
    )!;
    const cluster = labCluster(lab);
    expect(await new Learner(lab, cluster).begin()).toEqual([]);
    const { node, text } = lab.steps[0]!.evidence![0]!.script!;
    const copy = cluster.fork();
    await copy.exec(node, scriptCommand(text));
    const { fixes } = await explain(copy.source());
    const host = { sandbox: () => cluster.sandbox!() };
    const cure = await tryFixes(host, fixes);
    expect(JSON.stringify(cure?.commands)).toContain(command);
    expect(await tryFixes(host, fixes, incidentGoals(lab))).toEqual(isOffered ? cure : undefined);
  },
);
