/** Where one stands in time: how far back, and the ways that were left, each one click away. */
import { useState } from 'react';
import { GitBranch, SkipForward } from 'lucide-react';
import { useCluster } from '../state/cluster-store';
import { returnTo, seekToPresent, useSeek, type Branch } from '../state/seek';
import { formatClock, formatSpan } from '../state/virtual-time';

export function Ways() {
  const behind = useCluster((s) => (s.knownUntil === undefined ? 0 : s.knownUntil - s.clock.now));
  const ways = useSeek((s) => s.ways);
  const [busy, setBusy] = useState(false);
  if (behind <= 0 && ways.length === 0) return null;
  const go = (branch: Branch) => {
    setBusy(true);
    void returnTo(branch).finally(() => setBusy(false));
  };
  return (
    <div className="timeline-ways">
      {behind > 0 && (
        <button
          type="button"
          title={`${formatSpan(behind)} back. Let time run and the same happens again; do something new and it takes another way.`}
          onClick={() => void seekToPresent()}
        >
          <SkipForward size={13} aria-hidden /> Back to the present
        </button>
      )}
      {ways.map((branch, i) => (
        <button
          key={branch.run.length + branch.leftAt}
          type="button"
          disabled={busy}
          title={`The run as it went on from ${formatClock(branch.leftAt).slice(3, 8)}, before you did something else`}
          onClick={() => go(branch)}
        >
          <GitBranch size={13} aria-hidden /> Way {i + 1}
        </button>
      ))}
    </div>
  );
}
