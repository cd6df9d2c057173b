//! The storage of the simulated server, on a simulated disk. Its data remains when the server process ends.

use std::sync::{Arc, Mutex, PoisonError};

use iris_store::keys::{DataKey, KeyEpoch};
use iris_store::{Engine, encryption};
use iris_store_local::simulated::Call;
use iris_store_local::{Config, Disk, DiskError, LocalEngine, SimDisk};

use crate::Options;
use crate::observed_logs::{ObservedChunks, ObservedLogs};
use crate::removals::TextsInRuns;

/// The simulated disk, and everything that is needed to open the storage on it.
pub(crate) struct Storage {
    pub(crate) disk: SimDisk,
    config: Config,
    key: Option<DataKey>,
    doubts_per_cent: u8,
    /// Random generator for the nonces of encrypted registers.
    nonces: Arc<Mutex<fastrand::Rng>>,
    /// Number of changes of the disk at which the power is cut, if a power cut is planned.
    power_cut_after: Option<u64>,
    is_bounded: bool,
    /// `true` if the disk had a limited capacity at some time since the server process was started.
    was_bounded: bool,
    /// `true` if a call of the disk was made to fail since the last restart. This may explain why the server does not
    /// start.
    pub(crate) is_faulty: bool,
    /// `None` in worlds that do not wait for the purge.
    pub(crate) texts: Option<TextsInRuns>,
}

/// The opened storage of the simulated server.
pub(crate) struct Opened {
    pub(crate) local: LocalEngine,
    pub(crate) engine: Engine,
    pub(crate) observed: ObservedChunks,
}

impl Storage {
    pub(crate) fn new(seed: u64, options: &Options) -> Self {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut store_id = [0; 16];
        random.fill(&mut store_id);
        let mut key = [0; 32];
        random.fill(&mut key);
        Self {
            disk: SimDisk::new(random.u64(..)),
            config: Config { reserve_bytes: 64 * 1_024, ..Config::small(store_id) },
            key: options.sealed.then(|| DataKey::new(key, KeyEpoch(1))),
            doubts_per_cent: options.doubts_per_cent,
            nonces: Arc::new(Mutex::new(random)),
            power_cut_after: None,
            is_bounded: false,
            was_bounded: false,
            is_faulty: false,
            texts: options.purges.then(TextsInRuns::default),
        }
    }

    /// Opens the storage of the simulated server.
    pub(crate) fn open(&self, seed: u64) -> Result<Opened, String> {
        let disk: Arc<dyn Disk> = Arc::new(self.disk.clone());
        let local = LocalEngine::open(disk, self.config.clone()).map_err(|error| error.to_string())?;
        let mut engine = self.encrypted(local.engine())?;
        if let Some(texts) = &self.texts {
            engine = texts.observe(engine);
        }
        let observed = ObservedChunks::default();
        let logs = Arc::new(ObservedLogs::new(engine.logs, observed.clone(), seed, self.doubts_per_cent));
        Ok(Opened { local, engine: Engine { logs, ..engine }, observed })
    }

    /// Plans a power cut after this number of further changes of the disk.
    pub(crate) fn cut_power_soon(&mut self, changes: u64) {
        let number = self.disk.counters().changes + changes;
        self.power_cut_after = Some(number);
        self.disk.cut_power_after(number);
    }

    /// Returns `true` if the power was cut.
    pub(crate) fn is_power_off(&self) -> bool {
        self.power_cut_after.is_some_and(|number| self.disk.counters().changes >= number)
    }

    /// Returns `true` if a power cut is planned or has happened.
    pub(crate) fn is_power_cut_planned(&self) -> bool {
        self.power_cut_after.is_some()
    }

    /// Sets the capacity of the disk in bytes. `None` removes the limit.
    pub(crate) fn set_capacity(&mut self, bytes: Option<u64>) {
        self.is_bounded = bytes.is_some();
        self.was_bounded |= self.is_bounded;
        self.disk.set_capacity(bytes);
    }

    /// Returns `true` if a simulated fault of the disk may be the reason for which the storage cannot be opened.
    pub(crate) fn explains_refused_start(&self) -> bool {
        self.is_power_off() || self.is_faulty || self.was_bounded
    }

    pub(crate) fn fail_next(&mut self, call: Call) {
        self.is_faulty = true;
        self.disk.fail_next(call, DiskError::Io("EIO".to_owned()));
    }

    /// Restarts the disk after the server process has ended. If `power` is `true`, simulates a power cut, which loses
    /// data that was not synced.
    pub(crate) fn restart(&mut self, power: bool) {
        if power {
            self.disk.crash();
        } else {
            self.disk.kill();
        }
        self.power_cut_after = None;
        self.is_faulty = false;
        self.was_bounded = self.is_bounded;
    }

    /// Returns the names of all files that contain `needle`.
    pub(crate) fn files_with(&self, needle: &[u8]) -> Vec<String> {
        let holds = |(name, length): &(String, u64)| {
            let mut content = vec![0; usize::try_from(*length).unwrap_or(0)];
            let read = self.disk.open(name).and_then(|file| file.read_at(0, &mut content));
            read.is_ok() && content.windows(needle.len()).any(|window| window == needle)
        };
        self.disk.files().into_iter().filter(holds).map(|(name, _)| name).collect()
    }

    fn encrypted(&self, engine: Engine) -> Result<Engine, String> {
        let Some(key) = &self.key else { return Ok(engine) };
        let nonces = Arc::clone(&self.nonces);
        let fill = move |buffer: &mut [u8]| {
            nonces.lock().unwrap_or_else(PoisonError::into_inner).fill(buffer);
        };
        encryption::encrypt(engine, key, Arc::new(fill)).map_err(|error| error.to_string())
    }
}
