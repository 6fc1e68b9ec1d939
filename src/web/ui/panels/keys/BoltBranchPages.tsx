import { hierarchy, linkVertical, tree, type HierarchyPointNode } from 'd3'

import { useT } from '../../../i18n/use-t.ts'
import type { BranchPageView } from '../../../../model/protocol/view/pages.ts'
import { useElementSize } from '../../kit/use-size.ts'
import type { KeysPanelTranslator } from './keys-texts.ts'
import styles from './BoltPagesView.module.css'

/** A node in the drawn B+tree: a page, or `…` for omitted pages. */
interface PageNode {
  readonly id: string
  readonly label: string
  readonly opened: boolean
  readonly children: readonly PageNode[]
}

const LEVEL_HEIGHT = 42
const BOX_HEIGHT = 24
const CHAR_WIDTH = 8.5

const link = linkVertical<unknown, readonly [number, number]>()

/**
 * Draws the B+tree's branch pages from the root down to the focused leaf. Each child page is labeled with its first
 * row.
 */
export function BoltBranchPages({ branches }: { readonly branches: readonly BranchPageView[] }) {
  const t = useT('keys')
  const { ref, size } = useElementSize<HTMLDivElement>()
  const pages = hierarchy(buildTree(branches, t), ({ children }) => children)
  const widest = Math.max(...pages.leaves().map(({ data }) => boxWidth(data)))
  const width = Math.max(size.width, pages.leaves().length * (widest + 6))
  const placed = tree<PageNode>().size([width, pages.height * LEVEL_HEIGHT])(pages)
  return (
    <div ref={ref} className={styles.branches}>
      {size.width > 0 && (
        <svg
          width={width}
          height={pages.height * LEVEL_HEIGHT + BOX_HEIGHT + 2}
          role="img"
          aria-label={branches.map((branch) => branchAriaLabel(branch, t)).join('; ')}
        >
          {placed.links().map(({ source, target }) => (
            <path
              key={target.data.id}
              className={styles.branchLink}
              data-opened={target.data.opened || undefined}
              d={link({ source: [source.x, source.y + BOX_HEIGHT], target: [target.x, target.y] }) ?? ''}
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
      <rect x={-width / 2} width={width} height={BOX_HEIGHT} rx="4" />
      <text y="17" textAnchor="middle">
        {data.label}
      </text>
    </g>
  )
}

function boxWidth({ label }: PageNode): number {
  return label.length * CHAR_WIDTH + 10
}

function buildTree(branches: readonly BranchPageView[], t: KeysPanelTranslator): PageNode {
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

function branchAriaLabel({ page, children, shown }: BranchPageView, t: KeysPanelTranslator): string {
  return `${t('branch', { page, n: children })}: ${shown.map(({ first }) => first).join(', ')}`
}
