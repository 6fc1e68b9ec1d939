/** The captions of the demos about revisions and the WAL. A key that ends in `what-if` labels that button. */
export interface StorageCaptionFacts {
  'rotation-setup': object
}
