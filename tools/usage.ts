/** Command-line handling shared by the test runners and scripts. */
import { parseArgs, type ParseArgsConfig } from 'node:util';

/** Prints the usage and exits if the command line has `--help` or `-h`. */
export function exitOnHelp(usage: string): void {
  if (!process.argv.slice(2).some((word) => word === '--help' || word === '-h')) return;
  console.log(usage);
  process.exit(0);
}

/** Like `parseArgs`, but handles `--help`, and exits with code 2 and the usage instead of throwing. */
export function parseCommandLine<Config extends ParseArgsConfig>(usage: string, config: Config) {
  exitOnHelp(usage);
  try {
    return parseArgs(config);
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`);
    return process.exit(2);
  }
}

/** Prints a test runner's last line, and returns its exit code. A run that tested nothing fails. */
export function reportCounts(passed: number, failed: number): number {
  if (passed + failed === 0) console.error('Nothing was tested.');
  console.log(`${passed} passed, ${failed} failed`);
  return passed > 0 && failed === 0 ? 0 : 1;
}
