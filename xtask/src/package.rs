//! Builds the Debian package from the files in `deploy/`, and tries it on fresh Debian systems.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::outcome::Outcome;
use crate::{build, prerequisites, process, web};

/// Programs that build the package, each with an argument that shows if it is installed, and its Debian package.
const BUILDING: &[(&str, &str, &str)] =
    &[("dpkg-shlibdeps", "--version", "dpkg-dev"), ("strip", "--version", "binutils")];
/// Further programs that `deploy/test/operations.sh` needs.
const TRYING: &[(&str, &str, &str)] = &[
    ("mmdebstrap", "--version", "mmdebstrap"),
    ("ls", "/usr/bin/pebble", "pebble"),
    ("nginx", "-v", "nginx"),
    ("ip", "-Version", "iproute2"),
    ("pgrep", "--version", "procps"),
    ("curl", "--version", "curl"),
    ("openssl", "version", "openssl"),
    ("node", "--version", "nodejs"),
    ("npm", "--version", "npm"),
    ("chromium", "--version", "chromium"),
    // It makes the browser trust the stand-in for Let's Encrypt.
    ("ls", "/usr/bin/certutil", "libnss3-tools"),
];
/// Files and directories of the repository, and their places in the package.
const CONTENTS: &[(&str, &str)] = &[
    ("deploy/debian/preinst", "DEBIAN/preinst"),
    ("deploy/debian/postinst", "DEBIAN/postinst"),
    ("deploy/debian/prerm", "DEBIAN/prerm"),
    ("deploy/debian/postrm", "DEBIAN/postrm"),
    ("deploy/systemd/iris.service", "lib/systemd/system/iris.service"),
    ("deploy/prometheus", "usr/share/doc/iris/deploy/prometheus"),
    ("deploy/grafana", "usr/share/doc/iris/deploy/grafana"),
    ("docs", "usr/share/doc/iris/docs"),
    ("CHANGELOG.md", "usr/share/doc/iris/CHANGELOG.md"),
    ("LICENSE-MIT", "usr/share/doc/iris/copyright"),
    ("LICENSE-APACHE", "usr/share/doc/iris/LICENSE-APACHE"),
];
/// Succeeds if this user can create the namespaces and the control group in which systemd runs.
const PROBE: &str = "unshare --mount --net --pid --cgroup --fork true \
                     && test -w \"$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)\"";
/// Level of gzip for the package.
const COMPRESSION: &str = "-z6";
/// The same for the package of the test, whose program is large and which is used once.
const TEST_COMPRESSION: &str = "-z1";
const LIMIT: Duration = Duration::from_secs(900);

/// Builds the package with `binary`, or else with a release build, and prints its path.
pub(crate) fn run(root: &Path, binary: Option<&Path>) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = prerequisites::install_programs(BUILDING) {
        return Ok(skipped);
    }
    let binary =
        binary.map_or_else(|| build::shipped_program(root, "iris"), |binary| Ok(binary.to_owned()))?;
    println!(
        "{}",
        write(root, &binary, &process::target_directory(root).join("package"), COMPRESSION)?.display()
    );
    Ok(Outcome::PASSED)
}

/// Runs [`operations`] as a step of the tests.
pub(crate) fn try_out(root: &Path) -> Result<Outcome> {
    operations(root, None)
}

/// Follows the README to a first chat, and runs the commands of `docs/operations.md`. Uses a package of `binary`, or else of
/// a build without optimisation.
pub(crate) fn operations(root: &Path, binary: Option<&Path>) -> Result<Outcome> {
    if !Command::new("sh").args(["-c", PROBE]).stderr(Stdio::null()).status()?.success() {
        let missing =
            "root, with the right to create namespaces and control groups (in Docker: --privileged)";
        return Ok(Outcome::Skipped(missing.to_owned()));
    }
    if let skipped @ Outcome::Skipped(_) = prerequisites::install_programs(&[BUILDING, TRYING].concat()) {
        return Ok(skipped);
    }
    let Some(system) = debian_system(root)? else {
        return Ok(Outcome::Skipped("a minimal Debian 12, which mmdebstrap could not download".to_owned()));
    };
    let binary = binary.map_or_else(|| build::program(root, "iris"), |binary| Ok(binary.to_owned()))?;
    let package =
        write(root, &binary, &process::target_directory(root).join("package-test"), TEST_COMPRESSION)?;
    if web::packages(root)?.is_failed() {
        return Ok(Outcome::FAILED);
    }
    let mut script = Command::new(root.join("deploy/test/operations.sh"));
    script.arg(package).arg(system);
    process::run(script, LIMIT)
}

