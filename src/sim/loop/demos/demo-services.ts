/** The services that demos have created, which are the only ones that a later demo may remove. */
import type { LabView } from '../../conditions/index.ts';
import type { Step } from './script.ts';

const CREATES = /\bservice create\b.*? --name[ =]['"]?([\w.-]+)/g;

export class DemoServices {
  private readonly ids: string[] = [];

  add(id: string): void {
    this.ids.push(id);
  }

  /**
   * Sorts a listing of `ID NAME` lines. `old` are the demos' IDs. `conflict` is set if `steps` create a
   * service with the name of another, which they would then change.
   */
  sort(listing: string, steps: readonly Step[]): { old: string[]; conflict: string | undefined } {
    const services = [...listing.matchAll(/^(\w+) (\S+)$/gm)].map(([, id, name]) => ({
      id: id!,
      name: name!,
      isOwn: this.ids.some((each) => each.startsWith(id!)),
    }));
    const created = steps.flatMap((step) =>
      step.kind === 'action' && step.action.kind === 'command'
        ? [...step.action.command.text.matchAll(CREATES)].map(([, name]) => name)
        : [],
    );
    const taken = services.find(({ name, isOwn }) => !isOwn && created.includes(name))?.name;
    return {
      old: services.filter(({ isOwn }) => isOwn).map(({ id }) => id),
      conflict:
        taken && `it needs the name of your service ${taken}. Remove that, or use a new cluster`,
    };
  }

  /** The reason not to replace a damaged swarm with a new one, if any. */
  lossByRebuilding({ screens }: LabView): string | undefined {
    const nodes = Object.values(screens);
    const locked = nodes.find(({ info }) => info?.Swarm.LocalNodeState === 'locked');
    if (locked) return `${locked.name} is locked. Unlock it, or use a new cluster`;
    const services = nodes.flatMap(({ cluster }) => cluster?.services ?? []);
    const yours = services.find(({ ID }) => !this.ids.includes(ID));
    return (
      yours &&
      `it needs a healthy swarm, and a new one would lose your service ${yours.Spec.Name}. Repair the swarm, or use a new cluster`
    );
  }
}
