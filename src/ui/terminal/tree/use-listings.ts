/** The listings of a tree's open folders, kept up to date while it is mounted. */
import { useEffect, useRef, useState } from 'react';
import { translated } from '../../../i18n/index.ts';
import type { OpenFile } from '../editor/editor-store.ts';
import { followFiles } from '../editor/follow-files.ts';
import { onFileWritten } from '../editor/machine-files.ts';
import { pathIn } from '../editor/project.ts';
import { readAbove, readListing, withoutSlash, type Listing, type Listings } from './listing.ts';

const EVERY_MS = 1000;
const NONE: Listings = new Map();

/** Reads the root, and the open folders that can be seen in it. */
async function readOpen({ node, path }: OpenFile, open: readonly string[], known: Listings) {
  const read = async (folder: string): Promise<[string, Listing][]> => {
    const listing = await readListing(node, folder, known.get(folder));
    const inner = listing.names
      .map((name) => pathIn(folder, name))
      .filter((id) => open.includes(id));
    return [[folder, listing], ...(await Promise.all(inner.map(withoutSlash).map(read))).flat()];
  };
  return read(path);
}

/** `open` has the paths of the open folders, each with a slash at its end. */
export function useListings({ node, path }: OpenFile, open: readonly string[]) {
  const [listings, setListings] = useState(NONE);
  const [problem, setProblem] = useState('');
  const latest = useRef({ open, readNow: () => {} });
  useEffect(() => {
    latest.current.open = open;
    latest.current.readNow();
  }, [open]);
  useEffect(() => {
    let known = NONE;
    const above = readAbove({ node, path });
    const read = async () => {
      try {
        const fresh = [
          ...(await readOpen({ node, path }, latest.current.open, known)),
          ...(await above),
        ];
        if (fresh.some(([folder, listing]) => known.get(folder) !== listing))
          setListings((known = new Map(fresh)));
        setProblem('');
      } catch (error) {
        setProblem(translated((error as Error).message));
      }
    };
    const { readNow, stop } = followFiles(read, EVERY_MS);
    latest.current.readNow = readNow;
    const stops = [stop, onFileWritten(readNow)];
    return () => stops.forEach((each) => each());
  }, [node, path]);
  return { listings, problem };
}
