/** `docker context update` (docker/cli: cli/command/context/update.go). */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { err, line } from '../../invocation.ts';
import { checkContextName, ContextStore } from '../../remote/context-store.ts';
import {
  checkOrchestrator,
  DESCRIPTION_FLAGS,
  dockerEndpoint,
  KUBERNETES_FLAG,
  longHelp,
  orchestratorOf,
  refuseKubernetes,
} from './options.ts';

export const contextUpdate: Command = {
  kind: 'command',
  name: 'update',
  usage: '[OPTIONS] CONTEXT',
  summary: 'Update a context',
  long: longHelp('update', 'Update a context'),
  flags: [...DESCRIPTION_FLAGS, KUBERNETES_FLAG],
  args: exactly(1),
  *run(c) {
    const { flags, name } = c;
    checkContextName(name);
    const store = new ContextStore(c.env);
    const before = yield* store.get(name);
    const StackOrchestrator = orchestratorOf(flags);
    const Description = flags.text('description');
    refuseKubernetes(flags);
    const Metadata = {
      ...before.Metadata,
      ...(Description === '' ? {} : { Description }),
      ...(StackOrchestrator === '' ? {} : { StackOrchestrator }),
    };
    let { Endpoints } = before;
    if (flags.changed('docker')) {
      const { meta, tls } = yield* dockerEndpoint(c);
      Endpoints = { ...Endpoints, docker: meta };
      checkOrchestrator(StackOrchestrator);
      yield* store.putTls(name, 'docker', tls);
    } else checkOrchestrator(StackOrchestrator);
    yield* store.put({ Name: name, Metadata, Endpoints });
    yield* line(name);
    yield* err(`Successfully updated context ${goQuote(name)}\n`);
  },
};
