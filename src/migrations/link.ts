import { migratePageParams } from './page-link.ts'

/** One key of a URL hash and its value, both without percent-encoding. */
export type LinkParam = readonly [key: string, value: string]

/** Returns the parameters of a link from any release in today's form. Today's are returned unchanged. */
export function migrateLinkParams(params: readonly LinkParam[]): readonly LinkParam[] {
  const kept = migratePageParams(params).filter((param) => !selectsEvent(param))
  return kept.map(([key, value]) => {
    if (key === 'panel') return [key, migratePanelName(value)]
    if (key === 'embed') return [key, value.split(/[+ ]/).map(migratePanelName).join('+')]
    return [key, value]
  })
}

/** Returns whether a parameter selects a trace event, which the page has no list of. */
function selectsEvent([key, value]: LinkParam): boolean {
  return key === 'select' && /^event:\d+$/.test(value)
}

function migratePanelName(name: string): string {
  return name === 'log' ? 'server-log' : name
}
