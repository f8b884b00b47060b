/** Loads the code that follows a large cluster's nodes, once the cluster turns out to be large. */
import { host } from '../../state/cluster.ts';

export function followLargeCluster(): void {
  let following: Promise<void> | undefined;
  host().subscribe(({ outline }) => {
    if (outline) following ??= import('./follow.ts').then((m) => m.followUser(host()));
  }, []);
}
