//! Writes the mapping and its overlay during `--fix`, while a user or another run may change them too.

use crate::cli::whole_file;
use crate::source;
use gen_input::yaml_edit;
use gen_live::{Draft, Files, OVERLAY};
use std::cell::RefCell;
use std::path::Path;

pub struct SharedMapping<'a> {
    path: &'a Path,
    /// The mapping and the overlay as this run knows them: without the changes of others.
    own: RefCell<[String; 2]>,
}

impl<'a> SharedMapping<'a> {
    pub fn new(path: &'a Path, mapping: Option<&str>, overlay: Option<&str>) -> Self {
        let own = [mapping, overlay].map(|text| text.unwrap_or_default().to_owned());
        let own = own.into();
        Self { path, own }
    }

    /// Makes this run's latest change in the files as they are now.
    pub fn save(
        &self,
        (mapping, overlay): &Files,
        is_valid: impl Fn(&Draft) -> bool,
    ) -> Result<(), String> {
        let _turn = whole_file::take_turn(self.path);
        let [own_mapping, own_overlay] = &mut *self.own.borrow_mut();
        if let Some(overlay) = overlay {
            let path = self.path.with_file_name(OVERLAY);
            whole_file::rewrite(&path, &merged(&path, own_overlay, overlay)?)?;
            overlay.clone_into(own_overlay);
        }
        let text = merged(self.path, own_mapping, mapping)?;
        let draft = Draft {
            mapping: &text,
            overlay: None,
            change: None,
        };
        if text != *mapping && !is_valid(&draft) {
            return Err(conflict(self.path));
        }
        whole_file::rewrite(self.path, &text)?;
        mapping.clone_into(own_mapping);
        Ok(())
    }
}

fn merged(path: &Path, before: &str, after: &str) -> Result<String, String> {
    let present = match path.exists() {
        true => source::read_text(path).map_err(|fault| fault.message)?,
        false => String::new(),
    };
    yaml_edit::rebase(before, after, &present).ok_or_else(|| conflict(path))
}

fn conflict(path: &Path) -> String {
    format!(
        "`{}` was changed during the run, and the new lines do not fit it; run the test again",
        path.display()
    )
}
