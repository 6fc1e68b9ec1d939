import type { EtcdScopeAttributes, EtcdScopeElement } from './api.js'

/** Declares `<etcd-scope>` as a JSX element for React 19. */
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'etcd-scope': EtcdScopeAttributes &
        Omit<DetailedHTMLProps<HTMLAttributes<EtcdScopeElement>, EtcdScopeElement>, keyof EtcdScopeAttributes>
    }
  }
}
