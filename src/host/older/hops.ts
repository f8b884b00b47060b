/**
 * Parser for the routing steps (hops) of a connection as release 752ef0b reported them: it sent them to the
 * page as English sentences.
 */
import type { HopStep } from '../../api/index.ts';

type Read = (parts: Readonly<Record<string, string>>, container: string | undefined) => HopStep;

/** A pattern and a parser for each sentence that the old release used to describe a routing step. */
const SENTENCES: readonly (readonly [RegExp, Read])[] = [
  [
    /^(?<in>.+) asks (?<server>\S+) for (?<name>.+): (?<found>.+)$/,
    ({ in: by = '', server = '', name = '', found = '' }) => ({
      step: 'dns',
      in: by,
      server,
      name,
      addresses: found === 'no such name' ? undefined : addressesOf(found),
    }),
  ],
  [
    /^(?<program>.+) in (?<in>.+) connects to (?<to>.+):(?<port>\d+)$/,
    ({ program = '', in: by = '', to = '', port }) => ({
      step: 'connect',
      in: by,
      program,
      to,
      port: Number(port),
    }),
  ],
  [
    /^port (?<port>\d+) of the node: (?<by>\S+) sends it to (?<to>.+):(?<toPort>\d+)$/,
    ({ port, by, to = '', toPort }) => ({
      step: 'published-port',
      to,
      port: Number(port),
      toPort: Number(toPort),
      by: by === 'DOCKER' ? 'DOCKER' : 'DOCKER-INGRESS',
    }),
  ],
  [
    /^docker-proxy on port (?<port>\d+) connects to (?<to>.+):(?<toPort>\d+)$/,
    ({ port, to = '', toPort }) => ({
      step: 'published-port',
      by: 'docker-proxy',
      to,
      port: Number(port),
      toPort: Number(toPort),
    }),
  ],
  [
    /^(?<in>.+) marks port (?<port>\d+) as (?<mark>\d+)$/,
    ({ in: by = '', port, mark }) => ({
      step: 'ingress-sandbox',
      in: by,
      port: Number(port),
      mark: Number(mark),
    }),
  ],
  [
    /^IPVS has no destination for mark (?<mark>\d+)$/,
    ({ mark }) => ({ step: 'refused', why: 'no-destination', mark: Number(mark) }),
  ],
  [
    /^(?<service>.+): round robin chooses (?<to>\S+) of (?<of>\d+)$/,
    ({ service = '', to = '', of }) => ({ step: 'ipvs', service, to, of: Number(of) }),
  ],
  [
    /^nobody listens at (?<to>.*):(?<port>\d+)$/,
    ({ to = '', port }) => ({ step: 'refused', why: 'no-listener', to, port: Number(port) }),
  ],
  [
    /^VXLAN (?<vni>\d+) to node (?<via>\S+) for (?<to>\S+)$/,
    ({ vni, via = '', to = '' }) => ({ step: 'vxlan', vni: Number(vni), via, to }),
  ],
  [
    /^(?<bridge>\S+) to (?<to>\S+) \((?<into>.*)\)$/,
    ({ bridge = '', to = '', into = '' }, container) => ({
      step: 'bridge',
      bridge,
      to,
      into,
      container,
    }),
  ],
  [
    /^(?<to>\S+):(?<port>\d+) of (?<in>.+) sees (?<from>.*)$/,
    ({ to = '', port, in: by = '', from = '' }, container) => ({
      step: 'accept',
      in: by,
      to,
      port: Number(port),
      from,
      container,
    }),
  ],
  [
    /^no answer from (?<to>.*):(?<port>\d+)$/,
    ({ to = '', port }) => ({ step: 'timeout', in: '', to, port: Number(port) }),
  ],
  [
    /^(?<in>.+) hears from (?<to>\S+):(?<port>\d+)$/,
    ({ in: by = '', to = '', port }) => ({ step: 'answer', in: by, to, port: Number(port) }),
  ],
];

const addressesOf = (found: string) => (found === 'no record' ? [] : found.split(', '));

/**
 * Converts a sentence that describes a routing step to the current record format; undefined if the sentence
 * is unknown.
 */
export function hopStep(text: string, container: string | undefined): HopStep | undefined {
  for (const [sentence, read] of SENTENCES) {
    const found = sentence.exec(text);
    if (found) return read(found.groups!, container);
  }
  return undefined;
}
