/** A web server that sent php-fpm the path of a script that php-fpm doesn't have. */
import { SECOND_US } from '../../../lib/base/index.ts';
import { because } from '../finding.ts';
import { applyEdit } from '../net/fixes.ts';
import { rule, type Answer } from '../rule.ts';
import { findSetting, replaceIn } from '../settings.ts';
import { explainMissing } from './missing-files.ts';
import { optionFix } from './fixes.ts';
import {
  causeAt,
  hostPathOf,
  imagePaths,
  inside,
  inspect,
  mountAt,
  observed,
  shortName,
  siteOf,
  sourceName,
  statOf,
  type ContainerSite,
} from './site.ts';

/** php-fpm recorded a script that it doesn't have, at the time of the 404 at `web`. */
export const explainUnknownScript = rule(
  'script unknown to php-fpm',
  async (web: ContainerSite): Answer => {
    const { q, at = 0 } = web;
    const entry = (await q.allEvidence('script-unknown')).findLast(
      (each) => each.firstAt <= at && Math.abs(at - each.at) < SECOND_US / 10,
    );
    const container = entry && (await q.container(entry.node, entry.container));
    if (!container) return undefined;
    const php = { ...web, ...siteOf(q, container, 'other'), container };
    const { path, script } = entry.fact;
    const names = { name: shortName(container), proxy: shortName(web.container) };
    const unknown = observed(php, { kind: 'fpm-lacks-script', path, ...names });
    const found = (await otherPath(web, php, path, script)) ?? (await onlyInProxy(web, php, path));
    return because(unknown, found ?? (await explainMissing(php, { path, cwd: '/' })));
  },
);

async function hasFile(site: ContainerSite, path: string): Promise<boolean> {
  const onHost = hostPathOf(site.container, path);
  if (onHost) return (await statOf(site, onHost))?.type === 'file';
  return (await imagePaths(site, path.slice(1))).includes(path);
}

/** php-fpm has the script, but under another directory. */
const otherPath = rule(
  'script at another path',
  async (web: ContainerSite, php: ContainerSite, sent: string, script: string) => {
    const { Mounts, Config } = php.container;
    const roots = [...Mounts.map(({ Destination }) => Destination), Config.WorkingDir];
    // The document root may be a subdirectory of the code, such as `public`.
    const names = sent.split('/').slice(1);
    const tails = names.map((_, i) => `/${names.slice(i).join('/')}`);
    for (const tail of tails.filter((each) => each.endsWith(script)))
      for (const root of roots) {
        const path = root + tail;
        if (!script || !(await hasFile(php, path))) continue;
        const place = await findSetting(web.q, web.container, { text: 'SCRIPT_FILENAME' });
        const value = `${path.slice(0, -script.length)}$fastcgi_script_name`;
        const edit = place && replaceIn(place, /(?<=SCRIPT_FILENAME\s+)[^\s;]+/, value);
        const probe = { node: web.node, command: web.probe ?? '' };
        const fixes =
          edit && web.probe ? await applyEdit({ q: web.q, probe }, web.container, edit) : [];
        return causeAt(php, { kind: 'fpm-other-path', path }, inside(php, 'ls', '-l', path), fixes);
      }
    return undefined;
  },
);

/** The web server has the script at that path. */
const onlyInProxy = rule(
  'script only in the proxy',
  async (web: ContainerSite, php: ContainerSite, path: string): Answer => {
    if (!(await hasFile(web, path))) return undefined;
    const mount = mountAt(web.container, path);
    const text = mount && `${sourceName(mount)}:${mount.Destination}`;
    return causeAt(
      php,
      { kind: 'fpm-no-code', proxy: shortName(web.container) },
      inspect(php.container, 'Mounts'),
      text ? await optionFix(php, { add: [['-v', text]] }, 'volumes', text, 'add') : [],
    );
  },
);
