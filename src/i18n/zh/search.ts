import type { Catalog } from '../catalog.ts'

export const search: Catalog<'search'> = {
  nothing: '没有结果，换个词试试。',
  nearest: '没有完全匹配的结果，以下是最接近的内容。',
  found: (p) => `找到 ${p.n} 个`,
  exercise: '练习',
  playlist: '播放列表',
  bug: '已知 bug',
  term: '术语',
  playAnswer: '看演示',
  seeIt: (p) => `看演示：${p.title}`,
}
