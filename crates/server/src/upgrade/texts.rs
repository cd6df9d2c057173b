//! Texts that both a start and the end of an upgrade use.

use iris_types::Format;

pub(super) fn advice_about_migrations(script: &str) -> String {
    format!(
        "the database lacks tables that the role may not create; give this to psql as its owner:\n{script}"
    )
}

pub(super) fn log_format(format: Format) {
    tracing::info!("the upgrade is finished: the data have format {format}, which earlier versions refuse");
}
