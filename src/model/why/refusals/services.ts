/** Refusals of a service's spec. */
import { flagValues } from '../../commands/facts.ts';
import { disruptive } from '../finding.ts';
import { messageOf } from '../host/site.ts';
import { freePort } from '../net/refusals.ts';
import { commandLine } from '../recreate.ts';
import { retryFix } from '../retry.ts';
import { rule } from '../rule.ts';
import {
  on,
  recordsOf,
  retryAfter,
  retryWith,
  retryWithFlag,
  say,
  type Explanations,
  type Refused,
} from './refused.ts';

const LIST = 'docker service ls';
const HELP = 'docker service create --help';

const nameOf = ({ q }: Refused, id: string) =>
  q.model.services.find((each) => each.id === id)?.name ?? id;

export const SERVICE_EXPLANATIONS = {
  /** The manager already has a service of that name. */
  'service-exists': rule('service name taken', (refused, { name }) => {
    const { q, call } = refused;
    if (call.command === 'stack deploy')
      return say(refused, { kind: 'service-not-of-stack', service: name }, LIST);
    let number = 2;
    while (q.model.services.some((each) => each.name === name + number)) number++;
    const fixes = retryWithFlag(refused, '--name', () => name + number);
    return say(refused, { kind: 'service-exists', service: name }, LIST, fixes);
  }),
  /** The manager named another service that publishes the port. */
  'port-taken': rule('port of another service', async (refused, { port, service }) => {
    const free = String(await freePort(refused.q, refused.node, Number(port)));
    const published = new RegExp(`(?<=^|=|^-p)${port}(?=:\\d)|(?<=published=)${port}\\b`);
    const fixes = retryWith(refused, (word) => word.replace(published, free));
    return say(refused, { kind: 'service-port-taken', service, port: Number(port) }, LIST, fixes);
  }),
  /** The spec has two entries for one published port. */
  'port-twice': rule('port twice in a spec', (refused) =>
    say(refused, { kind: 'port-twice' }, LIST),
  ),
  /** The spec has both an ingress port and the endpoint mode `dnsrr`. */
  'port-needs-vip': rule('ingress port with dnsrr', (refused) =>
    say(
      refused,
      { kind: 'port-needs-vip' },
      HELP,
      retryWithFlag(refused, '--endpoint-mode', () => 'vip'),
    ),
  ),
  /** The spec has two mounts with one target. */
  'mount-twice': rule('mount target twice', (refused, { path }) =>
    say(refused, { kind: 'mount-twice', path }, HELP),
  ),
  /** The spec has two secrets or configs with one target. */
  'target-twice': rule('file target twice', (refused, { kind, first, second, path }) => {
    const flag = `--${kind}-rm`;
    const given = flagValues(refused.call, flag.slice(2));
    const byId = recordsOf(refused)?.[kind === 'config' ? 'configs' : 'secrets'].find(
      ({ ID, Spec: { Name } }) =>
        (Name === first || Name === second) &&
        !given.includes(Name) &&
        given.some((id) => ID.startsWith(id)),
    );
    if (!byId) return say(refused, { kind: 'target-twice', first, second, path }, HELP);
    const name = byId.Spec.Name;
    const fixes = retryWithFlag(refused, flag, (id) => (byId.ID.startsWith(id) ? name : id));
    return say(refused, { kind: 'removed-by-id', flag, name, path }, `docker ${kind} ls`, fixes);
  }),
  /** The manager found a memory value below its minimum. */
  'memory-too-small': rule('service memory too small', (refused, { bytes }) => {
    const fixes = ['--limit-memory', '--reserve-memory'].flatMap((flag) =>
      retryWithFlag(refused, flag, (value) => (value === bytes ? `${value}M` : value)),
    );
    return say(refused, { kind: 'memory-too-small', bytes }, HELP, fixes);
  }),
  /** The manager couldn't parse a constraint. */
  'bad-constraint': rule('unparsable constraint', (refused) => {
    const fixes = ['--constraint', '--constraint-add'].flatMap((flag) =>
      retryWithFlag(refused, flag, (value) => value.replace(/^([^=!]+)=(?!=)/, '$1==')),
    );
    return say(refused, { kind: 'constraint-malformed' }, HELP, fixes);
  }),
  /** The manager couldn't expand a template in the spec. */
  'bad-template': rule('unparsable template', (refused, { problem }) =>
    say(refused, { kind: 'template-malformed', problem: messageOf(problem) }, HELP),
  ),
  /** An update has another mode than the service. */
  'mode-change': rule('change of service mode', (refused, { name }) => {
    const fixes = name ? retryAfter(refused, on(refused.node, `docker service rm ${name}`)) : [];
    return say(refused, { kind: 'mode-change' }, LIST, disruptive(fixes));
  }),
  /** An update has another name than the service. */
  'service-rename': rule('change of service name', (refused) =>
    say(refused, { kind: 'service-rename' }, LIST),
  ),
  /** The client found that the service's mode has no replica count. */
  'not-replicated': rule('scaling without replicas', (refused) =>
    say(refused, { kind: 'not-replicated' }, LIST),
  ),
  /** The service has no previous spec. */
  'no-previous-spec': rule('rollback without history', (refused, { id }) => {
    const service = nameOf(refused, id);
    return say(
      refused,
      { kind: 'no-previous-spec', service },
      `docker service inspect -f '{{json .PreviousSpec}}' ${service}`,
    );
  }),
  /** The client found `--rollback` beside a flag that changes the spec. */
  'rollback-with-flags': rule('rollback with other changes', (refused) => {
    const { q, call } = refused;
    const words = call.words.filter((word) => !/^--rollback(=|$)/.test(word));
    const first = [commandLine(['docker', 'service', 'rollback', ...call.args])];
    const fixes = retryFix(q, call, { first, words });
    return say(refused, { kind: 'rollback-with-flags' }, 'docker service update --help', fixes);
  }),
  /** Drydock refused more than it simulates. */
  'simulator-limit': rule('beyond the simulator', (refused, { limit }) =>
    say(refused, { kind: 'simulator-limit', limit }, LIST),
  ),
} satisfies Partial<Explanations>;
