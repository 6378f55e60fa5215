// Everything that is shown comes from somewhere else: it becomes text nodes and attributes, never markup.

const SVG = 'http://www.w3.org/2000/svg';

/**
 * An element with attributes (`onclick` and the like are listeners; undefined and false are left out) and children.
 *
 * @param {string} tag
 * @param {Record<string, unknown>} [attributes]
 * @param {...(Node | string | false | undefined)} children
 */
export function el(tag, attributes = {}, ...children) {
  return filled(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes = {}, ...children) {
  return filled(document.createElementNS(SVG, tag), attributes, children);
}

function filled(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === false) continue;
    if (name.startsWith('on')) element[name] = value;
    else element.setAttribute(name, value === true ? '' : String(value));
  }
  element.append(...children.filter((child) => child !== undefined && child !== false));
  return element;
}

/**
 * Makes the content of an element like `children`. It changes only what differs, so the focus and selected text survive a
 * refresh. An element with a `data-key` manages its own content, and is left alone while its key stays the same.
 * One with a `data-id` is never reused for another id, so that a focused control keeps acting on the same thing.
 *
 * @param {(Node | string | false | undefined)[]} children
 */
export function update(element, children) {
  const wanted = children.map((child) => (child instanceof Node ? child : new Text(child || '')));
  const ids = new Set(wanted.map((fresh) => fresh.dataset?.id));
  for (const old of [...element.children]) if (old.dataset.id !== undefined && !ids.has(old.dataset.id)) old.remove();
  for (const [index, fresh] of wanted.entries()) {
    const old = element.childNodes[index];
    if (old === undefined) element.append(fresh);
    else if (old.dataset?.id !== fresh.dataset?.id) old.before(fresh);
    else if (old.nodeName !== fresh.nodeName || old.dataset?.key !== fresh.dataset?.key) old.replaceWith(fresh);
    else if (old !== fresh && old.dataset?.key === undefined) copy(fresh, old);
  }
  while (element.childNodes.length > wanted.length) element.lastChild.remove();
}

function copy(fresh, old) {
  if (old instanceof Text) return setText(old, fresh.data);
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  Object.assign(old, { onclick: fresh.onclick, onchange: fresh.onchange, checked: fresh.checked });
  update(old, [...fresh.childNodes]);
}

/** Writes only what changes, so that a selection by hand and the focus stay. */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

export function button(label, attributes = {}) {
  return el('button', { type: 'button', ...attributes }, label);
}

/** A field with its label, and what is to be said about it. */
export function field(label, input, hint) {
  const id = freshId('field');
  input.id = id;
  if (hint !== undefined) input.setAttribute('aria-describedby', `${id}-hint`);
  return el(
    'div',
    { class: 'field' },
    el('label', { for: id }, label),
    input,
    hint !== undefined && el('small', { id: `${id}-hint` }, hint),
  );
}

let nextId = 0;

export function freshId(name) {
  nextId += 1;
  return `${name}-${nextId}`;
}