/// Returns a tar file with a minimal Debian system, which is downloaded once. Returns `None` if that fails.
fn debian_system(root: &Path) -> Result<Option<PathBuf>> {
    let file = process::target_directory(root).join("debian-12.tar");
    if !file.exists() {
        let (unfinished, mut command) =
            (file.with_file_name("debian-unfinished.tar"), Command::new("mmdebstrap"));
        command.args(["--quiet", "--variant=minbase", "--include=systemd,ca-certificates,curl", "bookworm"]);
        command.arg(&unfinished).arg("http://deb.debian.org/debian");
        if process::run(command, LIMIT)?.is_failed() {
            return Ok(None);
        }
        fs::rename(unfinished, &file)?;
    }
    Ok(Some(file))
}

/// Writes the package as the only file of `directory`, and returns its path.
fn write(root: &Path, binary: &Path, directory: &Path, compression: &str) -> Result<PathBuf> {
    if directory.exists() {
        fs::remove_dir_all(directory)?;
    }
    let tree = directory.join("tree");
    for (from, to) in CONTENTS {
        let to = tree.join(to);
        fs::create_dir_all(to.parent().context("a file has no directory")?)?;
        output(Command::new("cp").arg("-r").arg(root.join(from)).arg(to))?;
    }
    for folder in ["usr/bin", "etc/iris"] {
        fs::create_dir_all(tree.join(folder))?;
    }
    let program = tree.join("usr/bin/iris");
    // The names of functions stay, for the report of a defect.
    output(Command::new("strip").args(["--strip-debug", "-o"]).arg(&program).arg(binary))?;
    let version = output(Command::new(&program).arg("--version"))?;
    // In Debian, `~` makes a version such as 1.0.0-rc1 older than 1.0.0.
    let version = version.strip_prefix("iris ").context("the binary is not iris")?.replace('-', "~");
    let architecture = output(Command::new("dpkg").arg("--print-architecture"))?;
    let size = output(Command::new("du").args(["-sk", "."]).current_dir(&tree))?;
    let control = fs::read_to_string(root.join("deploy/debian/control"))?
        .replace("@VERSION@", &version)
        .replace("@ARCHITECTURE@", &architecture)
        .replace("@SIZE@", size.trim_end_matches(['\t', '.']))
        .replace("@LIBRARIES@", &libraries(&program, directory)?);
    fs::write(tree.join("DEBIAN/control"), control)?;
    output(Command::new("chmod").args(["-R", "u=rwX,go=rX"]).arg(&tree))?;
    let package = directory.join(format!("iris_{version}_{architecture}.deb"));
    output(
        Command::new("dpkg-deb")
            .args(["--build", "--root-owner-group", "-Zgzip", compression])
            .arg(&tree)
            .arg(&package),
    )?;
    fs::remove_dir_all(tree)?;
    Ok(package)
}

/// Returns the packages of the libraries that `program` needs, with their least versions.
fn libraries(program: &Path, directory: &Path) -> Result<String> {
    // The tool expects to run in the source of a package.
    let source = directory.join("debian");
    fs::create_dir(&source)?;
    fs::write(source.join("control"), "")?;
    let line = output(Command::new("dpkg-shlibdeps").arg("-O").arg(program).current_dir(directory))?;
    fs::remove_dir_all(source)?;
    Ok(line.strip_prefix("shlibs:Depends=").context("dpkg-shlibdeps names no library")?.to_owned())
}

/// Runs a command that has to succeed, and returns its output without the last line break.
fn output(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| format!("cannot run {command:?}"))?;
    if !output.status.success() {
        bail!("{command:?} has failed: {}", String::from_utf8_lossy(&output.stderr));
    }
    Ok(String::from_utf8(output.stdout)?.trim_end().to_owned())
}
