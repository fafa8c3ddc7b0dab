//! Generated providers under Terraform, against the one real server of `.ci/run`.

mod import;
mod own_document;
mod sweeper;
mod zones;

#[path = ""]
mod builds {
    mod installed;
}
