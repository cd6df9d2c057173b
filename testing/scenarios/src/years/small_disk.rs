//! A small disk in memory, which a test can fill. It is mounted in a namespace of its own, so that no root is needed.

use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use super::process::Process;

/// Moves the folder `$1` to the disk, fills that up to 4 %, and moves the folder back. After each stage it prints a line, and
/// reads one. It fills in pieces that are smaller than the server's reserve, because the server may take room meanwhile.
/// The disk is so large that the rest holds the segment of the log which a start needs, as the reserve of a real disk does.
const SCRIPT: &str = r#"set -e
mkdir "$1.disk"
mount -t tmpfs -o "size=$(($(du -sm "$1" | cut -f1) + 1000))m" disk "$1.disk"
mv "$1" "$1.disk/data"
mkdir "$1"
mount --bind "$1.disk/data" "$1"
echo; read -r _
filled=0
while left=$(($(stat -f -c '(%a - %b / 25) * %S' "$1"))) && [ "$left" -gt 0 ]; do
    piece=$((left < 8000000 ? left : 8000000))
    fallocate --offset "$filled" --length "$piece" "$1.disk/filler"
    filled=$((filled + piece))
done
echo; read -r _
umount "$1"
mv -T "$1.disk/data" "$1"
umount "$1.disk"
rmdir "$1.disk"
echo"#;

pub(super) struct SmallDisk(Process);

impl SmallDisk {
    /// Moves `folder` to a new disk. Only processes in [`Self::namespace`] see its contents.
    pub(super) fn under(folder: &Path) -> Result<Self> {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "sh", "-c", SCRIPT, "sh"]).arg(folder);
        let mut disk = Self(Process(command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?));
        disk.wait()?;
        Ok(disk)
    }

    /// Returns the id of a process in the disk's namespace.
    pub(super) fn namespace(&self) -> u32 {
        self.0.0.id()
    }

    /// Leaves less room than a server keeps in reserve.
    pub(super) fn fill(&mut self) -> Result<()> {
        self.next_stage()
    }

    /// Moves the folder back from the filled disk.
    pub(super) fn remove(mut self) -> Result<()> {
        self.next_stage()
    }

    fn next_stage(&mut self) -> Result<()> {
        self.0.0.stdin.as_mut().context("no input")?.write_all(b"\n")?;
        self.wait()
    }

    fn wait(&mut self) -> Result<()> {
        let length =
            BufReader::new(self.0.0.stdout.as_mut().context("no output")?).read_line(&mut String::new())?;
        ensure!(length > 0, "the small disk has failed; without user namespaces, give --without full-disk");
        Ok(())
    }
}
