/** The Docker versions that a lab or demo is verified on. */
import { IMPLIED_RELEASES } from '../../api/versions/index.ts';
import type { LabSettings } from '../lab/lab.ts';

export const enginesOf = ({
  engine,
  otherEngines = [],
}: Pick<LabSettings, 'engine' | 'otherEngines'>): readonly string[] =>
  engine === undefined ? IMPLIED_RELEASES : [engine, ...otherEngines];
