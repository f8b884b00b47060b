/** The menu that switches to another branch of the run. */
import { GitBranch } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { returnTo, useBranches } from '../../state/branches.ts';
import { useSeek } from '../../state/seek.ts';
import { formatTime } from '../../state/virtual-time.ts';
import { shortLine } from '../../state/words.ts';

export function Branches() {
  const branches = useBranches((s) => s.ways);
  const isBusy = useSeek((s) => s.underway);
  if (branches.length === 0) return null;
  const items = branches.map((branch) => ({
    label: shortLine(branch.name) || t`No new commands`,
    hint: t`${formatTime(branch.leftAt)} to ${formatTime(branch.until)}`,
    run: () => void returnTo(branch),
  }));
  return (
    <MenuButton
      className="timeline-button"
      label={t`Branches`}
      title={t`Return to a branch that you left after a rewind`}
      items={items}
      disabled={isBusy}
    >
      <GitBranch size={13} aria-hidden /> {items.length}
    </MenuButton>
  );
}
