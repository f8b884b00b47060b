/** Names that are one or two keystrokes away from an existing one. */
import { nearest } from '../../../lib/base/index.ts';
import { managerNamed, nodeNamed } from '../../cluster/find.ts';
import type { DockerCall } from '../../commands/facts.ts';
import type { Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { retryFix, withArgument } from '../retry.ts';
import { rule } from '../rule.ts';
import { causeAt, type Site } from './site.ts';

/** Images that beginners use. */
// untranslated: image names
export const WELL_KNOWN = (
  'nginx ubuntu mysql node postgres redis alpine mongo python php mariadb wordpress debian rabbitmq ' +
  'golang httpd registry tomcat traefik busybox docker ruby memcached hello-world haproxy fedora'
).split(' ');

const repository = (text: string) => text.replace(/:[^:/]*$/, '');

const knownImages = ({ model }: Inquiry) => [
  ...model.detailed
    .flatMap(({ engine }) => engine?.images ?? [])
    .flatMap(({ RepoTags }) => RepoTags?.map(repository) ?? []),
  ...WELL_KNOWN,
];

export const isKnownImage = (q: Inquiry, image: string): boolean =>
  knownImages(q).includes(repository(image));

/** The image that a misspelled reference was meant to name, with the same tag. */
export function meantImage(q: Inquiry, image: string): string | undefined {
  const name = repository(image);
  const meant = nearest(name, knownImages(q));
  return meant && meant !== name ? meant + image.slice(name.length) : undefined;
}

/** A name that exists is one or two keystrokes away. */
export const explainTypo = rule(
  'name with a typo',
  (
    site: Site,
    call: DockerCall,
    [name, meant]: readonly [string, string | undefined],
    shows: string,
  ): Finding | undefined => {
    if (meant === undefined || meant === name) return undefined;
    return causeAt(
      site,
      { kind: 'name-typo', name, meant },
      shows,
      retryFix(site.q, call, { words: withArgument(call, name, meant) }),
    );
  },
);

/** A working manager lists nothing under the name that the call gives. */
export const explainSwarmName = rule(
  'service or node not listed',
  (site: Site, call: DockerCall): Finding | undefined => {
    const { model } = site.q;
    const type = /^(service|node) (?!create|ls)/.exec(call.command)?.[1];
    if (!type || call.isRemote || managerNamed(model, call.node)?.standing !== 'commits')
      return undefined;
    // The client refuses these arguments before it looks up any name.
    if (call.command === 'service scale' && !call.args.every((arg) => /.=./.test(arg)))
      return undefined;
    const known =
      type === 'service'
        ? model.services.flatMap((service) => [service, ...service.history])
        : [
            { name: 'self', id: '' },
            ...model.swarms
              .flatMap(({ records }) => records?.nodes ?? [])
              .map(({ ID, Description }) => ({ name: Description.Hostname, id: ID })),
          ];
    const name = call.args
      .map((arg) => arg.replace(/=.*/s, ''))
      .findLast((word) => !known.some((each) => each.name === word || each.id.startsWith(word)));
    if (!name) return undefined;
    const shows = `docker ${type} ls`;
    const inStack =
      type === 'service' ? model.services.find(({ shortName }) => shortName === name) : undefined;
    // A node that hasn't joined isn't a misspelling of its neighbor.
    const meant = nodeNamed(model, name)
      ? undefined
      : (inStack?.name ??
        nearest(
          name,
          known.map((each) => each.name),
        ));
    return (
      explainTypo(site, call, [name, meant], shows) ??
      causeAt(site, { kind: 'not-listed', name, command: shows }, shows)
    );
  },
);
