/** The adviser's explanation of a verdict. */
import { RELEASES, releaseOf, type Release } from '../../../api/versions/index.ts';
import { t } from '../../../i18n/index.ts';
import { OLD_LINK_MAX_LENGTH } from '../../../labs/files/index.ts';
import { verdictLabel, verdictText, type Verdict } from '../../../labs/verdicts/index.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { foreignId, isAssigned, useLab } from '../../lab-state/lab-store.ts';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { linkOf } from '../lab-editor/lab-files.ts';
import { useVerdicts } from './verdict-store.ts';

function openOn(release: Release): void {
  const { lab, files } = useLab.getState();
  const address = new URL(location.href);
  address.searchParams.set('engine', release);
  // A lesson that came with a saved run isn't in the URL.
  if (foreignId() !== lab.id) address.hash = linkOf(new Map(files), OLD_LINK_MAX_LENGTH);
  location.assign(address);
}

export function VerdictCard({ verdict }: { readonly verdict: Verdict }) {
  const version = useVerdicts((s) => s.version);
  const isInAssignment = useLab(isAssigned);
  const { worksOn, instead } = verdict.kind === 'fails' ? verdict : {};
  const isOutdated = worksOn && RELEASES.indexOf(worksOn) < RELEASES.indexOf(releaseOf(version));
  return (
    <>
      <h2>{isOutdated ? t`This lesson is out of date` : verdictLabel(verdict, version)}</h2>
      <p>
        <CodeText text={verdictText(verdict)} />
      </p>
      {instead && <CommandBlock command={{ node: instead.node, text: instead.command }} />}
      {verdict.kind === 'earlier' && verdict.lacks && verdict.command && (
        <CommandBlock command={verdict.command} />
      )}
      {worksOn && !isInAssignment && (
        <button type="button" className="lesson-link" onClick={() => openOn(worksOn)}>
          {t`Open this lesson on Docker ${worksOn}`}
        </button>
      )}
    </>
  );
}
