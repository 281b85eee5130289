/** A part of the editor's text. Both ends are offsets, in UTF-16 code units. */
export interface Range {
  from: number;
  to: number;
}
