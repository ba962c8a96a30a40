/** Members' display names, which update when a member is renamed. */
import { namesOf, withNames } from '../view/members.ts';
import { memberHash } from './route.ts';
import type { Store } from './store.ts';
import { useView } from './use-view.ts';

interface Props {
  readonly store: Store;
  readonly id: string;
}

export function useName(store: Store, id: string): string {
  return useView(store, (view) => namesOf(view)(id), [id]);
}

/** The sentence with names in place of IDs. */
export function useNamed(store: Store, text: string): string {
  return useView(store, (view) => withNames(text, namesOf(view)), [text]);
}

/** `dir` keeps a right-to-left name from reordering the text around it. */
export function MemberLink({ store, id }: Props) {
  return (
    <a class="member-name" dir="auto" href={memberHash(id)}>
      {useName(store, id)}
    </a>
  );
}
