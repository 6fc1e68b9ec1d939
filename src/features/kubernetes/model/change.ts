/** The effect of a write on a Kubernetes object: the `change` of an `ObjectChange`. It never contains the values of a Secret. */
export type KubeChange =
  /** `detail` is a field in YAML, such as `replicas: 3`, or ''. `stored` is an update whose predecessor is compacted. */
  | { readonly kind: 'created' | 'updated' | 'stored'; readonly detail: string }
  | { readonly kind: 'bound'; readonly node: string }
  | { readonly kind: 'encrypted'; readonly provider: string }
  /** A value that is not a Kubernetes object. */
  | { readonly kind: 'unknown'; readonly bytes: number }
  | { readonly kind: 'spec' | 'status' | 'metadata' | 'terminating' | 'deleted' }
