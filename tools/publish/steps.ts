/** The steps that the site's script and the release's script share. */
import { resolve } from 'node:path';
import { runStep } from '../run-tool.ts';

/** Runs Node with these arguments in the project's folder, and exits if it fails. */
async function step(name: string, args: readonly string[]): Promise<void> {
  if (!(await runStep(name, args))) process.exit(1);
}

export const buildPackage = (...flags: readonly string[]) =>
  step('build', ['tools/package/build.ts', ...flags]);

export const drydock = (command: string, ...args: readonly string[]) =>
  step(`drydock ${command}`, ['src/bin/command.js', command, ...args]);

/** Resolves a path against the folder where the user ran npm, which npm leaves for the project's. */
export const usersPath = (path: string): string => resolve(process.env['INIT_CWD'] ?? '', path);

export function refuse(message: string): never {
  console.error(message);
  return process.exit(2);
}
