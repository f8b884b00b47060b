/**
 * Replays commands that were recorded with real docker clients and Compose against a simulated node, this time
 * using Drydock's own client.
 */
import { playRecordings } from '../conformance/testdata/play-recordings.ts';

playRecordings('typed', { files: 5, cases: { '1.json.br': 120, 'compose.json.br': 80 } });
