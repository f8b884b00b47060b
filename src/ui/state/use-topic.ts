/** A subscription to data that only some views show. The data arrives in `useCluster`. */
import { useEffect } from 'react';
import type { Topic } from '../../host/index.ts';
import { host } from './cluster.ts';

export function useTopic(topic: Topic | undefined): void {
  useEffect(() => topic && host().subscribe(() => undefined, [topic]), [topic]);
}
