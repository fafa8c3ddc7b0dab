//! Describes and ends the sessions that logins have begun.

use super::Client;
use super::authentication::Reception;
use std::pin::Pin;
use std::time::Duration;

/// Terraform waits for the logout, and a session that stays open only expires later.
const LOGOUT_LIMIT: Duration = Duration::from_secs(5);

impl Client {
    pub(crate) fn has_login(&self) -> bool {
        self.settings.authenticator.logins().next().is_some()
    }

    /// How the server has received the latest login, if its session is a cookie.
    pub(crate) fn reception(&self) -> Option<Reception> {
        let mut logins = self.settings.authenticator.logins();
        logins.find_map(|source| source.reception())
    }

    /// Makes the next request log in again.
    pub(crate) fn discard_sessions(&self) {
        let logins = self.settings.authenticator.logins();
        logins.for_each(|source| source.refuse_all());
        self.until_write.discard();
        self.until_change.discard();
    }

    /// Sends the logout of each session; `None` if there is none to send.
    pub(crate) fn logout(&self) -> Option<Pin<Box<dyn Future<Output = ()> + Send>>> {
        let mut pending = Vec::new();
        for source in self.settings.authenticator.logins() {
            let logouts = source.take_logouts().into_iter().rev();
            pending.extend(logouts.map(|logout| (source.clone(), logout)));
        }
        if pending.is_empty() {
            return None;
        }
        let settings = self.settings.clone();
        let all = async move {
            for (source, logout) in pending {
                source.log_out(&logout, &settings).await;
            }
        };
        Some(Box::pin(async {
            let _ = tokio::time::timeout(LOGOUT_LIMIT, all).await;
        }))
    }
}

/// In a process that outlives its providers, such as `gen preview`, Terraform sends no `Shutdown`.
impl Drop for Client {
    fn drop(&mut self) {
        if let Ok(runtime) = tokio::runtime::Handle::try_current()
            && let Some(logout) = self.logout()
        {
            runtime.spawn(logout);
        }
    }
}
