//! Unpacks a history that was packed with gzip. Without the feature `gzip`, such a file is refused as binary data.

use super::formats::TEXT_MAX;
use std::borrow::Cow;
use std::io::{self, Read};
use synod_types::InvalidValue;

/// The content of a history or a log, which may be packed. The files of a tar archive would read as one log.
pub(crate) fn unpacked(bytes: Cow<'_, [u8]>) -> Result<Cow<'_, [u8]>, InvalidValue> {
    let content = unpacked_within(bytes, TEXT_MAX)?;
    if is_tar(&content) {
        return Err(InvalidValue::new("", "a tar archive", "a history: unpack the archive first"));
    }
    Ok(content)
}

pub(crate) fn is_tar(start: &[u8]) -> bool {
    matches!(start.get(257..263), Some(b"ustar\0" | b"ustar ")) && start[..257].contains(&0)
}

/// The content of a stream, which may be packed.
pub(crate) fn unpacking<'a>(mut input: Box<dyn Read + 'a>) -> io::Result<Box<dyn Read + 'a>> {
    let mut start = Vec::new();
    input.by_ref().take(2).read_to_end(&mut start)?;
    #[cfg(feature = "gzip")]
    if start == [0x1f, 0x8b] {
        return Ok(Box::new(flate2::read::MultiGzDecoder::new(
            io::Cursor::new(start).chain(input),
        )));
    }
    Ok(Box::new(io::Cursor::new(start).chain(input)))
}

/// The content of a file, which may be packed.
///
/// # Errors
/// The file is damaged, or unpacks to more than `limit` bytes.
pub fn unpacked_within(bytes: Cow<'_, [u8]>, limit: usize) -> Result<Cow<'_, [u8]>, InvalidValue> {
    let (found, expected) = match unpack(&bytes, limit + 1) {
        None => return Ok(bytes),
        Some((content, Ok(_))) if content.len() <= limit => return Ok(content.into()),
        Some((_, Err(error))) if error.kind() != io::ErrorKind::OutOfMemory => {
            (format!("a damaged gzip file ({error})"), "a complete one".to_owned())
        }
        Some((content, Err(_))) => (
            format!("that the memory ran out after {} MB were unpacked", content.len() >> 20),
            "enough memory for the whole history".to_owned(),
        ),
        Some((content, _)) => (
            format!("more than {} MB after unpacking", content.len() >> 20),
            format!("{} MB at the most", limit >> 20),
        ),
    };
    Err(InvalidValue::new("", found, expected))
}

/// The start of a file's content, given the start of the file. Of a packed file it returns at most `size` bytes.
pub fn unpacked_start(bytes: &[u8], size: usize) -> Cow<'_, [u8]> {
    unpack(bytes, size).map_or(bytes.into(), |(content, _)| content.into())
}

/// Up to `size` bytes of the content, and the error that ended them, if any. `None` if the file is not packed.
#[cfg(feature = "gzip")]
fn unpack(bytes: &[u8], size: usize) -> Option<(Vec<u8>, io::Result<usize>)> {
    bytes.starts_with(&[0x1f, 0x8b]).then(|| {
        let mut content = Vec::new();
        let decoder = flate2::bufread::MultiGzDecoder::new(bytes);
        let result = decoder.take(size as u64).read_to_end(&mut content);
        (content, result)
    })
}

#[cfg(not(feature = "gzip"))]
fn unpack(_bytes: &[u8], _size: usize) -> Option<(Vec<u8>, io::Result<usize>)> {
    None
}

#[cfg(all(test, feature = "gzip"))]
mod tests {
    use super::*;

    #[test]
    fn the_limit_applies_after_unpacking_and_damage_is_noticed() {
        let text = "0 :invoke :read nil\n".repeat(100);
        let mut packed = Vec::new();
        let mut encoder = flate2::read::GzEncoder::new(text.as_bytes(), Default::default());
        encoder.read_to_end(&mut packed).expect("it is in memory");
        let read = |bytes: &[u8], limit| {
            unpacked_within(bytes.into(), limit).map(|it| it.to_vec()).map_err(|it| it.found)
        };
        assert_eq!(read(&packed, text.len()), Ok(text.clone().into_bytes()));
        assert_eq!(read(&packed.repeat(2), 4_000), Ok(text.repeat(2).into_bytes()));
        assert!(read(&packed, text.len() - 1).is_err_and(|it| it.ends_with("after unpacking")));
        let mut wrong_sum = packed.clone();
        wrong_sum[packed.len() - 8] ^= 1;
        for damaged in [&packed[..packed.len() - 9], &wrong_sum] {
            assert!(read(damaged, 4_000).is_err_and(|it| it.starts_with("a damaged gzip file")));
        }
        assert_eq!(*unpacked_start(&packed[..packed.len() - 9], 9), *b"0 :invoke");
    }
}
