/** A disk that fills up in the middle of a write, for tests of code that writes files. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

/** Lets `room` writes below `folder` succeed. The next one stops halfway, and all later ones fail. */
export function fillDisk(folder: string, room = 0) {
  const { writeFileSync } = fs;
  const disk = { writes: 0, restore };
  // Node's `appendFileSync` calls this too.
  fs.writeFileSync = (file, data, options) => {
    if (!String(file).startsWith(folder) || ++disk.writes <= room)
      return writeFileSync(file, data, options);
    const bytes = Buffer.from(data as string);
    writeFileSync(
      file,
      bytes.subarray(0, disk.writes === room + 1 ? bytes.length / 2 : 0),
      options,
    );
    throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
  };
  function restore(): void {
    if (isRestored) return;
    isRestored = true;
    fs.writeFileSync = writeFileSync;
    syncBuiltinESMExports();
  }
  let isRestored = false;
  syncBuiltinESMExports();
  onTestFinished(restore);
  return disk;
}
