/** Labels the engine's fixtures, so that its contacts can be read as facts about the room. */
import type { Fixture } from 'planck';

export interface Part {
  /** A `plate` is a dock's pair of contacts. Like a `lane`, it is only a sensor. */
  readonly kind: 'wall' | 'dock' | 'plate' | 'lane' | 'hull' | 'nose';
  /** The robot or the pad. */
  readonly id: string;
}

export function partOf(fixture: Fixture): Part {
  return fixture.getUserData() as Part;
}

/** The ids of the parts of this kind that touch the fixture. */
export function touching(fixture: Fixture, kind: Part['kind']): string[] {
  const ids: string[] = [];
  for (let edge = fixture.getBody().getContactList(); edge; edge = edge.next) {
    const [one, other] = [edge.contact.getFixtureA(), edge.contact.getFixtureB()];
    if (!edge.contact.isTouching() || (one !== fixture && other !== fixture)) continue;
    const part = partOf(one === fixture ? other : one);
    if (part.kind === kind) ids.push(part.id);
  }
  return ids;
}
