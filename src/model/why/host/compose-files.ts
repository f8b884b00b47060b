/** Commands that refused their Compose or stack files. */
import type { EvidenceOf } from '../../../api/index.ts';
import type { DockerCall } from '../../commands/facts.ts';
import { because, follow, type Finding } from '../finding.ts';
import { rule, type Answer } from '../rule.ts';
import { linesOf, resolvePath, type Place } from '../settings.ts';
import { messageOf, observed, type Site } from './site.ts';

export const loadsFiles = ({ command, usage }: DockerCall): boolean =>
  !usage && /^(compose (?!ls|version)|stack (deploy|config))/.test(command);

/** The lines of each file that a Compose command loads. An override comes after the file that it overrides. */
export async function composeFilesOf({ q, node }: Site, call: DockerCall): Promise<Place[][]> {
  const folder = q.folderOf(call);
  const given = call.words.filter((_, i) => /^(-f|--file)$/.test(call.words[i - 1] ?? ''));
  const listed = (await q.folder(node, folder))?.map(({ name }) => name) ?? [];
  const found = [/^(docker-)?compose\.ya?ml$/, /^(docker-)?compose\.override\.ya?ml$/].flatMap(
    (pattern) => listed.filter((name) => pattern.test(name)),
  );
  const names = given.length > 0 ? given : found;
  return Promise.all(names.map((name) => linesOf(q, node, resolvePath(folder, name))));
}

/** Without a mistake that explains it, the error is only evidence. */
export async function explainFiles(
  site: Site,
  symptom: Finding,
  call: DockerCall,
  refusal: EvidenceOf<'rejected' | 'config-invalid'>['fact'] | undefined,
): Answer {
  if (!loadsFiles(call)) return undefined;
  const stated = refusal?.kind === 'config-invalid' ? refusal.message : undefined;
  // The search brings both loaders with it, which few questions need.
  const { explainMistakes } = await import('../mistakes/explain.ts');
  const found = await explainMistakes(site, call, stated);
  if (found?.isCause) return because(symptom, found);
  if (stated === undefined) return undefined;
  return follow(symptom.links, 'evidence', found ?? loaderError(site, stated));
}

/** The client recorded that its loader refused the files. */
const loaderError = rule('files refused by the loader', (site: Site, message: string) =>
  observed(site, { kind: 'config-invalid', message: messageOf(message) }),
);
