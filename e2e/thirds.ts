/** A long test in a file of short ones: `npm test` plays it when its third has the turn (headless/turn.ts). */
export const THIRDS = ['@first-third', '@second-third', '@last-third'] as const;

export const inThird = (third: 0 | 1 | 2) => ({ tag: THIRDS[third] });
