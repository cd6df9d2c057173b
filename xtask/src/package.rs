//! Builds the Debian packages from the files in `deploy/`, and tries that of the server on fresh Debian systems.

use std::fs;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::outcome::Outcome;
use crate::{build, chaos, prerequisites, process, tools, web};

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
    ("deploy/systemd/iris-gateway@.service", "lib/systemd/system/iris-gateway@.service"),
    ("deploy/prometheus", "usr/share/doc/iris/deploy/prometheus"),
    ("deploy/grafana", "usr/share/doc/iris/deploy/grafana"),
    ("docs", "usr/share/doc/iris/docs"),
    ("CHANGELOG.md", "usr/share/doc/iris/CHANGELOG.md"),
    ("LICENSE-MIT", "usr/share/doc/iris/copyright"),
    ("LICENSE-APACHE", "usr/share/doc/iris/LICENSE-APACHE"),
];
/// The same for the package `iris-database`, which also gets Patroni.
const DATABASE_CONTENTS: &[(&str, &str)] = &[
    ("deploy/database/postinst", "DEBIAN/postinst"),
    ("deploy/database/prerm", "DEBIAN/prerm"),
    ("deploy/database/iris-etcdctl", "usr/bin/iris-etcdctl"),
    ("deploy/database/iris-patronictl", "usr/bin/iris-patronictl"),
    ("deploy/database/repair.py", "usr/lib/iris-database/repair.py"),
    ("deploy/systemd/iris-database-repair.service", "lib/systemd/system/iris-database-repair.service"),
    ("deploy/systemd/iris-database-repair.timer", "lib/systemd/system/iris-database-repair.timer"),
    ("deploy/systemd/iris-etcd.service", "lib/systemd/system/iris-etcd.service"),
    ("deploy/systemd/iris-patroni.service", "lib/systemd/system/iris-patroni.service"),
];
/// Beginnings of the names that the package takes from an installation of Patroni. They are plain Python. The other libraries
/// come from Debian, so that they fit its version of Python and get its updates.
const FROM_PYPI: [&str; 2] = ["patroni", "ydiff"];
/// The cause for which that package is not built.
pub(crate) const NO_PATRONI: &str = "Patroni from PyPI, which pip could not install";
pub(crate) const NO_DEBIAN: &str = "a minimal Debian, which mmdebstrap could not download";
pub(crate) const DEBIAN_12: &str = "bookworm";
pub(crate) const DEBIAN_13: &str = "trixie";
/// Succeeds if this user can create the namespaces and the control group in which systemd runs.
const PROBE: &str = "unshare --mount --net --pid --cgroup --fork true \
                     && test -w \"$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)\"";
/// Level of gzip for the package.
const COMPRESSION: &str = "-z6";
/// The same for the package of the test, whose program is large and which is used once.
pub(crate) const TEST_COMPRESSION: &str = "-z1";
const LIMIT: Duration = Duration::from_secs(900);

/// Builds the package with `binary`, or else with a release build, and prints its path. Does the same for the package
/// `iris-database` if it is asked for.
pub(crate) fn run(root: &Path, binary: Option<&Path>, with_database: bool) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = prerequisites::install_programs(BUILDING) {
        return Ok(skipped);
    }
    let binary =
        binary.map_or_else(|| build::shipped_program(root, "iris"), |binary| Ok(binary.to_owned()))?;
    let package = write(root, &binary, &process::target_directory(root).join("package"), COMPRESSION)?;
    println!("{}", package.display());
    if with_database {
        let Some(database) = write_database(root, &package)? else {
            return Ok(Outcome::Skipped(NO_PATRONI.to_owned()));
        };
        println!("{}", database.display());
    }
    Ok(Outcome::PASSED)
}

/// Runs [`operations`] as a step of the tests.
pub(crate) fn try_out(root: &Path) -> Result<Outcome> {
    operations(root, None)
}

/// Follows the README to a first chat, and runs the commands of `docs/operate/operations.md`. Uses a package of `binary`, or else of
/// a build without optimisation.
pub(crate) fn operations(root: &Path, binary: Option<&Path>) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = prepare_test(TRYING)? {
        return Ok(skipped);
    }
    let Some(system) = debian_system(root, DEBIAN_12, "")? else {
        return Ok(Outcome::Skipped(NO_DEBIAN.to_owned()));
    };
    let binary = binary.map_or_else(|| build::program(root, "iris"), |binary| Ok(binary.to_owned()))?;
    let package =
        write(root, &binary, &process::target_directory(root).join("package-test"), TEST_COMPRESSION)?;
    if web::packages(root)?.is_failed() {
        return Ok(Outcome::FAILED);
    }
    let mut script = tools::command(root, root.join("deploy/test/operations.sh"));
    script.arg(package).arg(system);
    process::run(script, LIMIT)
}

/// Checks that this user can start machines in namespaces, and installs the missing `programs` of a test that does so.
pub(crate) fn prepare_test(programs: &[(&str, &str, &str)]) -> Result<Outcome> {
    if !Command::new("sh").args(["-c", PROBE]).stderr(Stdio::null()).status()?.success() {
        let missing =
            "root, with the right to create namespaces and control groups (in Docker: --privileged)";
        return Ok(Outcome::Skipped(missing.to_owned()));
    }
    Ok(prerequisites::install_programs(&[BUILDING, programs].concat()))
}

