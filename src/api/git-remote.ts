/**
 * Git repositories as build contexts. The simulation has no repository that can be fetched, so this produces
 * git's error. The error is the same whether the client clones (classic builder) or BuildKit does.
 */
export interface GitRefusal {
  /** The URL as passed to git, without the branch. */
  readonly remote: string;
  readonly words: string;
}

export function refuseGitFetch(context: string): GitRefusal {
  const [url = ''] = context.split('#');
  const [, host = '', port] = /^(?:[a-z]+:\/\/)?(?:[^/@]+@)?([^/:]+)(?::(\d+))?/.exec(url) ?? [];
  const isAddress = /^[\d.]+$/.test(host);
  if (/^(git@|ssh:)/.test(url)) {
    const reason = isAddress
      ? `connect to host ${host} port 22: Connection refused`
      : `Could not resolve hostname ${host}: Name or service not known`;
    const rights =
      'Please make sure you have the correct access rights\nand the repository exists.';
    const words = `ssh: ${reason}\nfatal: Could not read from remote repository.\n\n${rights}\n`;
    return { remote: url, words };
  }
  if (url.startsWith('git:')) {
    const words = isAddress
      ? `unable to connect to ${host}:\n${host}[0: ${host}]: errno=Connection refused\n\n`
      : `unable to look up ${host} (port ${port ?? 9418}) (Name or service not known)\n`;
    return { remote: url, words: `fatal: ${words}` };
  }
  const remote = /^https?:/.test(url) ? url : `https://${url}`;
  const to = port ?? (remote.startsWith('http:') ? '80' : '443');
  const reason = isAddress
    ? `Failed to connect to ${host} port ${to} after 0 ms: Couldn't connect to server`
    : `Could not resolve host: ${host}`;
  return { remote, words: `fatal: unable to access '${remote}/': ${reason}\n` };
}
