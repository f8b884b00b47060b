/** The stored rehearsals of the built-in labs (labs/effects/stored.ts). */
import { needsRehearsal, playDigest } from '../../src/labs/effects/rehearsal.ts';
import { rehearse } from '../../src/labs/effects/rehearse.ts';
import { labCluster } from '../../src/testing/lab-cluster.ts';
import { ownLab, ownLabIds } from '../../src/testing/own-labs.ts';
import type { Files } from './generator.ts';

const rows = (items: readonly string[]) => `[\n${items.join(',\n')}\n]`;

export async function rehearsalFiles(ids: readonly string[]): Promise<Files> {
  const files: Record<string, string> = {};
  for (const lab of (ids.length > 0 ? ids : ownLabIds()).map(ownLab).filter(needsRehearsal)) {
    // One row for each played line keeps diffs readable.
    const steps = (await rehearse(lab, labCluster(lab))).map(({ lines, ...rest }) => {
      const played = rows(lines.map((line) => `  ${JSON.stringify(line)}`));
      return `${JSON.stringify(rest).slice(0, -1)},"lines":${played}}`;
    });
    files[`src/labs/effects/rehearsals/${lab.id}.json`] =
      `{"digest":"${playDigest(lab)}","steps":${rows(steps)}}\n`;
  }
  return files;
}
