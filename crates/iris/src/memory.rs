//! Selects jemalloc as the memory allocator of the process.
//!
//! One thread allocates the small objects of a message and another thread frees them. Memory that a flush frees has to
//! return to the operating system. jemalloc does both at a fraction of the cost of the C library's allocator.

use tikv_jemallocator::Jemalloc;

#[global_allocator]
static ALLOCATOR: Jemalloc = Jemalloc;

/// Options of jemalloc, which reads this variable before `main`. `_RJEM_MALLOC_CONF` in the environment overrides them.
///
/// - A background thread returns freed pages within 200 ms, also when nothing else runs. At full load, flushes and
///   merges free hundreds of megabytes a second.
/// - There are few arenas, because none can use the free pages of another one.
/// - Large allocations get no extra page for a random offset, which would add a quarter to each block of 16 KiB.
/// - Huge pages make the memory tables faster: a message touches dozens of cache lines in different places, and with
///   small pages the address translation costs as much as the access.
#[expect(unsafe_code, reason = "the name that jemalloc looks for; nothing else has it")]
// SAFETY: jemalloc declares the symbol as `const char *` and reads a string that ends with a zero. This value is a
// pointer to such a string, which lives as long as the process. No other definition of the name exists.
#[unsafe(export_name = "_rjem_malloc_conf")]
static MALLOC_CONF: Option<&'static u8> =
    c"background_thread:true,dirty_decay_ms:200,muzzy_decay_ms:0,narenas:2,cache_oblivious:false,thp:always,metadata_thp:auto"
        .to_bytes_with_nul()
        .first();
