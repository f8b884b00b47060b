/** Details of one service: its desired state, ports, update settings and tasks. */
import { countOf } from '../words/terms.ts';
import { form, inContext, plural, t } from '../../../i18n/index.ts';
import type { Service } from '../../../api/index.ts';
import { serviceWithId } from '../../../model/index.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { otherActionsOn } from '../menu/object-actions.ts';
import { SlotList } from '../services/SlotList.tsx';
import { Actions, Cause, Facts, type Fact } from '../parts/Facts.tsx';
import { Faults } from './Faults.tsx';
import { PortLinks } from './PortLinks.tsx';

export function ServiceFacts({ id }: { readonly id: string }) {
  const found = useModel((model) => serviceWithId(model, id));
  const xray = useCluster((s) => s.xray);
  if (!found) return <p>{t`This service no longer exists, or no manager is running.`}</p>;
  const { record: service, tasks } = found;
  const running = tasks.filter(({ phase }) => phase === 'running');
  const places = running.flatMap(({ node }) => node ?? []);
  const { Spec, Endpoint } = service;
  const replicas = Spec.Mode.Replicated?.Replicas;
  const facts: Fact[] = [
    [t`Desired`, replicas === undefined ? modeOf(service) : countOf(replicas, 'replica')],
    [t`Running`, String(running.length)],
    [t`Image`, found.image, 'verbatim'],
  ];
  const ports = Endpoint.Ports ?? [];
  if (ports.length > 0) {
    const words = ports.map(
      (p) =>
        `${p.PublishedPort ?? inContext('port')`any`} → ${p.TargetPort} (${p.PublishMode ?? 'ingress'})`,
    );
    facts.push([t`Port`, words.join('; '), 'verbatim']);
  }
  const vips = (Endpoint.VirtualIPs ?? []).flatMap((v) => v.Addr ?? []);
  if (vips.length > 0) facts.push([t`Virtual IP`, vips.join(', ')]);
  facts.push(
    [inContext('noun')`Update`, updateWords(service)],
    [t`Version`, String(service.Version.Index)],
  );
  facts.push([t`Service ID`, service.ID, 'id']);
  const cause = xray.findLast(
    (e) => e.record.kind === 'task' && e.record.service === Spec.Name,
  )?.cause;
  return (
    <>
      <h2 translate="no">{Spec.Name}</h2>
      <Faults target={{ kind: 'service', service: id }} />
      <Facts facts={facts} />
      <PortLinks nodes={places} ports={ports.flatMap((p) => p.PublishedPort ?? [])} />
      <Cause id={cause} />
      <Actions actions={otherActionsOn({ kind: 'service', service: id })} />
      <h3>{t`Tasks`}</h3>
      <SlotList service={found} />
    </>
  );
}

function modeOf({ Spec: { Mode } }: Service): string {
  if (Mode.Global) return t`one task on every node`;
  if (Mode.GlobalJob) return t`one run on every node`;
  const count = Mode.ReplicatedJob?.TotalCompletions ?? 1;
  return plural(count, form`${count} completed run`, form`${count} completed runs`);
}

function updateWords({ Spec, UpdateStatus }: Service): string {
  const {
    Parallelism,
    Delay = 0,
    Order = 'stop-first',
    FailureAction = 'pause',
  } = Spec.UpdateConfig ?? { Parallelism: 1 };
  const many = Parallelism === 0 ? t`all at once` : t`${Parallelism} at a time`;
  const seconds = Delay / 1e9;
  const wait = seconds > 0 ? [t`${seconds} s apart`] : [];
  const now = UpdateStatus ? `; ${UpdateStatus.Message}` : '';
  return [many, ...wait, Order, t`on failure ${FailureAction}`].join(', ') + now;
}
