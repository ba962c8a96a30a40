/** Lists the names in a TypeScript type, one per line: `pads[].guard`, `pads[].guard may be "robots"`. */

import { type Project, SignatureKind, type Type } from 'typescript/sync';

export class TypeWalker {
  private readonly project: Project;
  private readonly exportNames: ReadonlyMap<number, string>;

  /** The library's `exports` have their own lines, so other types only refer to them by name. */
  constructor(project: Project, exports: Iterable<readonly [name: string, type: Type]>) {
    this.project = project;
    const named = [...exports].filter(([, type]) => !type.isIntrinsicType());
    this.exportNames = new Map(named.map(([name, type]) => [type.id, name]));
  }

  lines(type: Type, path: string, parents: readonly Type[] = []): string[] {
    const { checker } = this.project;
    const name = parents.length > 0 ? this.exportNames.get(type.id) : undefined;
    if (name !== undefined) return [`${path} is ${name}`];
    if (parents.includes(type)) return [];
    const below = (inner: Type, at: string) => this.lines(inner, at, [...parents, type]);
    if (type.isStringLiteralType()) return [`${path} may be ${JSON.stringify(type.value)}`];
    if (type.isUnionType()) return type.getTypes().flatMap((one) => below(one, path));
    if (type.isIntersectionType() && !type.getTypes().every((one) => one.isObjectType())) return [];
    if (!type.isObjectType() && !type.isIntersectionType()) return [];
    if (checker.isArrayLikeType(type) || this.isBuiltIn(type)) {
      const at = checker.isArrayLikeType(type) ? `${path}[]` : path;
      const inner = type.isTypeReference() ? checker.getTypeArguments(type) : [];
      return inner.flatMap((one) => below(one, at));
    }
    const child = (key: string) => (path === '' ? key : `${path}.${key}`);
    return [
      ...[...this.properties(type)].flatMap(([key, one]) => [
        child(key),
        ...below(one, child(key)),
      ]),
      ...checker.getIndexInfosOfType(type).flatMap(({ valueType }) => below(valueType, child('*'))),
      ...checker.getSignaturesOfType(type, SignatureKind.Call).flatMap((signature) => [
        ...signature.getParameters().flatMap((parameter, index) => {
          const at = `${path}(${index + 1})`;
          return [at, ...below(checker.getTypeOfSymbol(parameter)!, at)];
        }),
        ...below(checker.getReturnTypeOfSignature(signature)!, `${path}()`),
      ]),
    ];
  }

  properties(type: Type): Map<string, Type> {
    const { checker } = this.project;
    const symbols = checker.getPropertiesOfType(type);
    return new Map(symbols.map((symbol) => [symbol.name, checker.getTypeOfSymbol(symbol)!]));
  }

  /** `Promise` and `AbortSignal` are not Roost's names. Mapped types such as `Record` hold some. */
  private isBuiltIn(type: Type): boolean {
    const symbol = type.getSymbol();
    if (symbol === undefined || symbol.name === '__type') return false;
    return symbol.declarations.some(({ path }) => path.endsWith('.d.ts'));
  }
}
