/** Interns repeated strings, so that a model can store an index for each. */
export class StringTable {
  readonly list: string[] = [];
  private readonly indices = new Map<string, number>();

  indexOf(text: string): number {
    const known = this.indices.get(text);
    if (known !== undefined) return known;
    this.indices.set(text, this.list.length);
    this.list.push(text);
    return this.list.length - 1;
  }
}
