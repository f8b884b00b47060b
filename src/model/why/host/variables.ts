/** Causes of a variable that is missing or has an unexpected value. */
import { because } from '../finding.ts';
import { projectOf } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { findSetting, linesOf, serviceKey, type Place } from '../settings.ts';
import { explainScope, showLines, variablesIn } from './dockerfile.ts';
import { optionFix, variableFix } from './fixes.ts';
import {
  causeAt,
  hasContainer,
  inspect,
  variableOf,
  type ContainerSite,
  type Site,
} from './site.ts';

/** Compose recorded that a variable on one of the lines, by default the service's, was unset. */
export const explainUnset = rule(
  'Compose variable unset',
  async (site: Site, lines?: readonly Place[]): Answer => {
    const { q, node, container } = site;
    const project = container && projectOf(container);
    if (!project) return undefined;
    const created = await q.json<{ cause?: number }>(node, `/xray/containers/${container.Id}`);
    const unset = (await q.evidenceOf(node, 'variable-unset')).filter(
      (entry) => entry.cause === (created?.cause ?? entry.cause),
    );
    for (const { text, path, line } of lines ?? (await serviceKey(q, container, ''))?.lines ?? []) {
      const name = variablesIn(text).find((each) => unset.some(({ fact }) => fact.name === each));
      if (!name) continue;
      const found = causeAt(
        site,
        { kind: 'variable-unset', name, path, line },
        `${project.command} config`,
      );
      return variableOf(container, name)
        ? because(
            found,
            causeAt(site, { kind: 'env-file-too-late', name }, inspect(container, 'Config.Env')),
          )
        : found;
    }
    return undefined;
  },
);

export async function explainVariable(site: Site, name: string): Answer {
  if (!hasContainer(site)) return explainScope(site, name);
  if (variableOf(site.container, name)) return firstOf([quotedValue, cutValue], site, name);
  const place = await findSetting(site.q, site.container, { env: name });
  return place ? explainUnset(site, [place]) : firstOf([onlyInDotenv, explainScope], site, name);
}

/** The container's value starts and ends with a quote. */
const quotedValue = rule(
  'quotes in a container variable',
  async (site: ContainerSite, name: string) => {
    const { container } = site;
    const value = variableOf(container, name) ?? '';
    if (!/^(["']).*\1$/.test(value)) return undefined;
    const fixes = await variableFix(site, name, value.slice(1, -1));
    return causeAt(
      site,
      { kind: 'quotes-in-value', name },
      inspect(container, 'Config.Env'),
      fixes,
    );
  },
);

/** The value's line has a dollar sign within a word, which Compose took for an unset variable. */
const cutValue = rule(
  'dollar sign within a value',
  async (site: ContainerSite, name: string): Answer => {
    const place = await findSetting(site.q, site.container, { env: name });
    const found = place && /[^\s$=:"']\$\w/.test(place.text) && (await explainUnset(site, [place]));
    if (!found) return undefined;
    return because(found, causeAt(site, { kind: 'dollar-in-value', name }, showLines(place.path)));
  },
);

/** The project's `.env` sets the variable, but the service doesn't pass it on. */
const onlyInDotenv = rule('variable only in .env', async (site: ContainerSite, name: string) => {
  const project = projectOf(site.container);
  const lines = project ? await linesOf(site.q, site.node, `${project.folder}/.env`) : [];
  const place = lines.find(({ text }) => text.startsWith(`${name}=`));
  if (!place) return undefined;
  const fixes = await optionFix(site, {}, 'environment', `${name}=\${${name}}`, 'add');
  return causeAt(site, { kind: 'dotenv-not-passed', name }, showLines(place.path), fixes);
});
