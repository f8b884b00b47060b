/**
 * Finds the Docker clients on this computer: on the PATH, or in the folder that the installation advice uses
 * (`~/.cache/drydock-clients`, or DRYDOCK_CLIENTS).
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

export const FOLDER =
  process.env['DRYDOCK_CLIENTS'] ?? join(homedir(), '.cache', 'drydock-clients');

const CHECKOUT = join(import.meta.dirname, '../..');
const CONDA = `micromamba create -y -p ${FOLDER}`;
const PLACES = [
  join(FOLDER, 'conda', 'bin'),
  join(FOLDER, 'compose2', 'bin'),
  ...(process.env['PATH'] ?? '').split(delimiter),
  '/usr/libexec/docker/cli-plugins',
  '/usr/lib/docker/cli-plugins',
];

/** Installation instructions for missing clients. */
export const ADVICE = {
  'docker 20.10': "apt-get install docker.io (Debian 12's)",
  'docker 28': 'https://download.docker.com/linux/static/stable/',
  'docker 29': `${CONDA}/conda -c conda-forge docker-cli docker-buildx docker-compose`,
  buildx: `${CONDA}/conda -c conda-forge docker-cli docker-buildx docker-compose`,
  'compose 2': `${CONDA}/compose2 -c conda-forge docker-compose=2`,
  'compose 5': `${CONDA}/conda -c conda-forge docker-cli docker-buildx docker-compose`,
  'docker-py': `python3 -m venv ${FOLDER}/python && ${FOLDER}/python/bin/pip install docker`,
  dockerode: 'npm ci',
  testcontainers: `npm install --prefix ${FOLDER} testcontainers@11`,
} as const;
export type ClientName = keyof typeof ADVICE;

function said(program: string, args: readonly string[]): string {
  const { stdout, status } = spawnSync(program, args, { encoding: 'utf8' });
  return status === 0 ? stdout : '';
}

/**
 * A wrapper script for the buildx plugin; conda-forge's build does not know its own version, which Compose
 * asks for.
 */
export function pluginOf(buildx: string): string {
  const told = said(buildx, ['docker-cli-plugin-metadata']);
  const metadata = told.replace('v0.0.0+unknown', 'v0.17.0').replace(/\s+/g, ' ');
  return `#!/bin/sh\n[ "$1" = docker-cli-plugin-metadata ] && exec echo '${metadata}'\nexec '${buildx}' "$@"\n`;
}

/** Finds the first program with that name whose version matches. */
function versioned(name: string, args: readonly string[], version: RegExp): string | undefined {
  const programs = PLACES.map((place) => join(place, name)).filter((path) => existsSync(path));
  return programs.find((path) => version.test(said(path, args)));
}

/**
 * Finds an installed client and returns its executable or, for a Node.js library, the folder that contains
 * it.
 */
export function find(client: ClientName): string | undefined {
  switch (client) {
    case 'docker 20.10':
      return versioned('docker', ['--version'], /version 20\.10\./);
    case 'docker 28':
      return versioned('docker', ['--version'], /version 28\.5\./);
    case 'docker 29':
      return versioned('docker', ['--version'], /version 29\./);
    case 'buildx':
      return versioned('docker-buildx', ['version'], /buildx/);
    case 'compose 2':
      return versioned('docker-compose', ['version', '--short'], /^v?2\./);
    case 'compose 5':
      // conda-forge's build of Compose reports its version as "dev".
      return versioned('docker-compose', ['version', '--short'], /^(v?5\.|dev$)/m);
    case 'docker-py': {
      const pythons = [join(FOLDER, 'python', 'bin', 'python'), 'python3'];
      const code = 'import docker; print(docker.__version__)';
      return pythons.find((python) => said(python, ['-c', code]) !== '');
    }
    case 'dockerode':
    case 'testcontainers':
      return [CHECKOUT, FOLDER].find((folder) => existsSync(join(folder, 'node_modules', client)));
  }
}
