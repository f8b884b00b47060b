/** Whole lessons from `testdata/lessons`, each with a way to misread it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { importLab } from '../../labs/import/index.ts';
import { shellName } from '../../labs/lab/lab.ts';
import { commentFor, verdictText } from '../../labs/verdicts/index.ts';
import { sample } from '../../testing/sample.ts';
import { playInline } from './print-verdicts.ts';

const lessonNamed = (name: string) =>
  readFileSync(new URL(`testdata/lessons/${name}.md`, import.meta.url), 'utf8');
const fenced = (...lines: string[]) => `\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n`;

/** One line for each command: its verdict, terminal, text and reason. */
async function play(page: string): Promise<string[]> {
  const lab = parseLab('x', importLab(new Map([['a.md', page]]))!.text);
  const start = (engineVersion: string) =>
    new InlineCluster({ nodes: lab.nodes, hub: 'real', engineVersion });
  return (await playInline(lab, '29', start)).map((played) => {
    const { command, verdict } = played;
    const reason = `${verdictText(verdict)} ${commentFor(played) ?? ''}`;
    return `${verdict.kind} ${shellName(command)}$ ${command.text} # ${reason}`;
  });
}

const kindsOf = (lines: readonly string[]) => lines.map((line) => line.replace(/ [^]*/, ''));
const works = (count: number) => Array<string>(count).fill('works');

test.each(
  sample<[string, string[], RegExp]>(
    [
      ['wrong-shell', works(4), /^works node1\$ ls -d \/opt/m],
      ['podman', works(3), /`podman` runs `docker` here/],
      ['inline-commands', works(6), /docker top cache/],
      ['swarm-prose', works(5), /node2\$ docker swarm join[^]*node3\$ docker swarm leave/],
      ['second-terminal', works(3), /node1:2\$ docker exec/],
      ['bracket-blank', works(3), /tested as `docker container logs \w+`/],
      ['hub-user', works(5), /docker push/],
      ['windows-variant', works(1), /^works node1\$ docker run/],
      ['intended-error', works(3), /postgres:16 # This command is meant to fail/],
      ['old-proxy', ['fails'], /`traefik:v2.9`.* too old/],
      ['plain-mistake', ['works', 'fails', 'fails'], /named `ping`[^]*before `redis`.*backslash/],
      ['wrong-culprit', ['unknown', 'works', 'unknown'], /httpd # .*container `shop` was removed/],
      ['sql-lines', works(8), /CREATE USER[^]*GRANT SELECT/],
      ['file-folder', works(2), /curl -f/],
    ],
    8,
  ),
)('%s', async (name, kinds, told) => {
  const lines = await play(lessonNamed(name));
  expect(kindsOf(lines), lines.join('\n')).toEqual(kinds);
  expect(lines.join('\n')).toMatch(told);
});

test(
  "a command isn't typed on the node when its container didn't open",
  { tags: ['slow'] },
  async () => {
    const page = [
      fenced('docker run -it --no-such-flag alpine', 'rm -rf /opt', 'exit'),
      fenced('docker run -it teacher/tools', 'rm -rf /opt', 'docker ps'),
      'In the container:\n',
      fenced('rm -rf /opt'),
      '<!-- drydock: on host -->',
      fenced('ls -d /opt'),
    ];
    const lines = await play(page.join('\n'));
    expect(kindsOf(lines).join(' ')).toBe(
      'fails earlier earlier beyond earlier works earlier works',
    );
    expect(lines[1]).toContain('belongs at the prompt of `docker run -it --no-such-flag alpine`');
  },
);

test(
  'a package is installed in the shell that is still open, and the guess is stated',
  { tags: ['slow'] },
  async () => {
    const page = [
      fenced('docker run -it --name box alpine'),
      'In a second terminal:\n',
      fenced('docker ps'),
      'Now install curl:\n',
      fenced('apk add curl'),
      fenced('docker exec box curl --version'),
    ];
    expect((await play(page.join('\n'))).slice(1)).toEqual([
      expect.stringMatching(/^works node1:2\$ docker ps/),
      expect.stringMatching(/^unknown node1\$ apk add curl .*tested at the prompt of `docker run/),
      expect.stringMatching(/^works node1:2\$ docker exec box curl/),
    ]);
  },
);

test(
  "a guessed place, a skipped command and a missing node aren't Works",
  { tags: ['slow'] },
  async () => {
    const page = [
      fenced('docker run -it alpine'),
      '## Later',
      fenced('ls'),
      '<!-- drydock: fails -->',
      fenced('docker swarm init --advertise-addr eth0'),
      '<!-- drydock: skip, on node2 -->',
      fenced('docker swarm join --token <token> 192.168.0.11:2377'),
      fenced('docker node ls'),
    ];
    expect((await play(page.join('\n'))).slice(1)).toEqual([
      expect.stringMatching(/^unknown .*doesn't say where.*<!-- drydock: in container -->/),
      expect.stringMatching(/^unknown .*meant to fail, but it succeeded/),
      expect.stringMatching(/^unknown .*to be skipped/),
      expect.stringMatching(/^earlier .*a swarm without `node2`/),
    ]);
  },
);

test("a leftover or a second `up` doesn't hide an outdated proxy", { tags: ['slow'] }, async () => {
  const lesson = lessonNamed('old-proxy');
  const port = /"?(\d+):\d+/.exec(lesson.slice(lesson.indexOf('ports')))![1]!;
  const page = [fenced(`docker run -dp ${port}:80 nginx`), lesson, fenced('docker compose up -d')];
  expect(kindsOf(await play(page.join('\n')))).toEqual(['works', 'fails', 'fails']);
});

test('`:latest` is explained only for a name without a tag', { tags: ['slow'] }, async () => {
  const lines = await play(fenced('docker history shop:1', 'docker history shop'));
  expect(lines.map((line) => line.includes(':latest'))).toEqual([false, true]);
});
