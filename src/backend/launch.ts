/** The start of real mode. Its help needs no native code, so it also works where node-pty isn't installed. */
import { asksForHelp, usageOf } from './options.ts';

export async function launch(
  args: readonly string[],
  calledAs: string,
  buildPage?: () => void,
): Promise<void> {
  if (asksForHelp(args)) return console.log(usageOf(calledAs));
  const { real } = await import('./real.ts').catch(tellMissing);
  return real(args, calledAs, buildPage);
}

/**
 * Reports that node-pty is missing. It is the only native dependency, and npm skips it where it isn't
 * available.
 */
export function tellMissing(error: NodeJS.ErrnoException): never {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  console.error(
    'Real mode requires the optional package @lydell/node-pty. Reinstall Drydock with optional dependencies.',
  );
  process.exit(1);
}
