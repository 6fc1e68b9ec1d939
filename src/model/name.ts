/** A member's or a client's name: `n1`, `c1`. */
export type Name = string
