/** Templates that read the default bridge's fields from the top of `NetworkSettings`, as before Docker 29. */
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import { retryFix } from '../retry.ts';
import { rule, type Answer } from '../rule.ts';
import { causeAt, inspect, type Site } from './site.ts';

const MOVED =
  /\.NetworkSettings\.(IPAddress|IPPrefixLen|(?:IPv6)?Gateway|MacAddress|EndpointID|GlobalIPv6(?:Address|PrefixLen))\b/g;

/** The error names a field that the container's `NetworkSettings` no longer have. */
export const explainMovedField = rule(
  'template reads a moved field',
  async (site: Site, call: DockerCall): Answer => {
    if (!/^(container )?inspect$/.test(call.command)) return undefined;
    const [[, field] = []] = flagValues(call, 'format').join(' ').matchAll(MOVED);
    const container = field && (await site.q.container(site.node, call.args[0]));
    if (!container || container.isRemoved || field in container.NetworkSettings) return undefined;
    // The template may have failed before it got to this field.
    if (!call.error.includes(`"${field}"`)) return undefined;
    const fixes = Object.keys(container.NetworkSettings.Networks).flatMap((network) => {
      const path = /^[a-z]\w*$/i.test(network)
        ? `.NetworkSettings.Networks.${network}`
        : `(index .NetworkSettings.Networks "${network}")`;
      const words = call.words.map((word) => word.replace(MOVED, `${path}.$1`));
      return retryFix(site.q, call, { words });
    });
    const shows = inspect(container, 'NetworkSettings.Networks');
    return causeAt({ ...site, container }, { kind: 'field-moved', field }, shows, fixes);
  },
);
