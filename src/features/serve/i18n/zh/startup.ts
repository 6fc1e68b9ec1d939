import type { Catalog } from '../../../../i18n/catalog.ts'

const serveLabels: Catalog<'serveLabels'> = {
  requests: '请求',
}

export const texts = { serveLabels }
