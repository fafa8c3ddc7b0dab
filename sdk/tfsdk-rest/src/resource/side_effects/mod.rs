//! Warns of what the writes of an RPC have changed beyond their plan. It sends no write.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which arguments have changed without a plan? | `unplanned` |
//! | Which unmanaged properties, or elements of others, are lost? | `losses` |
//! | What has changed in the parts of the object that no attribute shows? | `hidden_losses` |
//! | Which secrets were sent again, although the plan did not change them? | `resent_secrets` |

pub(crate) mod hidden_losses;
pub(crate) mod losses;
pub(crate) mod resent_secrets;
pub(crate) mod unplanned;
