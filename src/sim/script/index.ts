/** The script language of solutions, demos, what-ifs, embeds and transcript tests. */
export * from './actions.ts';
export * from './conditions.ts';
export * from './parse.ts';
export * from './player.ts';
export * from './prompt.ts';
export * from './values.ts';
export * from './words.ts';
