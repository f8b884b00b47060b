/** The sentences that say why a task ended. */
import { form, plural } from '../../i18n/index.ts';
import type { Wording } from '../../lib/base/index.ts';
import type { Happening } from './facts.ts';

type Values = Extract<Happening, { kind: 'task-rejected' | 'task-exited' }> &
  Readonly<{ who: string; where: string; n: number }>;

export const oomText = (who: string, n: number): string =>
  plural(
    n,
    form`${who} runs out of memory and is killed`,
    form`${who} run out of memory and are killed`,
  );

export const ENDING_WORDING: Wording<Values> = {
  'task-rejected': ({ reason, who, where, n }) => {
    if (reason === 'image')
      return plural(
        n,
        form`${who} is rejected on ${where}: its image can’t be pulled`,
        form`${who} are rejected on ${where}: their image can’t be pulled`,
      );
    if (reason === 'mount')
      return plural(
        n,
        form`${who} is rejected on ${where}: a mount is invalid`,
        form`${who} are rejected on ${where}: a mount is invalid`,
      );
    if (reason === 'constraints')
      return plural(
        n,
        form`${who} is rejected: it no longer fits on ${where}`,
        form`${who} are rejected: they no longer fit on ${where}`,
      );
    return plural(n, form`${who} is rejected on ${where}`, form`${who} are rejected on ${where}`);
  },
  'task-exited': ({ reason, code, isOom, who, n }) => {
    if (isOom) return oomText(who, n);
    if (reason === 'unhealthy')
      return plural(
        n,
        form`${who} fails its health check and is stopped`,
        form`${who} fail their health checks and are stopped`,
      );
    if (reason === 'unstarted')
      return plural(n, form`${who} fails to start`, form`${who} fail to start`);
    if (reason === 'by-hand' && code === 137)
      return plural(
        n,
        form`${who} is killed (exit code 137)`,
        form`${who} are killed (exit code 137)`,
      );
    if (reason === 'by-hand')
      return plural(
        n,
        form`The command stops the container of ${who}`,
        form`The command stops the containers of ${who}`,
      );
    if (code === undefined) return plural(n, form`${who} fails`, form`${who} fail`);
    return plural(n, form`${who} exits with code ${code}`, form`${who} exit with code ${code}`);
  },
};
