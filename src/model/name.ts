/** The name of a member or a client, such as `n1` or `c1`. */
export type Name = string
