//! Keeps a write from changing what its plan does not change: reads the object first, and sends values back or omits them.
//! It decides from the kind of the body, from that read, and from what the private state knows of the server.
//!
//! | Term | Meaning |
//! | --- | --- |
//! | Unmanaged | A property for which the resource has no argument, such as an undocumented `"owner"` |
//! | Kept, withheld | The unmanaged properties that requests send back, and those that they cannot. The exchange's `PreRead` lists both |
//! | Baseline | The object as it was read before the first write of the RPC |
//! | Further read | A request for attributes that the main read lacks, such as `GET /pets/1/owner`. The exchange calls its result a *part* |
//! | Full, partial body | One with all arguments (`Body::Full`), or only the changed ones (`Body::Changed`) |
//! | `View` | What a body replaces: the `Whole` object, the `Top`-level properties that it has, or in a `Merge` patch only the changed values |
//! | `transforms` | The hooks and jq expressions of the resource |
//! | `members` | A collection whose elements are added and removed by requests of their own |
//! | `blanks_omitted` | An earlier update has shown that the server resets what a partial body omits |
//!
//! | Question | Module |
//! | --- | --- |
//! | Must the object be read before the write, and what have others changed in it? | `read_first` |
//! | Which of their changes must not be taken for the server's? | `contested` |
//! | How is it read with its JSON, and until it is fresh? | `reads` |
//! | Must that read include the further reads? | `further` |
//! | What is known of the object just before the writes? | `before` |
//! | Which unmanaged properties must a `PUT` send back? | `unmanaged` |
//! | Which values of the read only stand for secrets? | `masks` |
//! | Which other settings must a request send that replaces a sub-object? | `sub_objects` |
//! | Which unchanged arguments must a partial body repeat? | `repeat` |
//! | Which unchanged values can the request leave out? | `unchanged` |

pub(crate) mod before;
pub(crate) mod contested;
mod further;
pub(crate) mod masks;
pub(crate) mod read_first;
pub(crate) mod reads;
pub(crate) mod repeat;
pub(crate) mod sub_objects;
pub(crate) mod unchanged;
pub(crate) mod unmanaged;
