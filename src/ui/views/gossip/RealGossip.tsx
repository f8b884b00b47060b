/** Gossip of real engines: whom each takes for alive, as its own log tells, and the packets between them. */
import type { NodeScreen } from '../../../api';
import type { NodeState } from '../../../host';
import { OnlySimulated } from '../../canvas/OnlySimulated';
import { useCluster } from '../../state/cluster-store';
import type { MemberStatus } from './belief';
import { CutOff } from './CutOff';
import { Glyph } from './Glyph';
import { Messages } from './Messages';
import { lostNodes } from './loss';

export function RealGossip() {
  const nodes = useCluster((s) => s.nodes);
  const links = useCluster((s) => s.links);
  const screens = useCluster((s) => s.screens);
  const there = nodes.filter(({ name }) => screens[name]?.gossip);
  return (
    <div className="gossip" tabIndex={0} role="region" aria-label="Gossip">
      <div className="gossip-main">
        <h2>
          Who believes what <small>a row is one engine&apos;s own view, from its log</small>
        </h2>
        {there.length === 0 ? (
          <p className="beliefs-told">
            No engine here gossips yet: each begins when it joins a swarm.
          </p>
        ) : (
          <Views nodes={nodes} screens={screens} />
        )}
        <OnlySimulated>
          Who asked whom, who accuses and who denies, a real engine does not tell.
        </OnlySimulated>
      </div>
      <aside className="gossip-side" aria-label="What gossip says">
        <CutOff there={there} lost={lostNodes({ nodes, links })} />
        <Messages />
      </aside>
    </div>
  );
}

interface ViewsProps {
  readonly nodes: readonly NodeState[];
  readonly screens: Readonly<Record<string, NodeScreen>>;
}

function Views({ nodes, screens }: ViewsProps) {
  return (
    <div className="beliefs">
      <table aria-label="Who believes what about whom" data-room="letters">
        <thead>
          <tr>
            <td />
            {nodes.map(({ name }) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ name, address: own }) => (
            <tr key={name} data-off={!screens[name]?.gossip}>
              <th scope="row">{name}</th>
              {nodes.map(({ name: about, address }) => (
                <td key={about} data-at={about}>
                  <View standing={standingOf(screens[name], address, own === address)} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function standingOf(
  screen: NodeScreen | undefined,
  address: string,
  isSelf: boolean,
): MemberStatus {
  if (screen?.gossip && isSelf) return 'self';
  const known = screen?.gossip?.members.find((member) => member.address === address);
  return known?.state ?? 'unknown';
}

const WORDS: Partial<Record<MemberStatus, string>> = { self: 'itself', unknown: 'not known' };

function View({ standing }: { readonly standing: MemberStatus }) {
  return (
    <span className="belief" data-standing={standing}>
      <Glyph opinion={{ standing, belief: undefined }} now={0} />
      <span className="belief-words">{WORDS[standing] ?? standing}</span>
    </span>
  );
}
