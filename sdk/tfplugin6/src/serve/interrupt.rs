//! Catches Ctrl-C, so that Terraform decides when the provider stops. Only debug mode acts on it.

use std::io;

/// The interrupt handler. A terminal sends Ctrl-C to the whole process group; a provider that died of it would lose the
/// objects that it is creating. Terraform sends `StopProvider` and `Shutdown` instead.
///
/// A handler rather than "ignore", because ignored signals are inherited by programs that the provider starts.
pub(super) struct Interrupts {
    #[cfg(unix)]
    signal: tokio::signal::unix::Signal,
    #[cfg(windows)]
    signal: tokio::signal::windows::CtrlC,
}

impl Interrupts {
    pub(super) fn install() -> io::Result<Self> {
        #[cfg(unix)]
        let signal = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::interrupt())?;
        #[cfg(windows)]
        let signal = tokio::signal::windows::ctrl_c()?;
        Ok(Self { signal })
    }

    pub(super) async fn next(&mut self) {
        self.signal.recv().await;
    }
}
