/** One request: a sentence, the machines and containers that it passed, and every hop with its time. */
import { containerName } from '../../state/words';
import { Fragment } from 'react';
import { currentMode } from '../../state/cluster';
import { useCluster, type ClusterState } from '../../state/cluster-store';
import { commandById, useCommands } from '../../state/command-store';
import { hopText } from '../../state/hop-words';
import { formatTime, lostOnTheWayTo, stretchesOf, targetOf, type Flow, type Hop } from './flows';

export function Way({ flow }: { readonly flow: Flow }) {
  const screens = useCluster((s) => s.screens);
  const command = useCommands((s) => commandById(s.commands, flow.cause));
  const stretches = stretchesOf(flow);
  const lostTo = nameAt(screens, lostOnTheWayTo(flow));
  return (
    <section className="hops" tabIndex={0} aria-label="Hops">
      <p className="hops-sum" data-outcome={flow.outcome}>
        {sentenceOf(flow, screens)}
      </p>
      {command && (
        <p className="hops-cause">
          Because you typed <code>{command.text}</code>
          {command.node === '' ? '' : ` on ${command.node}`}.
        </p>
      )}
      <p className="hops-route" aria-label="Machines on the way">
        {stretches.map((stretch, i) => (
          <Fragment key={i}>
            {i > 0 && <em aria-label="then over the LAN to">LAN</em>}
            <span data-node={true}>
              {stretch.node}
              {stretch.container !== '' && (
                <b>{nameOf(screens, stretch.node, stretch.container)}</b>
              )}
            </span>
          </Fragment>
        ))}
        {lostTo !== '' && (
          <>
            <em data-lost={true}>lost</em>
            <span data-lost={true}>{lostTo}</span>
          </>
        )}
      </p>
      <ol>
        {flow.hops.map((hop, i) => (
          <li key={i} data-step={hop.step} data-new={hop.node !== flow.hops[i - 1]?.node}>
            <b>{hop.node}</b>
            <span>
              <em title={STEP_MEANINGS[hop.step]}>{STEP_WORDS[hop.step]}</em> {hopText(hop)}
            </span>
            <small>{timeOf(flow, i)}</small>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Time since the start, where it is another than at the hop before. */
function timeOf(flow: Flow, i: number): string {
  if (currentMode() === 'real') return '';
  const { at } = flow.hops[i]!;
  if (i === 0) return '0 µs';
  return at === flow.hops[i - 1]!.at ? '' : `+${formatTime(at - flow.at)}`;
}

type Screens = ClusterState['screens'];

function sentenceOf(flow: Flow, screens: Screens): string {
  const first = flow.hops[0]!;
  if (first.step === 'dns') return hopText(first);
  const program = (first.step === 'connect' && first.program) || 'A program';
  const asked = `${program} on ${first.node} asks ${targetOf(flow)}`;
  const reached = flow.hops.findLast((hop) => hop.step === 'accept');
  const failed = flow.hops.findLast((hop) => hop.step === 'refused' || hop.step === 'timeout');
  const took = flow.hops.at(-1)!.at - flow.at;
  const isTimed = currentMode() === 'simulated';
  const time = isTimed ? (took === 0 ? ' at once' : ` after ${formatTime(took)}`) : '';
  const answered = flow.hops.some((hop) => hop.step === 'answer');
  if (reached) {
    const name = nameOf(screens, reached.node, reached.container ?? '');
    const who = name === '' ? `a program on ${reached.node}` : `${name} on ${reached.node}`;
    return answered ? `${asked}; ${who} answers${time}.` : `${asked}; ${who} takes the connection.`;
  }
  if (!failed) return `${asked} and ${answered ? 'is answered' : 'waits'}.`;
  return `${asked}: ${failed.step === 'timeout' ? 'no answer' : 'refused'}${time}. ${why(failed, flow, screens)}`;
}

/** What the last hop says, and what one can do about it. */
function why(failed: Hop, flow: Flow, screens: Screens): string {
  if (failed.step === 'timeout')
    return whySilent(failed.node, nameAt(screens, lostOnTheWayTo(flow)));
  const said = hopText(failed);
  const text = `${said.charAt(0).toUpperCase()}${said.slice(1)}`;
  if (failed.step === 'refused' && failed.why === 'no-destination')
    return `${text}: the service has no running task now.`;
  const published = flow.hops.some((hop) => hop.step === 'published-port');
  if (published) return `${text}: its container is not there yet, or no longer.`;
  return `${text}: no service publishes this port here.`;
}

/** The fault between two machines, if it is still there. */
function whySilent(from: string, to: string): string {
  if (to === '') return 'The way is cut, or the machine at its end is off or frozen.';
  const { nodes, links } = useCluster.getState();
  const node = nodes.find(({ name }) => name === to);
  const left = `It left ${from} for ${to}`;
  if (node?.power === 'off') return `${left}, which is off.`;
  if (node?.frozen) return `${left}, which stands still.`;
  const isCut = (a: string, b: string) => links.some((l) => l.cut && l.from === a && l.to === b);
  if (isCut(from, to)) return `${left}, but that link is cut.`;
  if (isCut(to, from)) return `${left}, but the answer's way back is cut.`;
  return `${left}, and nothing came back.`;
}

function nameAt(screens: Screens, address: string): string {
  if (address === '') return '';
  return Object.values(screens).find((s) => s.address === address)?.name ?? address;
}

/** "web.3" of a container's id, as its machine lists it; its short id where it is gone. */
function nameOf(screens: Screens, node: string, id: string): string {
  if (id === '') return '';
  const found = screens[node]?.containers.find((c) => c.Id === id || c.Id.startsWith(id));
  return found ? containerName(found.Names[0]) : id.slice(0, 12);
}

const STEP_WORDS: Readonly<Record<Hop['step'], string>> = {
  dns: 'name',
  connect: 'connect',
  'published-port': 'published port',
  'ingress-sandbox': 'ingress sandbox',
  ipvs: 'balance',
  vxlan: 'overlay',
  bridge: 'bridge',
  accept: 'accept',
  refused: 'refused',
  timeout: 'no answer',
  answer: 'answer',
};

const STEP_MEANINGS: Readonly<Record<Hop['step'], string>> = {
  dns: 'A name is turned into an address by the DNS server of Docker at 127.0.0.11.',
  connect: 'A program opens a TCP connection.',
  'published-port': 'A rule of iptables on the node sends the port elsewhere.',
  'ingress-sandbox': 'Every node has a network namespace that takes in the published ports.',
  ipvs: 'The load balancer of the kernel picks one of the tasks.',
  vxlan: 'The packet travels inside a UDP packet to another node.',
  bridge: 'A bridge of the kernel hands the packet to a container.',
  accept: 'The program in the container takes the connection.',
  refused: 'The kernel answers with a reset: connection refused.',
  timeout: 'Nothing came back in time.',
  answer: 'The first bytes of the answer are back.',
};
