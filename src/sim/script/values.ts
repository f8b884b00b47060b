/** The placeholders in commands: the swarm's join tokens, and the leader's name. */
import type { SwarmInfo } from '../../api/index.ts';

export const TOKENS = ['worker-token', 'manager-token'] as const;
export type Token = (typeof TOKENS)[number];
export type Values = { [Name in Token | 'leader']?: string | undefined };

/** The shell's `${leader}` and a template's `{{leader}}` aren't placeholders. */
const PLACEHOLDER = /\{(?:worker|manager)-token\}|(?<![$%{])\{leader\}/gi;
const nameOf = (placeholder: string) => placeholder.slice(1, -1).toLowerCase() as keyof Values;

export const placeholdersIn = (text: string) => (text.match(PLACEHOLDER) ?? []).map(nameOf);
export const tokensIn = (text: string): Token[] =>
  TOKENS.filter((token) => placeholdersIn(text).includes(token));

/** A placeholder without a value stays as it is. */
export const fillValues = (text: string, values: Values): string =>
  text.replace(PLACEHOLDER, (placeholder) => values[nameOf(placeholder)] ?? placeholder);

/** The command that prints the token on a manager. */
export const tokenCommand = (token: Token): string =>
  `docker swarm join-token -q ${token === 'worker-token' ? 'worker' : 'manager'}`;

export const tokensOf = ({ JoinTokens }: SwarmInfo): Values => ({
  'worker-token': JoinTokens.Worker,
  'manager-token': JoinTokens.Manager,
});
