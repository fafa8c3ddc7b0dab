//! The exit code and output of a `terraform` command, with assertions for tests.

/// The result of a command.
#[derive(Clone, Debug)]
pub struct Output {
    /// The command line, for messages.
    pub command: String,
    /// The exit code; -1 when a signal ended it.
    pub code: i32,
    /// Standard output.
    pub stdout: String,
    /// Standard error.
    pub stderr: String,
}

impl Output {
    /// Both streams.
    pub fn text(&self) -> String {
        format!("{}{}", self.stdout, self.stderr)
    }

    /// Asserts that the command succeeded.
    ///
    /// # Panics
    /// When it failed; the message includes its output.
    #[track_caller]
    pub fn success(self) -> Self {
        assert!(
            self.code == 0,
            "`{}` exited with {}:\n{}",
            self.command,
            self.code,
            self.text()
        );
        self
    }

    /// Asserts that the command failed and printed `text`. Ignores line breaks and the frame that Terraform
    /// draws around messages.
    ///
    /// # Panics
    /// When it succeeded or did not print `text`.
    #[track_caller]
    pub fn failure(self, text: &str) -> Self {
        let words = |s: &str| {
            let plain = s.replace(['│', '╷', '╵'], " ");
            plain.split_whitespace().collect::<Vec<_>>().join(" ")
        };
        assert!(
            self.code != 0 && words(&self.text()).contains(&words(text)),
            "`{}` exited with {}, expected a failure containing {text:?}:\n{}",
            self.command,
            self.code,
            self.text()
        );
        self
    }
}
