/** Lets the compiler compare a schema with its type. `satisfies` misses optional fields and variants. */

/** Each field and each literal value of `T`, such as `(command).member.how=probe`. */
type Paths<T, Prefix extends string = ''> = T extends string
  ? string extends T
    ? never
    : `${Prefix}=${T}`
  : T extends readonly (infer Item)[]
    ? Paths<Item, `${Prefix}[]`>
    : T extends object
      ? FieldPaths<T, `${Prefix}${VariantOf<T>}`>
      : never;

type FieldPaths<T, Prefix extends string> = {
  [Key in keyof T & string]-?: `${Prefix}.${Key}` | Paths<T[Key], `${Prefix}.${Key}`>;
}[keyof T & string];

type VariantOf<T> = T extends { type: infer Name extends string }
  ? `(${Name})`
  : T extends { role: infer Name extends string }
    ? `(${Name})`
    : '';

/** The paths of `Type` that `Parsed` lacks. */
export type Omitted<Type, Parsed> = Exclude<Paths<Type>, Paths<Parsed>>;

/** Fails to compile unless its type argument is `never`. */
export function assertNone<_Paths extends never>(): void {}
