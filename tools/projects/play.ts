/** Builds the projects in `e2e/projects` on a simulated node and checks the results. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { encodeUtf8 } from '../../src/lib/base/index.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { readProjects, type Project } from './read.ts';

const FOLDER = fileURLToPath(new URL('../../e2e/projects/', import.meta.url));

/** All projects, by file name. */
export const ALL_PROJECTS: readonly (readonly [file: string, projects: readonly Project[]])[] =
  readdirSync(FOLDER)
    .filter((name) => name.endsWith('.txt'))
    .map((name) => [name, readProjects(readFileSync(`${FOLDER}${name}`, 'utf8'))]);

export function newMachine(): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  return cluster;
}

/** Builds and checks a project; returns the problems found. */
export function mistakes(cluster: InlineCluster, { name, files, steps }: Project): string[] {
  const shell = (line: string) => {
    const { exitCode, stdout } = cluster.exec('node1', `{ ${line}\n} 2>&1`);
    return { exitCode, text: stdout };
  };
  shell('docker rm -f app; rm -rf /root/p');
  for (const [path, text] of files)
    cluster.writeFile('node1', `/root/p/${path}`, encodeUtf8(text), 0o644);
  const wrong: string[] = [];
  const wants = (what: string, text: string, expected: string) => {
    if (!text.includes(expected)) wrong.push(`${name}: ${what}: no "${expected}" in:\n${text}`);
  };
  const build = shell('DOCKER_BUILDKIT=1 docker build -t app /root/p');
  const refusal = steps.find(({ kind }) => kind === 'fails');
  if ((build.exitCode === 0) === (refusal !== undefined))
    return [`${name}: the build exited with code ${build.exitCode}:\n${build.text.slice(-1500)}`];
  const limits = shell('chaos limits /root/p').text;
  if (build.exitCode === 0 && limits.includes('the build fails here'))
    wrong.push(`${name}: the build succeeds, but "chaos limits" says it fails:\n${limits}`);
  for (const { kind, text, expected } of steps) {
    const [first = '', ...rest] = text.split(' ');
    if (kind === 'fails') wants('build', build.text, text);
    else if (kind === 'says') wants('run', shell('docker run --rm app').text, text);
    else if (kind === 'run') shell(`docker run -d --name app ${text} app; sleep 2`);
    else if (kind === 'ask') wants(first, shell(`curl -s ${first}`).text, rest.join(' '));
    else wants(text, shell(text).text, expected ?? '');
  }
  return wrong;
}
