import type { SearchViewId } from '../search/keywords.ts'
import type { Translator } from './translator.ts'

/** Returns the title of a view in search results, built from the label of the control that opens it. */
export function formatViewTitle(id: SearchViewId, t: Translator): string {
  switch (id) {
    case 'inside':
      return t('stage.lookInside')
    case 'logs':
    case 'log-table':
    case 'inspect':
    case 'compare':
      return t(`search.title-${id}`)
    case 'teach':
      return t('shell.teach')
    case 'disk':
    case 'keys':
    case 'members':
    case 'console':
      return t('search.panel', { name: t(`panel.${id}`) })
    default:
      return t('search.showMe', { topic: t(`showMe.${id}`) })
  }
}
