//! The releases whose binaries run beside this version.

use std::path::PathBuf;

use iris_types::Format;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Release {
    /// Environment variable that names the binary.
    variable: &'static str,
    /// The version that the binary prints.
    pub(super) version: &'static str,
    pub(super) format: Format,
}

impl Release {
    pub(super) const LATEST: Self =
        Self { variable: "IRIS_PREVIOUS", version: "0.3.0", format: Format::RELEASED };
    /// Only this binary shows that nothing of a later format gets into data of the first one, or to its nodes and clients.
    pub(super) const V0_2: Self =
        Self { variable: "IRIS_RELEASE_0_2", version: "0.1.0", format: Format::FIRST };

    pub(super) fn program(self) -> PathBuf {
        let missing =
            || panic!("set {} to the release's binary, or run `cargo xtask test --full`", self.variable);
        std::env::var_os(self.variable).unwrap_or_else(missing).into()
    }

    /// Returns the section that gives nodes on PostgreSQL a file store, if the release has files.
    pub(super) fn files_section(self, directory: &str) -> String {
        if self.format >= Format::FILES {
            format!("[files]\ndirectory = '{directory}'\n")
        } else {
            String::new()
        }
    }
}

/// Makes a test for each release of each of these functions.
macro_rules! from_each_release {
    ($($test:ident,)+) => {
        $(mod $test {
            #[test]
            fn from_latest() {
                super::$test(super::Release::LATEST);
            }

            #[test]
            fn from_0_2() {
                super::$test(super::Release::V0_2);
            }
        })+
    };
}
pub(super) use from_each_release;
