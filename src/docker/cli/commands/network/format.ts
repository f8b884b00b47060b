/** The table of networks. */
import type { ListFormats } from '../../format/list-format.ts';
import { type NetworkResource } from '../../../../api/index.ts';
import { GoTime, compareText } from '../../../../lib/go-compat/index.ts';
import type { Columns } from '../../format/formatter.ts';
import { shortId } from '../../format/text.ts';

export interface NetworkRow {
  readonly network: NetworkResource;
  readonly trunc: boolean;
}

export const NETWORK_FORMATS: ListFormats = {
  table: 'table {{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}',
  quiet: '{{.ID}}',
  raw: 'network_id: {{.ID}}\nname: {{.Name}}\ndriver: {{.Driver}}\nscope: {{.Scope}}\n',
  rawQuiet: 'network_id: {{.ID}}',
  setting: 'networksFormat',
};

export const labelText = (labels: Readonly<Record<string, string>> | null | undefined) =>
  Object.keys(labels ?? {})
    .sort(compareText)
    .map((key) => `${key}=${labels![key]!}`)
    .join(',');

export const networkColumns: Columns<NetworkRow> = {
  type: '*network.networkContext',
  missing: { '20.10': ['IPv4'], '28': [] },
  columns: {
    ID: ['NETWORK ID', ({ network, trunc }) => (trunc ? shortId(network.Id) : network.Id)],
    Name: ['NAME', ({ network }) => network.Name],
    Driver: ['DRIVER', ({ network }) => network.Driver],
    Scope: ['SCOPE', ({ network }) => network.Scope],
    IPv4: ['IPV4', ({ network }) => String(network.EnableIPv4 ?? true)],
    IPv6: ['IPV6', ({ network }) => String(network.EnableIPv6)],
    Internal: ['INTERNAL', ({ network }) => String(network.Internal)],
    Labels: ['LABELS', ({ network }) => labelText(network.Labels)],
    Label: [
      undefined,
      ({ network }) =>
        (key: string) =>
          network.Labels?.[key] ?? '',
    ],
    CreatedAt: ['CREATED AT', ({ network }) => new GoTime(network.Created).toString()],
  },
};
