import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { importLab } from '../../labs/import/index.ts';
import { verdictText } from '../../labs/verdicts/index.ts';
import { playInline } from './print-verdicts.ts';

const start = (engineVersion: string) =>
  new InlineCluster({ nodes: 1, hub: 'real', engineVersion });

/** Each row is a verdict and its command. */
async function expectVerdicts(...rows: [string, string][]) {
  const blocks = rows.map(
    ([, text]) =>
      `~~~run node1 ${text.includes('<') ? 'template ' : ''}from a.md:1\n${text}\n~~~\n`,
  );
  const lab = parseLab('x', `---\nformat: 2\n---\n## Step\n${blocks.join('')}`);
  const results = await playInline(lab, '29', start);
  expect(results.map(({ verdict, command }) => [verdict.kind, command.text])).toEqual(rows);
  return results.map(({ verdict }) => ({ ...verdict, text: verdictText(verdict) }));
}

test('an outdated command gets its cause, a tried correction and the version where it works', async () => {
  const [, field, , , flag] = await expectVerdicts(
    ['works', 'docker run -d --name site nginx:alpine'],
    ['fails', "docker inspect site -f '{{.NetworkSettings.IPAddress}}' | cat"],
    ['fails', "IP=$(docker inspect site -f '{{.NetworkSettings.IPAddress}}')"],
    ['earlier', 'echo $IP'],
    ['fails', 'docker ps --no-such-flag'],
  );
  expect(field).toMatchObject({
    text: expect.stringContaining('Docker 29 removed this `IPAddress` field'),
    worksOn: '28',
    instead: { command: "docker inspect site -f '{{.NetworkSettings.Networks.bridge.IPAddress}}'" },
  });
  expect(flag).not.toHaveProperty('worksOn');
});

test("Drydock's limits, and what follows from them, aren't blamed on the lesson", async () => {
  const [image, logs] = await expectVerdicts(
    ['beyond', 'docker run -d --name app -p 8080:80 teacher/app'],
    ['earlier', 'docker logs app'],
    ['earlier', 'curl localhost:8080'],
    ['beyond', 'git clone https://example.com/teacher/shop.git'],
    ['earlier', 'cd shop'],
    ['earlier', 'docker build -t mine .'],
    ['earlier', 'docker run mine'],
    ['beyond', 'docker run -it teacher/tools sh'],
    ['earlier', 'ls /'],
    ['beyond', 'docker run -d -p 81:8080 adminer'],
    ['beyond', 'curl localhost:81'],
    ['beyond', 'kubectl get pods'],
    ['works', 'docker ps'],
  );
  expect(image).toMatchObject({ realMode: 'with-image' });
  expect(logs!.text).toContain('teacher/app');
});

test('a failure that a step in prose could prevent is undecided, and printed words decide nothing', async () => {
  await expectVerdicts(
    ['unknown', 'docker build .'],
    ['unknown', 'docker service ls'],
    ['unknown', 'eval $(no-such-tool env)'],
    ['unknown', 'git clone https://github.com/teacher/shop'],
    ['unknown', 'docker rm $(docker ps -aq)'],
    ['works', 'docker rm old || true'],
    ['unknown', "docker rm older | sed 's|a||'"],
    ['unknown', 'docker run --name web <image>'],
    ['earlier', 'docker stop web'],
    ['unknown', 'docker run -d alpine cat /settings'],
    ['works', 'docker run -it alpine sh'],
    ['works', 'echo error: not found'],
    ['unknown', 'false'],
    ['works', 'docker ps'],
    ['works', 'cd /etc'],
    ['unknown', 'docker exec -it <id> sh'],
    ['earlier', 'exit'],
    ['works', 'docker run -t alpine sh'],
    ['works', 'docker images'],
    ['works', 'cat hostname'],
  );
});

test(
  'a template is tested with the object that was just made, and never with an older one',
  { tags: ['slow'] },
  async () => {
    const [, , hinted, latest] = await expectVerdicts(
      ['works', 'docker run -d --name cache redis:alpine'],
      ['works', 'docker run -d --name site nginx:alpine'],
      ['works', 'docker logs <redis-container-id>'],
      ['works', 'docker commit <id> <your-username>/site'],
      ['works', 'docker history sailor/site'],
      ['unknown', 'docker logs --no-such-flag <id>'],
      ['beyond', 'docker run -d teacher/app'],
      ['unknown', 'docker logs <id>'],
    );
    expect(hinted!.text).toContain('`docker logs cache`');
    expect(latest!.text).toContain('`docker commit site sailor/site`');
  },
);

test(
  "a command that needed a leftover removed doesn't count as working, but the next one is tested",
  { tags: ['slow'] },
  async () => {
    const [, second] = await expectVerdicts(
      ['works', 'docker run -d --name old -p 80:80 nginx:alpine'],
      ['unknown', 'docker run -d --name new -p 80:80 nginx:alpine'],
      ['works', 'docker exec new ls'],
    );
    expect(second!.text).toContain('`old` was removed');
  },
);

test('an error is intended only if the lesson prints the same one', async () => {
  const page =
    '```\n$ cat a\ncat: a: No such file or directory\n$ cat b\ncat: b: Permission denied\n```';
  const lab = parseLab('x', importLab(new Map([['a.md', page]]))!.text);
  expect(await playInline(lab, '29', start)).toMatchObject([
    { end: 'failed', verdict: { kind: 'works', reason: { kind: 'intended' } } },
    { end: 'failed', verdict: { kind: 'unknown' } },
  ]);
});

test(
  "zsh's warning is no failure, and a placeholder's missing prompt isn't the node's",
  { tags: ['slow'] },
  async () => {
    await expectVerdicts(
      ['works', 'docker run -it nicolaka/netshoot'],
      ['works', 'ls /.dockerenv'],
      ['beyond', 'docker run -it --rm prakhar1989/foodtrucks-web bash'],
      ['earlier', 'ls'],
    );
  },
);

test(
  'only the command that starts a broken container is blamed for it',
  { tags: ['slow'] },
  async () => {
    await expectVerdicts(
      ['fails', 'docker run -d --name db postgres'],
      ['earlier', 'docker exec db ls'],
    );
  },
);

test(
  "a verdict quotes an error without Compose's progress display",
  { tags: ['slow'] },
  async () => {
    const [, build] = await expectVerdicts(
      [
        'works',
        "echo FROM alpine >Dockerfile; echo 'services: {a: {build: ., image: a%b}}' >compose.yml",
      ],
      ['unknown', 'docker compose build'],
    );
    expect(build!.text).toBe('The command printed: `invalid tag "a%b": invalid reference format`');
  },
);

test("the detach keys at a node's prompt don't repeat a command", async () => {
  const solution = '~~~solution\nnode1$ mkdir a\nnode1^ ^P ^Q\nnode1$ pwd\n~~~';
  const lab = parseLab('x', `## Step\n~~~run node1\npwd\n~~~\n${solution}`);
  const [played] = await playInline(lab, '29', start);
  expect(played!.facts!.lines).toMatchObject([{ text: 'pwd' }]);
});
