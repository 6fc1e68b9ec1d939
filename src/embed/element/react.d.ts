import type { EtcdScopeAttributes, EtcdScopeElement } from './api.js'

/** `<etcd-scope>` in JSX, for React 19. */
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'etcd-scope': EtcdScopeAttributes &
        Omit<DetailedHTMLProps<HTMLAttributes<EtcdScopeElement>, EtcdScopeElement>, keyof EtcdScopeAttributes>
    }
  }
}
