/** A container's path to the network: its interface, the veth pair, the bridge and the host. */
import { t } from '../../../i18n/index.ts';
import type { ContainerXray, PortSummary, XrayInterface } from '../../../api/index.ts';
import { portTexts, type ContainerRecord } from './use-container.ts';

interface Props {
  readonly node: string;
  readonly xray: ContainerXray;
  readonly record: ContainerRecord;
  readonly ports: readonly PortSummary[];
}

export function Network({ node, xray, record, ports }: Props) {
  const devices = xray.interfaces.filter((device) => device.kind !== 'loopback');
  const first = xray.processes[0];
  const shared = first?.namespaces.net === xray.host.net;
  const texts = portTexts(ports);
  // A task's container doesn't list the ports that its service publishes.
  if ('ingress' in record.NetworkSettings.Networks)
    texts.push(t`its service publishes ports through the routing mesh`);
  return (
    <section className="fact-network">
      <h2>
        {t`Network`} <small>{texts.length > 0 ? texts.join(', ') : t`no published ports`}</small>
      </h2>
      {shared ? (
        <p>{t`The container uses the network of ${node}. It has no interfaces, addresses or ports of its own.`}</p>
      ) : devices.length === 0 ? (
        <p>{t`The container has only a loopback interface, so no traffic gets in or out.`}</p>
      ) : (
        <ol>
          {devices.map((device) => (
            <Attachment key={device.name} node={node} device={device} record={record} />
          ))}
        </ol>
      )}
    </section>
  );
}

interface AttachmentProps {
  readonly node: string;
  readonly device: XrayInterface;
  readonly record: ContainerRecord;
}

function Attachment({ node, device, record }: AttachmentProps) {
  const address = device.addresses[0]?.split('/')[0];
  const network = Object.entries(record.NetworkSettings.Networks).find(
    ([, settings]) => settings.IPAddress === address,
  )?.[0];
  const bridge = device.bridge !== '' ? device.bridge : undefined;
  return (
    <li>
      <Hop name={device.name} text={device.addresses.join(', ') || t`no address`} own>
        {device.mac}
      </Hop>
      {device.hostEnd === '' ? (
        <Hop
          name={network ?? t`network`}
          text={device.kind}
        >{t`its other end is in the network's own namespace`}</Hop>
      ) : (
        <Hop name={device.hostEnd} text="veth">
          {bridge
            ? t`the other end of the pair, attached to ${bridge}`
            : t`the other end of the pair, attached to a bridge`}
        </Hop>
      )}
      {device.hostEnd !== '' && bridge !== undefined && (
        <>
          <Hop name={bridge} text={device.bridgeAddress}>
            {network && t`network ${network}`}
          </Hop>
          <Hop name={t`eth0 on ${node}`} text="NAT">{t`to the LAN`}</Hop>
        </>
      )}
    </li>
  );
}

interface HopProps {
  readonly name: string;
  readonly text: string;
  readonly own?: boolean;
  readonly children?: React.ReactNode;
}

/** One hop on the path from the container to the LAN. */
function Hop({ name, text, own = false, children }: HopProps) {
  return (
    <div className="network-hop" data-own={own}>
      <b translate="no">{name}</b>
      <code>{text}</code>
      {children && <small>{children}</small>}
    </div>
  );
}
