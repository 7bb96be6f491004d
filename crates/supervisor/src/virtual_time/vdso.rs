//! A replacement for the vDSO, the small library through which programs read the real clock.
//!
//! Without a vDSO, reading the clock would cause half of all stops. This one reads a *lease*: a word
//! in the program's memory that holds the time and a number of readings. When these are used up, it
//! makes the system call, so the supervisor still sees a loop that watches the clock.

use nix::libc;

/// The word that lets a program read the clock from `time` on, for less than `LEASE_NANOS`.
pub fn lease(time: u64) -> u64 {
    time << 4 | 15
}

/// An ELF library with the one function `__vdso_clock_gettime`. `origins` has what the clocks with
/// the ids 0 to 7 show at time 0.
pub fn image(lease_address: u64, origins: [u64; 8]) -> Vec<u8> {
    let pair = |low: u32, high: u32| u64::from(low) | u64::from(high) << 32;
    let words =
        |words: &[u64]| words.iter().flat_map(|word| word.to_le_bytes()).collect::<Vec<_>>();
    let segment = |kind, start, size| {
        words(&[pair(kind, libc::PF_R | libc::PF_X), start, start, start, size, size, 8])
    };
    #[rustfmt::skip]
    let parts = [
        // 64 bits, little-endian, version 1
        (0, b"\x7fELF\x02\x01\x01".to_vec()),
        // A library for x86-64, no entry point, a header of 64 bytes, 2 segments of 56 bytes
        (16, words(&[pair(3 | 62 << 16, 1), 0, SEGMENTS, 0, pair(0, 64 | 56 << 16), 2])),
        (SEGMENTS, [segment(libc::PT_LOAD, 0, 4096), segment(libc::PT_DYNAMIC, DYNAMIC, HASH - DYNAMIC)].concat()),
        // DT_HASH, DT_STRTAB, DT_SYMTAB, DT_STRSZ, DT_SYMENT, DT_SONAME
        (DYNAMIC, words(&[4, HASH, 5, NAMES, 6, SYMBOLS, 10, CODE - NAMES, 11, 24, 14, 22])),
        // DT_VERSYM, DT_VERDEF, DT_VERDEFNUM. Go needs versions.
        (DYNAMIC + 6 * 16, words(&[0x6fff_fff0, VERSIONS, 0x6fff_fffc, VERSIONS + 8, 0x6fff_fffd, 1])),
        // One bucket and two symbols. The bucket holds symbol 1.
        (HASH, words(&[pair(1, 2), 1])),
        // Symbol 0 is empty. Symbol 1 has the name at 1, and is a global function in section 1.
        (SYMBOLS + 24, words(&[pair(1, 0x12 | 1 << 16), CODE, DATA - CODE])),
        // Symbol 1 has version 2. Its definition follows, with the hash of its name, which is at 38.
        (VERSIONS, words(&[2 << 16, pair(1, 2 | 1 << 16), pair(0x03ae_75f6, 20), pair(0, 38)])),
        (NAMES, b"\0__vdso_clock_gettime\0linux-vdso.so.1\0LINUX_2.6".to_vec()),
        (CODE, CLOCK_GETTIME.concat()),
        (DATA, [words(&[lease_address]), words(&origins)].concat()),
    ];
    let mut image = Vec::new();
    for (start, bytes) in parts {
        image.resize(start as usize, 0);
        image.extend(bytes);
    }
    image
}

pub const LEASE_NANOS: u64 = 1000;
/// The latest time that fits into a lease, with room to spare: about 18 years.
pub const CLOCK_MAX: u64 = 1 << 59;

// Where the parts of the image start.
const SEGMENTS: u64 = 64;
const DYNAMIC: u64 = SEGMENTS + 2 * 56;
const HASH: u64 = DYNAMIC + 10 * 16;
const SYMBOLS: u64 = HASH + 24;
const VERSIONS: u64 = SYMBOLS + 2 * 24;
const NAMES: u64 = VERSIONS + 40;
const CODE: u64 = NAMES + 48;
const DATA: u64 = CODE + 72;

/// The clock's id is in edi, and the address of the result in rsi.
#[rustfmt::skip]
const CLOCK_GETTIME: [&[u8]; 21] = [
    b"\x83\xff\x07",                 // cmp edi, 7
    b"\x77\x37",                     // ja call
    b"\x48\x8d\x15\x3c\x00\x00\x00", // lea rdx, [DATA]
    b"\x48\x8b\x0a",                 // mov rcx, [rdx]
    b"\x48\x8b\x01",                 // mov rax, [rcx]: the lease
    b"\xa8\x0f",                     // test al, 15
    b"\x74\x26",                     // jz call
    b"\x48\x81\x01\xcf\x03\x00\x00", // add qword [rcx], 61 * 16 - 1: 61 ns later, one reading fewer
    b"\x48\xc1\xe8\x04",             // shr rax, 4
    b"\x89\xff",                     // mov edi, edi
    b"\x48\x03\x44\xfa\x08",         // add rax, [rdx + 8 * rdi + 8]: the origin
    b"\x31\xd2",                     // xor edx, edx
    b"\xb9\x00\xca\x9a\x3b",         // mov ecx, 1000000000
    b"\x48\xf7\xf1",                 // div rcx
    b"\x48\x89\x06",                 // mov [rsi], rax: seconds
    b"\x48\x89\x56\x08",             // mov [rsi + 8], rdx: nanoseconds
    b"\x31\xc0",                     // xor eax, eax
    b"\xc3",                         // ret
    b"\xb8\xe4\x00\x00\x00",         // call: mov eax, SYS_clock_gettime
    b"\x0f\x05",                     // syscall
    b"\xc3",                         // ret
];
