/**
 * Lets React update a page that the browser has translated.
 *
 * React keeps a reference to each text node. Chrome replaces those nodes with `<font>` elements, and Firefox rewrites,
 * merges and reorders them. React would then throw when it removes one, or update one that is no longer in the page
 * (facebook/react#11538). So we record each edit, and revert it just before React touches one of its nodes. The
 * translator sees a whole new sentence, and translates it again.
 */

/** The changes to one element's children in one batch of mutations. */
interface Edit {
  readonly parent: Node
  /** The children before the edit. */
  readonly original: readonly Node[]
  /** The original children that were moved or removed. */
  readonly displaced: ReadonlySet<Node>
  readonly added: Set<Node>
  /** The previous text of each rewritten node. */
  readonly texts: ReadonlyMap<Node, string | null>
}

/** The edit that removed or rewrote a node. React's own removals are here too, but it never touches those nodes again. */
const edits = new WeakMap<Node, Edit>()
/** The edit that added a node. */
const origins = new WeakMap<Node, Edit>()
/** The text that the page last wrote to a node. Any other text is a translator's. */
const ownTexts = new WeakMap<Node, string | null>()

/** Wraps the four DOM operations with which React changes existing nodes. Call it once, and never in a host page. */
export function supportPageTranslation(): void {
  const options = { subtree: true, childList: true, characterDataOldValue: true }
  new MutationObserver(recordEdits).observe(document.body, options)

  const { prototype } = Node
  const { appendChild, insertBefore, removeChild, nodeValue } = Object.getOwnPropertyDescriptors(prototype)
  Object.assign(prototype, {
    appendChild(this: Node, node: Node) {
      prepareInsertion(node)
      return appendChild.value?.call(this, node)
    },
    insertBefore(this: Node, node: Node, next: Node | null) {
      prepareInsertion(node)
      if (next && edits.get(next)?.parent === this) revertEdit(next)
      return insertBefore.value?.call(this, node, next)
    },
    removeChild(this: Node, node: Node) {
      if (edits.get(node)?.parent === this) revertEdit(node)
      return removeChild.value?.call(this, node)
    },
  })
  Object.defineProperty(prototype, 'nodeValue', {
    set(this: Node, text: string | null) {
      revertEdit(this)
      nodeValue.set?.call(this, text)
      ownTexts.set(this, this.nodeValue)
    },
  })
}

function prepareInsertion(node: Node): void {
  if (node instanceof Text) revertEdit(node)
  // An element that returns, such as a portal's container, was removed by the page itself.
  else edits.delete(node)
}

function recordEdits(records: readonly MutationRecord[]): void {
  const byParent = new Map<Node | null, MutationRecord[]>()
  for (const record of records) {
    const { type, target } = record
    if (ownTexts.get(target) === target.nodeValue) continue
    const parent = type === 'childList' ? target : target.parentNode
    if (!byParent.has(parent)) byParent.set(parent, [])
    byParent.get(parent)?.push(record)
  }
  for (const [parent, group] of byParent) {
    if (parent && group.some(changesText)) recordEdit(parent, group)
    else extendEdit(group)
  }
}

/** Follows a translator that replaces its own elements, as for another language or for the original. */
function extendEdit(records: readonly MutationRecord[]): void {
  const [edit] = records.flatMap(({ removedNodes }) =>
    [...removedNodes].flatMap((node) => origins.get(node) ?? []),
  )
  // It may have been reverted.
  if (edit?.original.some((node) => edits.get(node) === edit) !== true) return
  for (const node of edit.added) if (!node.isConnected) edit.added.delete(node)
  for (const node of records.flatMap(({ addedNodes }) => [...addedNodes])) {
    if (edit.original.includes(node)) continue
    edit.added.add(node)
    origins.set(node, edit)
  }
}

function changesText({ target, removedNodes }: MutationRecord): boolean {
  return [target, ...removedNodes].some((node) => node instanceof Text)
}

/** Replays an element's mutations backward to find its original children. */
function recordEdit(parent: Node, records: readonly MutationRecord[]): void {
  let original: Node[] = [...parent.childNodes]
  const displaced = new Set<Node>()
  const texts = new Map<Node, string | null>()
  for (const { target, oldValue, addedNodes, removedNodes, previousSibling } of records.toReversed()) {
    if (target !== parent) texts.set(target, oldValue)
    const inserted = new Set(addedNodes)
    original = original.filter((node) => !inserted.has(node))
    original.splice(previousSibling ? original.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes)
    for (const node of removedNodes) displaced.add(node)
  }
  const added = new Set([...parent.childNodes].filter((node) => !original.includes(node)))
  const edit = { parent, original, displaced, added, texts }
  for (const node of added) origins.set(node, edit)
  for (const node of original) if (node.parentNode !== parent || texts.has(node)) edits.set(node, edit)
}

/** Reverts the edit that removed or rewrote `touched`, if any. Keeps React's changes to the other children since then. */
function revertEdit(touched: Node): void {
  const edit = edits.get(touched)
  if (edit === undefined) return
  const { parent, original, displaced, added, texts } = edit
  const kept = original.filter((node) => node.parentNode === parent || edits.get(node) === edit)
  for (const node of kept) if (edits.get(node) === edit) edits.delete(node)
  for (const [i, node] of kept.entries()) {
    if (!displaced.has(node)) continue
    let slot = i === 0 ? parent.firstChild : (kept[i - 1]?.nextSibling ?? null)
    while (slot && !added.has(slot) && !kept.includes(slot)) slot = slot.nextSibling
    if (slot && added.has(slot)) slot.replaceWith(node)
    else if (slot !== node) parent.insertBefore(node, slot)
  }
  for (const node of added) if (node.parentNode === parent) parent.removeChild(node)
  for (const [node, text] of texts) node.nodeValue = text
}
