/** `docker network rm`. */
import { NETWORKS_NOT_REMOVED } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { NetworkResource } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { get, remove } from '../../client.ts';
import { CliError, ifPossible } from '../../errors.ts';
import { confirm, err, line } from '../../invocation.ts';

const INGRESS_WARNING =
  'WARNING! Before removing the routing-mesh network, make sure all the nodes in your swarm ' +
  'run the same docker engine version. Otherwise, removal may not be effective and ' +
  'functionality of newly create ingress networks will be impaired.\n' +
  'Are you sure you want to continue?';

export const networkRm: Command = {
  kind: 'command',
  name: 'rm',
  usage: 'NETWORK [NETWORK...]',
  summary: 'Remove one or more networks',
  aliases: ['remove'],
  flags: [],
  args: atLeast(1),
  completes: ['network'],
  *run({ args, flags }) {
    let failed = false;
    for (const name of args) {
      try {
        // If the inspect fails, let the removal report the error.
        const network = yield* ifPossible(get<NetworkResource>(`/networks/${name}`));
        if (network?.Ingress && !(yield* confirm(INGRESS_WARNING))) continue;
        yield* remove(`/networks/${name}`, { missing: ['network', name] });
        yield* line(name);
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        if (flags.bool('force') && error.status === 404) continue;
        yield* err(`${error.message}\n`);
        failed = true;
      }
    }
    if (failed) throw new CliError(inRelease(NETWORKS_NOT_REMOVED));
  },
};
