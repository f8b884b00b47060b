/** Conformance tests against recordings of real builders, layers and the kernel's union filesystem. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('dockerfile');
playRecordings('layers');
playRecordings('overlayfs');
