/** Runs a `docker compose config` test case with the real `docker-compose`. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { FOLDER, HOME, type ConfigCase, type ConfigResult } from './run-config.ts';

/** A socket that nothing listens on, so that the program can't reach this computer's engine. */
const DOCKER_HOST = `unix://${HOME}/none.sock`;

export function runRealConfig(program: string, test: ConfigCase): ConfigResult {
  for (const folder of [FOLDER, HOME]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  }
  for (const [name, text] of Object.entries(test.files)) {
    const path = resolve(FOLDER, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  const { stdout, stderr, status } = spawnSync(program, test.args, {
    cwd: FOLDER,
    env: { HOME, PWD: FOLDER, DOCKER_HOST, ...test.env },
    input: test.stdin ?? '',
    encoding: 'utf8',
  });
  return { stdout: stdout.replace(`DOCKER_HOST=${DOCKER_HOST}\n`, ''), stderr, exit: status ?? -1 };
}
