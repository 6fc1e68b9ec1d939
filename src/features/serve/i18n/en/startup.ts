/** Labels of this feature. */
const serveLabels = {
  requests: 'Requests',
}

export const texts = { serveLabels }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly serveLabels: typeof serveLabels
  }
}
