/** `docker context create` (docker/cli: cli/command/context/create.go). */
import { inRelease } from '../../release.ts';
import { DEFAULT_CONTEXT, DEFAULT_CONTEXT_COPY } from '../../../../api/versions/index.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { err, line, type Invocation } from '../../invocation.ts';
import { checkContextName, ContextStore, type ContextMeta } from '../../remote/context-store.ts';
import { defaultEndpoint } from '../../remote/endpoint.ts';
import {
  checkOrchestrator,
  DESCRIPTION_FLAGS,
  dockerEndpoint,
  KUBERNETES_FLAG,
  longHelp,
  orchestratorOf,
  refuseKubernetes,
} from './options.ts';

export const contextCreate: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] CONTEXT',
  summary: 'Create a context',
  long: longHelp('create', 'Create a context'),
  flags: [
    ...DESCRIPTION_FLAGS,
    { name: 'from', type: 'string', help: 'create context from a named context' },
    KUBERNETES_FLAG,
  ],
  args: exactly(1),
  *run(c) {
    const { flags, name } = c;
    yield* checkNewName(c, name);
    const orchestrator = orchestratorOf(flags);
    refuseKubernetes(flags);
    const from = flags.text('from');
    if (from === '' && flags.changed('docker')) yield* createNew(c, orchestrator);
    else if (flags.changed('docker'))
      throw new CliError('cannot use --docker or --kubernetes flags when --from is set');
    else yield* copy(c, from === '' ? c.client.context : from, orchestrator);
    yield* line(name);
    yield* err(`Successfully created context ${goQuote(name)}\n`);
  },
};

/** Checks that a context name is valid and unused, like docker/cli's `checkContextNameForCreation`. */
export function* checkNewName(c: Invocation, name: string): Sys<void> {
  checkContextName(name);
  if (yield* new ContextStore(c.env).find(name))
    throw new CliError(`context ${goQuote(name)} already exists`);
}

function described(c: Invocation, orchestrator: string): ContextMeta['Metadata'] {
  const description = c.flags.text('description');
  return {
    ...(description === '' ? {} : { Description: description }),
    ...(orchestrator === '' ? {} : { StackOrchestrator: orchestrator }),
  };
}

function* createNew(c: Invocation, orchestrator: string): Sys<void> {
  const { meta, tls } = yield* dockerEndpoint(c);
  checkOrchestrator(orchestrator);
  const store = new ContextStore(c.env);
  const Metadata = described(c, orchestrator);
  yield* store.put({ Name: c.name, Metadata, Endpoints: { docker: meta } });
  yield* store.putTls(c.name, 'docker', tls);
}

/** Copies a context, equivalent to an export followed by an import. */
function* copy(c: Invocation, from: string, orchestrator: string): Sys<void> {
  const store = new ContextStore(c.env);
  const { meta, tls } = yield* contextNamed(c, from);
  const inherited = from === 'default' ? inRelease(DEFAULT_CONTEXT_COPY) : {};
  const Metadata = { ...inherited, ...meta.Metadata, ...described(c, orchestrator) };
  yield* store.put({ Name: c.name, Metadata, Endpoints: meta.Endpoints });
  yield* store.putTls(c.name, 'docker', tls);
}

/** Returns a stored context, or the "default" context, which is derived from flags and the environment. */
export function* contextNamed(c: Invocation, name: string) {
  if (name !== 'default') {
    const store = new ContextStore(c.env);
    return { meta: yield* store.get(name), tls: yield* store.tls(name, 'docker') };
  }
  const { host, skipTlsVerify, tls } = yield* defaultEndpoint(c.client.flags, c.env);
  const meta: ContextMeta = {
    Name: 'default',
    Metadata: inRelease(DEFAULT_CONTEXT)(c.env['DOCKER_STACK_ORCHESTRATOR']),
    Endpoints: { docker: { Host: host, SkipTLSVerify: skipTlsVerify } },
  };
  return { meta, tls };
}
