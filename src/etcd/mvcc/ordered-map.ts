/** A sorted map backed by a persistent AVL tree. Nodes are immutable, so cloning is O(1). */
export class OrderedMap<K, V> {
  private readonly compare: (a: K, b: K) => number
  private root: Node<K, V> | null = null

  /** `compare` returns a negative number if `a` sorts before `b`, and 0 if they are equal. */
  constructor(compare: (a: K, b: K) => number) {
    this.compare = compare
  }

  get size(): number {
    return sizeOf(this.root)
  }

  clone(): OrderedMap<K, V> {
    const copy = new OrderedMap<K, V>(this.compare)
    copy.root = this.root
    return copy
  }

  get(key: K): V | undefined {
    let node = this.root
    while (node !== null) {
      const side = this.compare(key, node.key)
      if (side === 0) return node.value
      node = side < 0 ? node.left : node.right
    }
    return undefined
  }

  /** Returns the number of keys before `key`, and the last of them, in O(log n). */
  before(key: K): { readonly count: number; readonly last: K | undefined } {
    let count = 0
    let last: K | undefined
    let node = this.root
    while (node !== null) {
      const isBefore: boolean = this.compare(node.key, key) < 0
      if (isBefore) {
        count += sizeOf(node.left) + 1
        last = node.key
      }
      node = isBefore ? node.right : node.left
    }
    return { count, last }
  }

  set(key: K, value: V): void {
    this.root = this.insert(this.root, key, value)
  }

  /** Removes a key if it is present. */
  delete(key: K): void {
    this.root = this.remove(this.root, key)
  }

  /** Iterates in key order, starting at the first key >= `from`. Changes made during iteration are not visible. */
  *entries(from?: K): Generator<[K, V]> {
    const path: Node<K, V>[] = []
    let node = this.root
    while (node !== null || path.length > 0) {
      while (node !== null) {
        const before: boolean = from !== undefined && this.compare(node.key, from) < 0
        if (!before) path.push(node)
        node = before ? node.right : node.left
      }
      const next = path.pop()
      if (next === undefined) return
      yield [next.key, next.value]
      node = next.right
    }
  }

  *values(): Generator<V> {
    for (const [, value] of this.entries()) yield value
  }

  private insert(node: Node<K, V> | null, key: K, value: V): Node<K, V> {
    if (node === null) return { key, value, left: null, right: null, height: 1, size: 1 }
    const side = this.compare(key, node.key)
    if (side === 0) return { ...node, key, value }
    return side < 0
      ? rebalance(node, this.insert(node.left, key, value), node.right)
      : rebalance(node, node.left, this.insert(node.right, key, value))
  }

  private remove(node: Node<K, V> | null, key: K): Node<K, V> | null {
    if (node === null) return null
    const side = this.compare(key, node.key)
    if (side < 0) return rebalance(node, this.remove(node.left, key), node.right)
    if (side > 0) return rebalance(node, node.left, this.remove(node.right, key))
    if (node.left === null || node.right === null) return node.left ?? node.right
    const next = minNode(node.right)
    return rebalance(next, node.left, removeMin(node.right))
  }
}

/** An AVL tree node. Invariant: the heights of its subtrees differ by at most one. */
interface Node<K, V> {
  readonly key: K
  readonly value: V
  readonly left: Node<K, V> | null
  readonly right: Node<K, V> | null
  readonly height: number
  /** The number of nodes in its subtree, including itself. */
  readonly size: number
}

function sizeOf(node: Node<unknown, unknown> | null): number {
  return node?.size ?? 0
}

function heightOf(node: Node<unknown, unknown> | null): number {
  return node?.height ?? 0
}

function makeNode<K, V>(pivot: Node<K, V>, left: Node<K, V> | null, right: Node<K, V> | null): Node<K, V> {
  const height = Math.max(heightOf(left), heightOf(right)) + 1
  return { key: pivot.key, value: pivot.value, left, right, height, size: sizeOf(left) + sizeOf(right) + 1 }
}

/** Builds a balanced tree from `pivot` and two subtrees whose heights differ by at most two. */
function rebalance<K, V>(pivot: Node<K, V>, left: Node<K, V> | null, right: Node<K, V> | null): Node<K, V> {
  const lean = heightOf(left) - heightOf(right)
  if (lean > 1 && left !== null) {
    const { left: outer, right: inner } = left
    return inner !== null && heightOf(inner) > heightOf(outer)
      ? makeNode(inner, makeNode(left, outer, inner.left), makeNode(pivot, inner.right, right))
      : makeNode(left, outer, makeNode(pivot, inner, right))
  }
  if (lean < -1 && right !== null) {
    const { left: inner, right: outer } = right
    return inner !== null && heightOf(inner) > heightOf(outer)
      ? makeNode(inner, makeNode(pivot, left, inner.left), makeNode(right, inner.right, outer))
      : makeNode(right, makeNode(pivot, left, inner), outer)
  }
  return makeNode(pivot, left, right)
}

function minNode<K, V>(node: Node<K, V>): Node<K, V> {
  return node.left === null ? node : minNode(node.left)
}

function removeMin<K, V>(node: Node<K, V>): Node<K, V> | null {
  return node.left === null ? node.right : rebalance(node, removeMin(node.left), node.right)
}
