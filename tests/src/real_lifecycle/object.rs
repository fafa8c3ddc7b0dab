//! A test's description of one object of a real server.

use tfsdk_testing::terraform::Workspace;

/// One object: its block in each step, and the requests that change it without Terraform.
/// `{name}` in a path, a body or an import ID is that attribute of the state.
#[derive(Clone, Copy, Debug)]
pub struct Object {
    /// `unleash_segment.main`
    pub address: &'static str,
    /// Attributes, one a line, that the block has in each step that does not set them itself.
    pub base: &'static str,
    /// The block's content for the create.
    pub made: &'static str,
    /// Contents that change it in place, one after the other.
    pub changes: &'static [&'static str],
    /// For `made` and each of `changes`, values that the server must then have: a JSON object with JSON Pointers as keys.
    pub has: &'static [&'static str],
    /// A content that needs another object.
    pub replaced: Option<&'static str>,
    /// The import ID.
    pub import: &'static str,
    /// Attributes that an import cannot know, so that the next apply sends them once more.
    pub unseen: &'static [&'static str],
    /// A request that changes it: method, path and body. An empty path is that of `read`.
    pub drift: Option<(&'static str, &'static str, &'static str)>,
    /// Requests that delete it, in the same form.
    pub remove: &'static [(&'static str, &'static str, &'static str)],
    /// Where it is read.
    pub read: &'static str,
    /// How that shows that it was destroyed.
    pub gone: Gone,
    /// Attributes that this suite never sets, each for a reason that stands beside it.
    pub unset: &'static [&'static str],
    /// Attributes that an update takes and this suite never changes, each for such a reason.
    pub unchanged: &'static [&'static str],
}

/// How a response shows that an object is gone. A 404 always does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gone {
    /// In no other way.
    NotFound,
    /// Also by a 400.
    BadRequest,
    /// It has these values again, written as in [`Object::has`]. For settings.
    Reset(&'static str),
    /// It has this text.
    With(&'static str),
    /// It lacks this text.
    Without(&'static str),
    /// Terraform only forgets it, and it must stay.
    Never,
}

impl Object {
    /// One that is imported by its `id`, and removed by a `DELETE` where it is read.
    pub const USUAL: Self = Self {
        address: "",
        base: "",
        made: "",
        changes: &[],
        has: &[],
        replaced: None,
        import: "{id}",
        unseen: &[],
        drift: None,
        remove: &[("DELETE", "", "")],
        read: "",
        gone: Gone::NotFound,
        unset: &[],
        unchanged: &[],
    };

    /// Another one of its type that stays as it is made, so that others can live in it or refer to it.
    pub const fn parent(self, address: &'static str, made: &'static str) -> Self {
        Self {
            address,
            made,
            changes: &[],
            replaced: None,
            drift: None,
            remove: &[],
            ..self
        }
    }

    pub(super) fn type_name(&self) -> &'static str {
        self.address.split('.').next().unwrap_or_default()
    }

    /// Writes its own file: the `resource` block with `content` and the placeholders replaced, and `more`.
    pub fn write(
        &self,
        workspace: &Workspace,
        content: &str,
        words: &[(&str, String)],
        more: &str,
    ) {
        let (kind, label) = self.address.split_once('.').expect("TYPE.NAME");
        let is_kept = |line: &&str| attribute(line).is_some_and(|name| !sets(content, name));
        let kept: Vec<_> = self.base.lines().filter(is_kept).collect();
        let kept = kept.join("\n");
        let mut text = format!("resource \"{kind}\" \"{label}\" {{\n{kept}\n{content}\n}}\n{more}");
        for (word, value) in words {
            text = text.replace(word, value);
        }
        workspace.write(&format!("{}.tf", self.address), &text);
    }

    /// Whether any step sets attribute `name`.
    pub(super) fn sets(&self, name: &str) -> bool {
        let contents = [self.base, self.made, self.replaced.unwrap_or_default()];
        contents
            .iter()
            .chain(self.changes)
            .any(|content| sets(content, name))
    }
}

fn attribute(line: &str) -> Option<&str> {
    line.split_whitespace().next()
}

fn sets(content: &str, name: &str) -> bool {
    content.lines().any(|line| attribute(line) == Some(name))
}