/// Returns a tar file with a minimal Debian system and further `packages`, which is downloaded once. Returns `None` if that
/// fails.
pub(crate) fn debian_system(root: &Path, release: &str, packages: &str) -> Result<Option<PathBuf>> {
    let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one(packages);
    let file = process::target_directory(root).join(format!("debian-{release}-{hash:016x}.tar"));
    if !file.exists() {
        let unfinished = file.with_extension("unfinished.tar");
        let mut command = Command::new("mmdebstrap");
        command.args(["--verbose", "--variant=minbase"]);
        command.arg(format!("--include=systemd,ca-certificates,curl,{packages}")).arg(release);
        command.arg(&unfinished).arg("http://deb.debian.org/debian");
        if process::run_build(command)?.is_failed() {
            return Ok(None);
        }
        fs::rename(unfinished, &file)?;
    }
    Ok(Some(file))
}

/// Writes the package as the only file of `directory`, and returns its path.
pub(crate) fn write(root: &Path, binary: &Path, directory: &Path, compression: &str) -> Result<PathBuf> {
    if directory.exists() {
        fs::remove_dir_all(directory)?;
    }
    let tree = directory.join("tree");
    CONTENTS.iter().try_for_each(|(from, to)| copy(&root.join(from), &tree.join(to)))?;
    for folder in ["usr/bin", "etc/iris", "etc/iris-gateway"] {
        fs::create_dir_all(tree.join(folder))?;
    }
    let program = tree.join("usr/bin/iris");
    // The names of functions stay, for the report of a defect.
    output(Command::new("strip").args(["--strip-debug", "-o"]).arg(&program).arg(binary))?;
    let version = output(Command::new(&program).arg("--version"))?;
    // In Debian, `~` makes a version such as 1.0.0-rc1 older than 1.0.0.
    let version = version.strip_prefix("iris ").context("the binary is not iris")?.replace('-', "~");
    let control = fs::read_to_string(root.join("deploy/debian/control"))?;
    let control = control.replace("@LIBRARIES@", &libraries(&program, directory)?);
    pack(&tree, "iris", &control, &version, compression)
}

/// Writes the package `iris-database` beside `package`, with the same version, and returns its path. Returns `None` if
/// Patroni cannot be installed.
pub(crate) fn write_database(root: &Path, package: &Path) -> Result<Option<PathBuf>> {
    if let Outcome::Skipped(_) =
        prerequisites::install_programs(&[("ls", "/usr/lib/python3/dist-packages/pip", "python3-pip")])
    {
        return Ok(None);
    }
    let Some(patroni) = chaos::install_patroni(root)? else { return Ok(None) };
    let tree = package.with_file_name("tree");
    DATABASE_CONTENTS.iter().try_for_each(|(from, to)| copy(&root.join(from), &tree.join(to)))?;
    let names = fs::read_dir(&patroni)?.flatten().filter_map(|entry| entry.file_name().into_string().ok());
    let libraries = names.filter(|name| FROM_PYPI.iter().any(|start| name.starts_with(start)));
    for name in libraries.chain(["bin/patroni", "bin/patronictl"].map(str::to_owned)) {
        copy(&patroni.join(&name), &tree.join("usr/lib/iris-database").join(name))?;
    }
    // Compiled files name the directory of this build.
    output(Command::new("find").arg(&tree).args([
        "-name",
        "__pycache__",
        "-prune",
        "-exec",
        "rm",
        "-r",
        "{}",
        "+",
    ]))?;
    let version = output(Command::new("dpkg-deb").arg("--field").arg(package).arg("Version"))?;
    let control = fs::read_to_string(root.join("deploy/database/control"))?;
    pack(&tree, "iris-database", &control, &version, COMPRESSION).map(Some)
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to.parent().context("a file has no directory")?)?;
    output(Command::new("cp").arg("-r").arg(from).arg(to)).map(drop)
}

/// Replaces the directory `tree` by the package `name` with its files, and returns the path of that.
fn pack(tree: &Path, name: &str, control: &str, version: &str, compression: &str) -> Result<PathBuf> {
    let architecture = output(Command::new("dpkg").arg("--print-architecture"))?;
    let size = output(Command::new("du").args(["-sk", "."]).current_dir(tree))?;
    let control = control
        .replace("@VERSION@", version)
        .replace("@ARCHITECTURE@", &architecture)
        .replace("@SIZE@", size.trim_end_matches(['\t', '.']));
    fs::write(tree.join("DEBIAN/control"), control)?;
    output(Command::new("chmod").args(["-R", "u=rwX,go=rX"]).arg(tree))?;
    let package = tree.with_file_name(format!("{name}_{version}_{architecture}.deb"));
    output(
        Command::new("dpkg-deb")
            .args(["--build", "--root-owner-group", "-Zgzip", compression])
            .arg(tree)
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
    // Debian's libraries come first, because a compiler from elsewhere brings its own, which are in no package.
    let architecture = output(Command::new("dpkg-architecture").arg("-qDEB_HOST_MULTIARCH"))?;
    let mut command = Command::new("dpkg-shlibdeps");
    command.args(["-O", &format!("-l/lib/{architecture}")]).arg(program).current_dir(directory);
    let line = output(&mut command)?;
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
