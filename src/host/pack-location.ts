/** Whether packs lie within the page, not beside it: so in the page that is one file (scripts/build/single.ts). */
export const isWithinPage = false as boolean;
