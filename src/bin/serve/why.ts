/** Explanations for `GET /_drydock/why` and `swarm.why`. */
import type { SimulatedHost } from '../../host/index.ts';
import type { ClusterModel } from '../../model/index.ts';
import {
  VERDICT_TEXT,
  canTryFixes,
  costTexts,
  explain,
  linkText,
  sourceOn,
  tryFixes,
  withExperiment,
  type Fix,
  type Subject,
} from '../../model/why/index.ts';
import type { Explanation } from '../testing.ts';

/** Resolves to undefined if the subject doesn't exist, and left no evidence. */
export async function explainOn(
  host: SimulatedHost,
  asked?: Subject,
): Promise<Explanation | undefined> {
  const source = await sourceOn(host);
  const { model } = source;
  const canCopy = canTryFixes(host, model);
  const found = await explain(source, asked);
  const { subject, verdict, links, fixes } = canCopy
    ? await withExperiment(host, model, found)
    : found;
  if (verdict === 'no-failure' && isAbsent(subject, model)) return undefined;
  const fix = canCopy ? await tryFixes(host, fixes) : undefined;
  return {
    subject,
    verdict,
    text: [...links.map(linkText), fix ? '' : VERDICT_TEXT[verdict]].join('\n').trim(),
    links: links.map((link) => ({ ...link, fact: { ...link.fact }, text: linkText(link) })),
    ...(fix && { fix: { ...published(fix), costs: costTexts(fix) } }),
    ...(!canCopy &&
      fixes[0] && {
        untriedFix: { ...published(fixes[0]), costs: costTexts(fixes[0]) },
      }),
  };
}

const published = ({ ends: _, prices: __, traffic: ___, ...fix }: Fix) => fix;

function isAbsent({ type, name, node }: Subject, { nodes, services }: ClusterModel): boolean {
  const places = nodes.filter((each) => node === undefined || each.name === node);
  if (places.length === 0 || name === undefined) return places.length === 0;
  const known: Partial<Record<Subject['type'], readonly { name: string; id?: string }[]>> = {
    node: nodes,
    service: services,
    task: services.flatMap(({ history }) => history),
    container: places
      .flatMap(({ engine }) => engine?.containers ?? [])
      .flatMap((each) => [each, { name: each.record.Names[0]!.slice(1) }]),
  };
  return known[type]?.every((each) => each.name !== name && !each.id?.startsWith(name)) ?? false;
}
