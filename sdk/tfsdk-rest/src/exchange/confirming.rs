//! After Ctrl-C no further write is sent, but the reads that confirm an accepted one go on for a few seconds.

use super::Exchange;
use tfsdk::Context;

impl Exchange<'_> {
    /// Gives the reads that follow a grace period after Ctrl-C.
    pub(super) fn note_accepted_write(&self) {
        let grace = self.client.confirming_grace();
        self.after_write
            .get_or_init(|| self.context.clone().with_grace(grace));
    }

    pub(crate) fn read_context(&self) -> &Context {
        self.after_write.get().unwrap_or(self.context)
    }

    /// A copy whose requests all get the grace period: for reads of any method, and waits that cannot be resumed.
    pub(crate) fn confirming(&self) -> Box<Exchange<'_>> {
        Box::new(Exchange {
            context: self.read_context(),
            ..self.clone()
        })
    }

    /// Whether Ctrl-C has been pressed and the grace period has passed.
    pub(crate) fn is_cut_short(&self) -> bool {
        let context = self.after_write.get();
        context.is_some_and(|context| context.is_cancelled() && !context.is_overdue())
    }
}
