/** `docker compose scale` (docker/compose: cmd/compose/scale.go). */
import { atLeast, cobra } from '../../command.ts';
import { converge, CONVERGE } from '../../compose/converge/create.ts';
import { onlyServices, scaled, serviceNamed } from '../../compose/converge/order.ts';
import { startServices } from '../../compose/converge/start.ts';
import { CliError } from '../../errors.ts';
import { composeCommand } from './define.ts';

export const composeScale = composeCommand({
  name: 'scale',
  usage: '[SERVICE=REPLICAS...]',
  summary: 'Scale services ',
  args: cobra(atLeast(1)),
  completes: ['compose-service'],
  flags: [{ name: 'no-deps', type: 'bool', help: "Don't start linked services" }],
  *run(session) {
    const { flags, args } = session;
    const wanted = args.map((text): readonly [string, number] => {
      const mark = text.indexOf('=');
      if (mark <= 0 || mark === text.length - 1)
        throw new CliError(`invalid scale specifier: ${text}`);
      const count = text.slice(mark + 1);
      if (!/^[+-]?\d+$/.test(count))
        throw new CliError(`invalid scale specifier: can't parse replica value as int: ${text}`);
      return [text.slice(0, mark), Number(count)];
    });
    const services = [...new Set(wanted.map(([name]) => name))].sort();
    const whole = yield* session.project(services);
    const chosen = flags.bool('no-deps') ? onlyServices(whole, services) : whole;
    const changed = { ...chosen.services };
    for (const [name, count] of wanted) changed[name] = scaled(serviceNamed(chosen, name), count);
    const project = { ...chosen, services: changed };
    yield* session.shown(
      'scale',
      (function* () {
        yield* converge(session, project, { ...CONVERGE, services, recreate: 'diverged' });
        yield* startServices(session, project);
      })(),
    );
  },
});
