/** Tests that the guide follows other correct commands, and no wrong ones. */
import { describe, expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { parseLab } from '../format/read-lab.ts';
import { learnerAt, moves } from '../testdata/learner.ts';
import { findingsOf } from '../ways/search.ts';

const PAGE = '/usr/share/nginx/html';

const OWN_WAYS: Record<string, [step: number, ...lines: string[]][]> = {
  '01-first-container': [
    [2, 'docker run -dp 8080:80 --name site nginx'],
    [3, 'echo Mine > a', 'docker cp a site:/usr/share/nginx/html/index.html'],
    [4, 'docker stop site'],
    [5, 'docker restart site'],
    [6, 'docker container ls', 'nginx -v'],
    [7, 'curl localhost'],
    [7, 'curl http://127.0.0.1'],
    [7, 'wget -qO- 192.168.0.11'],
    [9, 'docker rm -f $(docker ps -qf name=web)'],
    [10, 'docker run -dp 9090:80 --name shop nginx:alpine'],
    [11, 'curl -I localhost:9090', 'docker container logs shop'],
  ],
  '04-volumes': [
    [
      2,
      'docker stop web',
      'docker rm web',
      'docker run -d --name web -p 80:80 nginx:1.29',
      'wait 1',
      'curl localhost',
    ],
    [
      3,
      `docker rm -f web && docker run -d --name web -p 80:80 --mount type=volume,src=pages,dst=${PAGE} nginx:1.28`,
      `echo Open at nine > page; docker cp page web:${PAGE}/index.html`,
    ],
    [6, 'docker run -d --name store redis:7-alpine', 'docker rm -f store', 'docker volume list'],
  ],
  '04-networks': [
    [
      6,
      'docker network create -d bridge street',
      'docker run --net street redis redis-cli -h store info',
    ],
  ],
  '04-debugging': [
    [1, 'docker create --name=web -p 8080:80 shop', 'docker start web', 'wait 1', 'docker ps -a'],
    [2, 'docker exec -it web sh', 'docker logs web'],
  ],
  '03-dockerignore': [[2, 'docker buildx build -t app:2 app/', 'docker run --rm app:2 ls -RA']],
  '12-secrets': [
    [
      1,
      'docker service create --env=REDIS_PASSWORD=salt-and-tar --name db redis:7-alpine',
      'docker service inspect --pretty db',
    ],
  ],
  '03-copy-on-write': [
    [3, 'docker exec one sh -c "rm /etc/issue; echo new >/note"', 'docker exec two cat /note'],
    [1, 'docker image build . --tag large'],
    [2, 'for n in two one; do docker run -d --name $n large; done', 'docker ps --size'],
    [
      8,
      'docker stop -t 1 one',
      'docker rm one',
      'docker create --name=one large',
      'docker start one',
    ],
    [5, 'docker exec one sh -c "echo >>/large"', 'docker ps -s'],
    [5, 'docker exec -it one sh', 'echo >> /large', 'exit', 'docker container ls -as'],
  ],
  '01-swarm-at-work': [
    [1, 'docker service update --replicas 5 nginx1', 'docker service ps --no-trunc nginx1'],
  ],
  '03-quorum': [
    [5, 'click crash node1', 'wait 40', 'node3$ docker node ls'],
    [10, 'node2$ chaos crash node3 node1 && docker service scale -d web=4', 'click start node3'],
  ],
};

describe.each(Object.keys(OWN_WAYS).map(ownLab))('$id', (lab) => {
  test.each(OWN_WAYS[lab.id]!)('step %i follows %s', { tags: ['slow'] }, async (step, ...lines) => {
    const learner = await learnerAt(lab, step);
    const files = learner.step.solution.filter(({ kind }) => kind === 'write');
    expect(await findingsOf(learner, [...files, ...moves(lines)])).toEqual([]);
  });
});

test('writing in the wrong container is named at once', { tags: ['slow'] }, async () => {
  const learner = await learnerAt(ownLab('03-copy-on-write'), 6);
  await learner.follow(moves(['docker exec two sh -c "echo >> /large"']));
  expect(learner.trouble).toMatchObject({ sentence: "two hasn't changed /large" });
});

test('removing a wrong container to try again is no trouble', async () => {
  const learner = await learnerAt(ownLab('04-volumes'), 3);
  const wrong = `docker run -d --name web -p 80:80 -v page:${PAGE} nginx:1.28`;
  await learner.follow(
    moves(['docker rm -f web', wrong, 'docker rm -f web; docker volume create pages', 'wait 3']),
  );
  expect(learner.trouble).toBeUndefined();
});

test.each([
  [
    '--entrypoint',
    '04-networks',
    'docker run -d --name store redis',
    'docker run --rm --entrypoint redis-cli redis -h store ping',
  ],
  [
    '--env',
    '01-environment',
    'export COLOR=red; docker run --rm alpine env',
    'docker run --rm -e COLOR=green alpine env',
  ],
])(
  'a one-off container with another %s is named as different',
  { tags: ['slow'] },
  async (aspect, id, ...lines) => {
    const learner = await learnerAt(ownLab(id), 1);
    await learner.follow(moves([...lines, 'wait 3']));
    expect(learner.differences).toMatchObject([{ aspect }]);
  },
);

const SETUP =
  'docker run -d --name web -p 80:80 nginx:alpine; docker run -d --name box alpine sleep 1d; echo x > f';

// These steps have no goals, so only the effect can open the card.
test.each([
  [
    'docker ps -a',
    ['docker container list --all -q', 'docker ps'],
    ['docker images', 'echo docker ps -a', 'docker ps -a --help'],
  ],
  [
    'docker logs web',
    ['docker logs -t $(docker ps -qf name=web)', 'docker top web'],
    ['docker logs box', 'docker logs wbe', 'docker ps'],
  ],
  [
    'docker inspect web',
    ['docker exec web hostname -i', 'docker exec web env'],
    ['docker exec box hostname -i', 'hostname -i'],
  ],
  [
    'curl localhost',
    ['wget -qO- node1:80'],
    ['curl localhost:81', 'docker exec web wget -qO- localhost'],
  ],
  ['cat f', ['head /root/f', 'ls f'], ['echo x', 'cat /etc/hostname']],
  ['grep -v ">" f', ['cat f'], ['ls']],
  ['for n in 1 2; do echo $n; done >"f"', ['seq 2 > f'], ['seq 3 > f', 'seq 2']],
  ['(echo A=1; echo B=2) > a.env', ['(echo B=2; echo A=1) > a.env'], ['echo A=1 > a.env']],
  ['sed -i s/x/y/ f', ['echo y > f'], ['sed s/x/y/ f', 'sed -i s/x/z/ f']],
  [
    'docker exec web touch /n',
    ['docker exec web sh -c ": > /n"'],
    ['docker exec box touch /n', 'touch /n'],
  ],
  [
    'docker stop web',
    ['docker kill web'],
    ['docker pause web', 'docker restart web', 'docker kill box'],
  ],
  [
    'docker build /tmp',
    ['cd /tmp; docker build .; cd', '(cd / && docker build tmp)'],
    ['docker build .; cd /tmp', 'cd /etc; docker build .'],
  ],
  ['docker rm web', ['docker container rm web'], ['docker rm new', 'docker rm -f web']],
  [
    'docker run -d --name new -e A=1 -p 81:80 nginx:alpine',
    ['echo A=1 > e; docker create --env-file e -p 81:80 --name new nginx:alpine; docker start new'],
    [
      'docker run -d --name new -e A=2 -p 81:80 nginx:alpine',
      'docker run -d --name new -e A=1 -p 81:81 nginx:alpine',
      'docker create --name new -e A=1 -p 81:80 nginx:alpine',
    ],
  ],
  [
    'docker network create n\n~~~\n~~~run\ndocker network rm n',
    ['docker network create n; docker network remove n'],
    ['ls', 'docker network create -d bridge n'],
  ],
])(
  '%j is recognized by its effect, not its text',
  { tags: ['slow'] },
  async (command, right, wrong) => {
    const lab = parseLab(
      'x',
      `---\nnodes: 1\n---\n~~~setup\n${SETUP}\n~~~\n## Step\n~~~run\n${command}\n~~~\nSo.`,
    );
    const accepted = [];
    for (const line of [...right, ...wrong]) {
      const learner = await learnerAt(lab, 1);
      await learner.follow(moves([line, 'wait 3']));
      if (!learner.hold && learner.differences.length === 0) accepted.push(line);
    }
    expect(accepted).toEqual(right);
  },
);
