/**
 * Script that prepares the template disk and the images that integration tests start from, without running
 * any tests (kernel.sh).
 */
import { withGround } from './test-cluster.ts';

await withGround(() => Promise.resolve());
process.exit(0);
