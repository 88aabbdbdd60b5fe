/** A list from which a search takes elements, and into which it puts them back in the opposite order. Each takes constant time. */

export class Link<Element> {
  readonly element: Element | null;
  before: Link<Element> = this;
  after: Link<Element> = this;

  constructor(element: Element | null) {
    this.element = element;
  }

  remove(): void {
    this.before.after = this.after;
    this.after.before = this.before;
  }

  restore(): void {
    this.before.after = this;
    this.after.before = this;
  }
}

export class Chain<Element> {
  private readonly ends = new Link<Element>(null);

  append(element: Element): Link<Element> {
    const link = new Link(element);
    link.before = this.ends.before;
    link.after = this.ends;
    link.restore();
    return link;
  }

  get first(): Element | null {
    return this.ends.after.element;
  }

  get second(): Element | null {
    return this.first === null ? null : this.ends.after.after.element;
  }

  /** @returns The first elements, up to one that does not fit. */
  while(fits: (element: Element) => boolean): Element[] {
    const elements: Element[] = [];
    for (let link = this.ends.after; link.element !== null && fits(link.element); link = link.after)
      elements.push(link.element);
    return elements;
  }
}
