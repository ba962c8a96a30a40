/** Members' display names, which update when a member is renamed. */
import { namesOf, withNames } from '../view/members.ts';
import { memberHash } from './route.ts';
import { useView } from './store.ts';

export function useName(id: string): string {
  return useView((view) => namesOf(view)(id), [id]);
}

/** The sentence with names in place of IDs. */
export function useNamed(text: string): string {
  return useView((view) => withNames(text, namesOf(view)), [text]);
}

/** `dir` keeps a right-to-left name from reordering the text around it. */
export function MemberLink({ id }: { readonly id: string }) {
  return (
    <a class="member-name" dir="auto" href={memberHash(id)}>
      {useName(id)}
    </a>
  );
}
