/** The part of the DOM that Preact needs to render the page, without layout or drawing. */

type Listener = (event: object) => void;

export class TextDomNode {
  readonly childNodes: TextDomNode[] = [];
  readonly attributes = new Map<string, string>();
  readonly style = { setProperty() {} };
  readonly dataset = {};
  readonly nodeType: number;
  readonly localName: string;
  readonly ownerDocument: object;
  parentNode: TextDomNode | null = null;
  /** The content of a text node. */
  data = '';
  private readonly listeners = new Map<string, Listener>();

  constructor(ownerDocument: object, localName: string) {
    this.ownerDocument = ownerDocument;
    this.localName = localName;
    this.nodeType = localName === '#text' ? 3 : 1;
  }

  get firstChild(): TextDomNode | null {
    return this.childNodes[0] ?? null;
  }

  get nextSibling(): TextDomNode | null {
    const siblings = this.parentNode?.childNodes ?? [];
    return siblings[siblings.indexOf(this) + 1] ?? null;
  }

  /** Adjacent elements are separated by a space, as the page's layout separates them. */
  get textContent(): string {
    const texts = this.childNodes.map(({ textContent, nodeType }, index) => {
      const followsElement = this.childNodes[index - 1]?.nodeType === 1;
      return nodeType === 1 && followsElement ? ` ${textContent}` : textContent;
    });
    return this.data + texts.join('');
  }

  insertBefore(child: TextDomNode, before: TextDomNode | null): void {
    child.remove();
    const index = before ? this.childNodes.indexOf(before) : this.childNodes.length;
    this.childNodes.splice(index, 0, child);
    child.parentNode = this;
  }

  remove(): void {
    this.parentNode?.childNodes.splice(this.parentNode.childNodes.indexOf(this), 1);
    this.parentNode = null;
  }

  setAttribute(name: string, value: unknown): void {
    this.attributes.set(name, String(value));
  }

  removeAttribute(name: string): void {
    this.attributes.delete(name);
  }

  addEventListener(type: string, listener: Listener): void {
    this.listeners.set(type.toLowerCase(), (event) => listener.call(this, { ...event, type }));
  }

  removeEventListener(type: string): void {
    this.listeners.delete(type.toLowerCase());
  }

  /** Events do not bubble. */
  dispatch(type: string): void {
    this.listeners.get(type)!({ currentTarget: this, preventDefault() {} });
  }

  /** Supports tags, classes, `[name="value"]` and descendants. */
  querySelectorAll(selector: string): TextDomNode[] {
    let found: TextDomNode[] = [this];
    for (const compound of selector.split(' ')) {
      const descendants = new Set(found.flatMap((node) => node.descendants()));
      found = [...descendants].filter((node) => node.matches(compound));
    }
    return found;
  }

  querySelector(selector: string): TextDomNode | null {
    return this.querySelectorAll(selector)[0] ?? null;
  }

  focus(): void {}
  showModal(): void {}
  close(): void {}

  private descendants(): TextDomNode[] {
    return this.childNodes.flatMap((child) => [child, ...child.descendants()]);
  }

  private matches(compound: string): boolean {
    const parts = [...compound.matchAll(/\.([\w-]+)|\[([\w-]+)="(.*?)"\]|(\w+)/g)];
    return parts.every(([, className, name, value, tag]) => {
      if (className) return this.attributes.get('class')?.split(' ').includes(className);
      return name ? this.attributes.get(name) === value : this.localName === tag;
    });
  }
}
