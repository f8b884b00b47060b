import { expect, test } from 'vitest';
import { parseLab } from '../format/read-lab.ts';
import { shellName } from '../lab/lab.ts';
import { importLab } from './index.ts';

const F = '```';

function scenario(page: string, details: object = {}, files: Record<string, string> = {}) {
  const index = JSON.stringify({ details: { steps: [{ text: 'a.md' }], ...details } });
  const all = { 'index.json': index, 'a.md': page, ...files };
  const { text, left } = importLab(new Map(Object.entries(all)))!;
  const { setup, steps } = parseLab('x', text);
  const { parts, solution } = steps[0]!;
  return {
    left,
    solution,
    brought: setup.map((act) => (act.kind === 'file' ? act.file.path : 'text' in act && act.text)),
    offered: parts.flatMap((part) => {
      if (part.kind === 'command') return `${shellName(part.command)}$ ${part.command.text}`;
      return part.kind === 'file' ? `${part.file.path}: ${part.file.text}` : [];
    }),
  };
}

test.each([
  ['app', ['/to/app/a.js', '/to/app/lib/b.json']],
  ['app/lib/', ['/to/lib/b.json']],
  ['app/a.js', ['/to/a.js']],
  ['*.json', ['/to/top.json']],
  ['**/*.json', ['/to/top.json', '/to/app/lib/b.json']],
  ['a*p/*/*.json', ['/to/app/lib/b.json']],
  ['*', ['/to/top.json', '/to/app/a.js', '/to/app/lib/b.json']],
])('the assets %s keep their directories', (file, paths) => {
  const files = { 'assets/top.json': '1', 'assets/app/a.js': '2', 'assets/app/lib/b.json': '3' };
  const { brought, left } = scenario('', { assets: { host01: [{ file, target: '/to' }] } }, files);
  expect([brought, left]).toEqual([paths, []]);
});

test('text to copy goes into the file just created in the working directory, in any language', () => {
  const { offered } = scenario(
    [
      '`mkdir app && cd app`{{exec}}',
      `${F}\ntouch .env\n${F}{{copy}}`,
      `${F}\nA=1\n${F}{{copy}}`,
      'Vamos criar `server.js`:',
      `${F}\ngo();\n${F}{{copy}}`,
      'E uma linha em `server.js`:',
      `${F}\nmore();\n${F}{{copy}}`,
      'Agora:',
      `${F}\nFROM node\n${F}{{copy}}`,
    ].join('\n\n'),
  );
  expect(offered).toEqual([
    'node1$ mkdir app && cd app',
    'node1$ touch .env',
    '/root/app/.env: A=1\n',
    '/root/app/server.js: go();\n',
    '/root/app/Dockerfile: FROM node\n',
  ]);
});

test('supports markers on triple backticks, on each line of a command, and for copy and open', () => {
  const { offered, solution } = scenario(
    [
      `${F}docker ps${F}{{execute T3}}`,
      '`curl -d x \\`{{execute}}\n`  localhost`{{execute}}',
      '`docker images`{{copy}} `docker rm <ID>`{{copy}} `secret`{{copy}}',
      'Look at `src/a.js`{{open}}.',
      '<pre class="file" data-target="clipboard">words</pre>',
    ].join('\n\n'),
  );
  expect(offered).toEqual([
    'node1:3$ docker ps',
    'node1$ curl -d x \\\n  localhost',
    'node1$ docker images',
    'node1$ edit /root/src/a.js',
  ]);
  expect(solution).toHaveLength(3);
});

test('a database password is typed, and its prompt is exited before the next docker command', () => {
  const { solution } = scenario(
    ['docker run -d --name db -e MYSQL_ROOT_PASSWORD="pw" mysql', 'docker exec -it db mysql -p']
      .concat('show databases;', 'docker ps')
      .map((line) => `\`${line}\`{{exec}}`)
      .join('\n\n'),
  );
  expect(solution.slice(2)).toMatchObject([
    { command: { text: 'pw' }, typed: 'program' },
    { command: { text: 'show databases;' } },
    { keys: ['\u0004'] },
    { command: { text: 'docker ps' } },
  ]);
});

test('the node gets pip and Node when the text assumes them', () => {
  expect(scenario('`pip install flask`{{exec}} `npm i`{{exec}}').brought).toEqual([
    'apt-get install -y python3-pip nodejs npm',
  ]);
  expect(scenario('`apt install -y python3-pip`{{exec}} `pip list`{{exec}}').brought).toEqual([]);
});

test('texts that exceed the limits are rejected with a readable message', () => {
  expect(() => scenario('a'.repeat(4001))).toThrow('a line of the text has more than 4,000');
  expect(() => scenario('a\n'.repeat(100_001))).toThrow('the text has more than 200,000');
  const more = `<pre class="file" data-filename="a" data-target="append">${'a'.repeat(99)}</pre>\n`;
  expect(() => scenario(more.repeat(1000))).toThrow(
    'the lab and its files have more than 4,000,000',
  );
  expect(scenario(`![](data:image/png;base64,${'A'.repeat(500_000)})`).offered).toEqual([]);
});

test('a display-only Dockerfile is built when there is no other', () => {
  const { solution } = scenario(`เฉลย\n${F}\nFROM bash\nCMD ls\n${F}\n\`docker build .\`{{exec}}`);
  expect(solution.map((line) => 'command' in line && line.command.text)).toEqual([
    "test -s Dockerfile || cat > Dockerfile <<'END_OF_FILE'\nFROM bash\nCMD ls\nEND_OF_FILE",
    'docker build .',
  ]);
});

test('a script saved on Windows passes its variables to the terminal, but not its prompt', () => {
  const files = { 'a.sh': '\ufeffexport A=1\r\nexport PS1="$ "\r\n' };
  expect(scenario('', { intro: { foreground: 'a.sh' } }, files).offered).toEqual([
    'node1$ export A=1',
  ]);
});
