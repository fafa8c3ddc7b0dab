//! Generated providers on the real terraform, against real servers of the APIs they are for.

mod airflow;
mod alertmanager;
mod core_objects;
mod lxd;
mod prefect;
mod prefect_own_document;
mod prefect_without_mapping;
mod unleash;
