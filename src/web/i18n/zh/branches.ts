import type { TranslatedCatalog } from '../catalog.ts'
import type { branchTexts as en } from '../en/branches.ts'

export const branchTexts: TranslatedCatalog<typeof en> = {
  left: '你离开了原来的分支，撤销可以找回之后的操作',
  title: '离开的分支',
  open: (p) => `${p.n} 条离开的分支`,
  hint: '你在过去动了手，或者撤销了操作，原来的运行就留在这里。打开列表，可以找回一条。',
  bringBack: (p) => `找回：${p.name}`,
  name: (p) => `从 ${p.from} 分出：${p.what ?? '没有操作'}，看到 ${p.to}`,
  recorded: (p) => `记录了 ${p.n} 个操作，还没看过`,
  noAction: '没有操作',
  thenEnd: (p) => `${p.first} … ${p.last}`,
}
