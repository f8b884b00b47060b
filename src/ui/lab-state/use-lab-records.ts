/** Progress for a component that stays open while labs and puzzles are solved in other tabs. */
import { useEffect, useState } from 'react';
import { readRecords, type LabRecords } from './lab-records.ts';

/** A frozen tab, or a page that Back restores, has missed the storage events. */
const EVENTS = ['storage', 'visibilitychange', 'pageshow'];

/** Call the function after this tab has changed the records. */
export function useLabRecords(): [LabRecords, () => void] {
  const [records, setRecords] = useState(readRecords);
  useEffect(() => {
    const stop = new AbortController();
    for (const name of EVENTS)
      addEventListener(name, () => setRecords(readRecords()), { signal: stop.signal });
    return () => stop.abort();
  }, []);
  return [records, () => setRecords(readRecords())];
}
