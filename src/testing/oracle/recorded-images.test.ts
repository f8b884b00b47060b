/** Conformance tests against recordings of real builders, layers and the kernel's union filesystem. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('dockerfile', { files: 3 });
playRecordings('layers');
playRecordings('overlayfs');
