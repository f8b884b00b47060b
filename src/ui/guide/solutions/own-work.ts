/**
 * The wait for a student's running commands, before a setup or a solution takes over the cluster. An assignment
 * provides it (class/student/left-steps.ts), so that those commands still earn their steps.
 */
let wait: (() => Promise<void>) | undefined;

export function connectOwnWork(provided: () => Promise<void>): void {
  wait = provided;
}

export const awaitOwnWork = async (): Promise<void> => wait?.();
