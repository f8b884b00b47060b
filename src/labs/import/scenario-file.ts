/** Recognizes the index of a Katacoda or Killercoda scenario, without loading the importers. */
export const INDEX_FILE = 'index.json';

/**
 * Distinguishes a scenario's index, even a malformed one, from other files with that name, such as a course
 * index.
 */
export const isScenarioIndex = (text: string): boolean => /\bdetails["']?\s*:|"details"/.test(text);
