/** A lock file that simulated npm writes works with real npm. The slow tests need the npm registry. */
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { InlineCluster } from '../../src/host/inline/index.ts';

type Files = Record<string, string>;
type Entries = Record<string, Record<string, unknown>>;

const wishes = (text: string) =>
  Object.fromEntries(text.split(' ').map((each) => each.split(/(?<=.)@/) as [string, string]));
const project = (build: string, dependencies: string, dev: string, files: Files = {}): Files => ({
  'package.json': JSON.stringify({
    name: 'app',
    scripts: { build },
    dependencies: wishes(dependencies),
    devDependencies: wishes(dev),
    browserslist: ['last 1 chrome version'],
  }),
  ...files,
});
const REACT = {
  'index.html': '<script type="module" src="/main.jsx"></script>',
  'main.jsx':
    "import { createRoot } from 'react-dom/client'; createRoot(document.body).render(<p />);",
  'vite.config.mjs':
    "import react from '@vitejs/plugin-react'; export default { plugins: [react()] };",
};
const PROJECTS = {
  vite: project(
    'vite build',
    'react@^19.3.1 react-dom@^19.3.1',
    'vite@^8.4.2 @vitejs/plugin-react@^6.3.1',
    REACT,
  ),
  'older Vite': project(
    'vite build',
    'react@18.2.0 react-dom@18.2.0',
    'vite@^5.0.0 @vitejs/plugin-react@^4.2.0',
    REACT,
  ),
  TypeScript: project(
    'tsc --types node --module nodenext main.ts && tsx main.ts && nodemon -v',
    'express@^5.1.0 pg@^8.11.0 sharp@^0.35.0 bcrypt@^6.0.0',
    'typescript@^7.0.0 tsx@^4.0.0 nodemon@^3.0.0 mocha@^10.0.0 @types/express@^5.0.0 @types/node@^22.0.0',
    {
      'main.ts':
        "import express from 'express'; express(); ['pg', 'sharp', 'bcrypt'].map(require);",
    },
  ),
};

/** Runs npm on a simulated node, and returns the lock file and the warnings. */
function simulate(files: Files, command = 'npm install') {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, engineVersion: '29' });
  for (const [name, text] of Object.entries(files))
    cluster.writeFile('node1', `/root/app/${name}`, text);
  const run = `docker run -q -v /root/app:/app -w /app node:26-alpine sh -c '${command}' >&2`;
  const { stdout: lock, stderr } = cluster.exec(
    'node1',
    `${run} && cat /root/app/package-lock.json`,
  );
  expect(lock, stderr).not.toBe('');
  return { lock, stderr, entries: (JSON.parse(lock) as { packages: Entries }).packages };
}

/** Runs real npm commands on a project, and returns its lock file afterward. */
function withRealNpm(files: Files, ...commands: string[]): string {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-lock-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text);
  const script = [...commands.map((each) => `npm --no-audit ${each} >&2`), 'cat package-lock.json'];
  const env = { ...process.env, NODE_ENV: undefined };
  return execFileSync('sh', ['-ec', script.join('\n')], {
    cwd: folder.path,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
  });
}

test('a lock file describes placeholders and omitted development dependencies', () => {
  const files = project('', 'left-pad@^1.3.0', 'vite@^8.0.0');
  const { entries, lock, stderr } = simulate(files, 'npm install --omit=dev && npm ci');
  expect(entries['node_modules/vite']).toMatchObject({ dev: true, bin: { vite: 'bin/vite.js' } });
  expect(entries['node_modules/fsevents']).toMatchObject({ optional: true, os: ['darwin'] });
  expect(entries['node_modules/left-pad']).toBeUndefined();
  expect(stderr).toContain('run `npm install` before `npm ci`');
  expect(lock).not.toContain('://');
});

test('a tag gets a warning, because real npm looks it up again', { tags: ['slow'] }, () => {
  const { stderr } = simulate(project('', 'cors@latest', 'vite@^8.0.0'));
  expect(stderr).toContain('run `npm install` before `npm ci`');
});

const SLOW = { tags: ['slow'], timeout: 300_000 };

test.for(Object.entries(PROJECTS))('real npm builds a project with %s', SLOW, ([, files]) => {
  const { lock } = simulate(files);
  expect(withRealNpm({ ...files, 'package-lock.json': lock }, 'ci', 'run build')).toBe(lock);
});

test('real npm accepts the tree of react-scripts', SLOW, () => {
  const files = project('', 'react@^18.2.0 react-dom@^18.2.0', 'react-scripts@5.0.1');
  const { lock } = simulate(files);
  expect(withRealNpm({ ...files, 'package-lock.json': lock }, 'ci --dry-run')).toBe(lock);
});

test('real npm adds a missing placeholder, and simulated npm keeps its entry', SLOW, () => {
  const files = project('', 'left-pad@^1.3.0', 'minimist@^1.2.0');
  const real = withRealNpm({ ...files, 'package-lock.json': simulate(files).lock }, 'install');
  const { entries } = simulate({ ...files, 'package-lock.json': real }, 'npm install cors');
  expect(entries['node_modules/left-pad']).toHaveProperty('integrity');
  expect(entries['node_modules/cors']).toBeDefined();
});
