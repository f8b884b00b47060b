/** Creates only the disk and the images that integration tests start from (kernel.sh). */
import { withGround } from './test-cluster';

await withGround(() => Promise.resolve());
process.exit(0);
