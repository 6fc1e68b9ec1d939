import { hierarchy, linkVertical, tree, type HierarchyPointNode } from 'd3'

import { useT } from '../../../i18n/use-t.ts'
import type { BranchView } from '../../../../model/protocol/view/pages.ts'
import { useSize } from '../../kit/use-size.ts'
import { keysTexts, type KeysT } from './keys-texts.ts'
import styles from './PagesView.module.css'

/** A page of the tree, or `…` for those that are left out. */
interface PageNode {
  readonly id: string
  readonly label: string
  readonly opened: boolean
  readonly children: readonly PageNode[]
}

const LEVEL = 42
const BOX = 24
const CHARACTER = 8.5

const link = linkVertical<unknown, readonly [number, number]>()

/** The branch pages from the root down to the leaf in focus, each over the pages it leads to, by their first row. */
export function BranchTree({ branches }: { readonly branches: readonly BranchView[] }) {
  const t = useT(keysTexts)
  const { ref, size } = useSize<HTMLDivElement>()
  const pages = hierarchy(rootOf(branches, t), ({ children }) => children)
  const widest = Math.max(...pages.leaves().map(({ data }) => boxWidth(data)))
  const width = Math.max(size.width, pages.leaves().length * (widest + 6))
  const placed = tree<PageNode>().size([width, pages.height * LEVEL])(pages)
  return (
    <div ref={ref} className={styles.branches}>
      {size.width > 0 && (
        <svg
          width={width}
          height={pages.height * LEVEL + BOX + 2}
          role="img"
          aria-label={branches.map((branch) => spoken(branch, t)).join('; ')}
        >
          {placed.links().map(({ source, target }) => (
            <path
              key={target.data.id}
              className={styles.branchLink}
              data-opened={target.data.opened || undefined}
              d={link({ source: [source.x, source.y + BOX], target: [target.x, target.y] }) ?? ''}
            />
          ))}
          {placed.descendants().map((node) => (
            <Page key={node.data.id} node={node} />
          ))}
        </svg>
      )}
    </div>
  )
}

function Page({ node: { data, x, y } }: { readonly node: HierarchyPointNode<PageNode> }) {
  const width = boxWidth(data)
  return (
    <g className={styles.child} data-opened={data.opened || undefined} transform={`translate(${x} ${y + 1})`}>
      <rect x={-width / 2} width={width} height={BOX} rx="4" />
      <text y="17" textAnchor="middle">
        {data.label}
      </text>
    </g>
  )
}

function boxWidth({ label }: PageNode): number {
  return label.length * CHARACTER + 10
}

function rootOf(branches: readonly BranchView[], t: KeysT): PageNode {
  const childrenOf = (depth: number): readonly PageNode[] => {
    const branch = branches[depth]
    if (branch === undefined) return []
    const { children, shown, before } = branch
    const some = shown.map(({ page, first, opened }) => ({
      id: `${depth}:${page}`,
      label: first,
      opened,
      children: opened ? childrenOf(depth + 1) : [],
    }))
    const rest = (id: string): PageNode => ({ id: `${depth}:${id}`, label: '…', opened: false, children: [] })
    return [
      ...(before > 0 ? [rest('before')] : []),
      ...some,
      ...(before + shown.length < children ? [rest('after')] : []),
    ]
  }
  const [root] = branches
  const label = root === undefined ? '' : t('branch', { page: root.page, n: root.children })
  return { id: 'root', label, opened: true, children: childrenOf(0) }
}

function spoken({ page, children, shown }: BranchView, t: KeysT): string {
  return `${t('branch', { page, n: children })}: ${shown.map(({ first }) => first).join(', ')}`
}
