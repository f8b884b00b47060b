/** The restart policies that the daemon takes. A Compose file's loader leaves them unchecked. */

export const RESTART_POLICIES: readonly string[] = ['no', 'always', 'on-failure', 'unless-stopped'];
