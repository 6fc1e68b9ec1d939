import { migratePageParams } from './page-link.ts'

/** One key of a URL hash and its value, both without percent-encoding. */
export type LinkParam = readonly [key: string, value: string]

/** Returns the parameters of a link from any release in today's form. Today's are returned unchanged. */
export function migrateLinkParams(params: readonly LinkParam[]): readonly LinkParam[] {
  return migratePageParams(params).map(([key, value]) => {
    if (key === 'panel') return [key, migratePanelName(value)]
    if (key === 'embed') return [key, value.split(/[+ ]/).map(migratePanelName).join('+')]
    return [key, value]
  })
}

function migratePanelName(name: string): string {
  return name === 'log' ? 'server-log' : name
}
