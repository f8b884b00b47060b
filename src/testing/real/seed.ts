/** Makes the disk and the images that proofs start from, and no more (kernel.sh). */
import { withGround } from './test-cluster';

await withGround(() => Promise.resolve());
process.exit(0);
