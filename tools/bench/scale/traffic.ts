/** Benchmark of steady traffic. It has its own process, so that no other benchmark's garbage counts toward it. */
import { execFileSync } from 'node:child_process';
import { IS_QUICK, spread, type Row } from '../row.ts';
import { bundle } from './bundle.ts';

export async function measureTraffic(): Promise<Row[]> {
  const args = [await bundle('traffic-run'), ...(IS_QUICK ? ['--quick'] : [])];
  const rates = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as number[];
  const what = 'requests through the mesh to nginx per CPU second';
  return [{ what, value: spread(rates), aim: '3,000 or more', figure: 'requests' }];
}
