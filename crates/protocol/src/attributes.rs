//! The tagged fields with the attributes of a message. [`iris_types::attributes`] has their layout.
//!
//! Most items of batches have no tagged fields, so a message with attributes gets a frame of its own.

use iris_types::{Attributes, Body, InvalidAttributes};

use crate::wire::{DecodeError, Reader};

/// Appends the attributes of `body` as tagged fields.
pub(crate) fn put_attributes(out: &mut Vec<u8>, body: &Body) {
    if body.has_attributes() {
        out.extend(body.attributes().encode());
    }
}

/// Returns the number of bytes that [`put_attributes`] appends.
pub(crate) fn attributes_len(body: &Body) -> usize {
    if body.has_attributes() { body.attributes().encode().len() } else { 0 }
}

/// Reads the tagged fields, up to the end of the payload. The inner error is that of a malformed attribute.
pub(crate) fn read_attributes(
    reader: Reader<'_>,
) -> Result<Result<Attributes, InvalidAttributes>, DecodeError> {
    let mut attributes = Attributes::new();
    let mut result = Ok(());
    reader.finish_with(|tag, field| {
        result = result.and(attributes.read_field(tag, field));
        Ok(())
    })?;
    Ok(result.map(|()| attributes))
}

/// Reads the tagged fields at the end of a frame from a server, and gives `body` the attributes among them.
pub(crate) fn finish_body(reader: Reader<'_>, body: &mut Body) -> Result<(), DecodeError> {
    if !reader.is_empty() {
        let attributes = read_attributes(reader)?.map_err(|_| DecodeError::Value)?;
        *body = body.clone().with_attributes(attributes);
    }
    Ok(())
}
