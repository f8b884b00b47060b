/** `docker plugin install` (docker/cli: cli/command/plugin/install.go, moby client/plugin_install.go). */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import { get, open, post, remove } from '../../client.ts';
import { requireTrust } from '../../content-trust.ts';
import { CliError } from '../../errors.ts';
import { confirm, line, type Invocation } from '../../invocation.ts';
import { MessageDisplay, showMessages } from '../../message-display.ts';
import { checkReference, fullName } from '../image/names.ts';

interface Privilege {
  readonly Name: string;
  readonly Value: readonly string[] | null;
}

export function* installPlugin({ flags, name, args, env }: Invocation): Sys<void> {
  checkReference(name);
  yield* requireTrust(env, flags, name);
  const query = { remote: fullName(name) };
  const privileges = yield* get<readonly Privilege[]>('/plugins/privileges', { query });
  if (privileges.length > 0 && !flags.bool('grant-all-permissions'))
    yield* askFor(name, privileges);
  const local = flags.text('alias');
  const opened = yield* open('POST', '/plugins/pull', {
    query: { ...query, name: local || undefined },
    body: privileges,
  });
  yield* showMessages(opened.fd, yield* MessageDisplay.onStdout());
  yield* sys.close(opened.fd);
  const installed = local || name;
  const settings = args.slice(1);
  try {
    if (settings.length > 0) yield* post(`/plugins/${installed}/set`, { body: settings });
  } catch (error) {
    yield* remove(`/plugins/${installed}`, { query: { force: 1 } });
    throw error;
  }
  if (!flags.bool('disable'))
    yield* post(`/plugins/${installed}/enable`, { query: { timeout: 0 } });
  yield* line(`Installed plugin ${name}`);
}

function* askFor(name: string, privileges: readonly Privilege[]): Sys<void> {
  yield* line(`Plugin ${goQuote(name)} is requesting the following privileges:`);
  for (const { Name: what, Value: values } of privileges)
    yield* line(` - ${what}: [${(values ?? []).join(' ')}]`);
  if (yield* confirm('Do you grant the above permissions?')) return;
  throw new CliError(`permission denied while installing plugin ${fullName(name)}`);
}
