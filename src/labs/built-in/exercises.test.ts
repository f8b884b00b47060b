/** Tests that the three paths let the learner find commands, and only those that a lab has taught. */
import { expect, test } from 'vitest';
import { printsCommand, untaught } from '../../testing/taught-commands.ts';
import { allLabs } from './every-lab.ts';
import { isChallenge, isExperimentOnly } from '../lab/lab.ts';
import { parseLab } from '../texts.ts';

/** Lower this when more steps become exercises. */
const PRINTED_SHARE = 0.46;

const labs = allLabs().filter((lab) => !isChallenge(lab));

test('the share of steps that print a command does not grow', () => {
  const steps = labs.flatMap((lab) => lab.steps.filter((step) => !isExperimentOnly(lab, step)));
  const { length } = steps.filter(printsCommand);
  expect(length / steps.length, `${length} of ${steps.length}`).toBeLessThanOrEqual(PRINTED_SHARE);
});

const RUN = '~~~run\ndocker run -dp 80:80 nginx\n~~~';

test.each([
  [RUN, 'docker container run --detach --publish 81:80 redis', []],
  [RUN, 'docker run -d --name a nginx', ['docker container run --name']],
  [RUN, 'docker rm $(docker ps -q)', ['docker container ls', 'docker container rm']],
  [`${RUN}\nAdd \`-e\` and \`--name NAME\`.`, 'docker run --env A=1 --name a nginx', []],
  [`${RUN}\nTry \`grep -e\`.`, 'docker run -e A=1 nginx', ['docker container run --env']],
  ['Use `docker service update --image`.', 'docker service update --image a web', []],
  ['Use `docker rm -f` and `docker ps`.', 'docker ps -f name=a', ['docker container ls --filter']],
  ['~~~hint\nUse `docker ps`.\n~~~', 'docker ps', ['docker container ls']],
])('after %j, the solution %j lacks %j', (lesson, solution, missing) => {
  const labOf = (id: string, requires: string, text: string) =>
    parseLab(id, `---\nformat: 2\nnodes: 1\nrequires: ${requires}\n---\n## A\nRead.\n\n${text}`);
  const exercise = `~~~solution\nnode1$ ${solution}\n~~~`;
  const path = [labOf('a', 'none', lesson), labOf('b', 'a', ''), labOf('c', 'b', exercise)];
  expect(untaught(path[2]!, path[2]!.steps[0]!, path).sort()).toEqual(missing);
  const alone = labOf('d', 'none', exercise);
  expect(untaught(alone, alone.steps[0]!, path)).not.toEqual([]);
});
