/** `docker stack`. */
import { HAS_ORCHESTRATORS } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { Command, Group } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { stackConfig } from './config.ts';
import { checkOrchestrator, stackDeploy } from './deploy.ts';
import { stackLs } from './ls.ts';
import { stackPs } from './ps.ts';
import { stackRm } from './rm.ts';
import { stackServicesCommand } from './services.ts';

/**
 * Wraps a stack command so that it first validates `--orchestrator`, in the Docker releases that have that flag.
 */
function withOrchestrator(command: Command): Command {
  return {
    ...command,
    *run(call) {
      if (inRelease(HAS_ORCHESTRATORS)) {
        // If `--orchestrator` is given both before and after the subcommand, the later one wins.
        const given =
          [call.flags, ...call.groups].find((flags) => flags.changed('orchestrator')) ?? call.flags;
        checkOrchestrator(given.text('orchestrator'));
        if (call.groups.some((flags) => flags.changed('kubeconfig')))
          throw new CliError(
            '"--kubeconfig" is only supported on a Docker cli with kubernetes features enabled',
          );
      }
      return yield* command.run(call);
    },
  };
}

export const stackGroup: Group = {
  kind: 'group',
  name: 'stack',
  summary: 'Manage Docker stacks',
  flags: [
    { name: 'kubeconfig', type: 'string', help: 'Kubernetes config file', hidden: true },
    {
      name: 'orchestrator',
      type: 'string',
      help: 'Orchestrator to use (swarm|kubernetes|all)',
    },
  ],
  commands: [stackConfig, stackDeploy, stackLs, stackPs, stackRm, stackServicesCommand].map(
    withOrchestrator,
  ),
};
