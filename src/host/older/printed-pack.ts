/** A missing pack in a dry run on an earlier simulator build, which reports it only in the command's output. */
const FAILURE =
  /(?:request to \/(\S+) failed, reason|cannot load the module \S+): (?:the download from the Drydock site|its pack is missing|the single-file page)/;

export function printedPack(output: string): string | undefined {
  const found = FAILURE.exec(output);
  return found ? (found[1] ?? 'cpython') : undefined;
}
