//! Tests of the lock manager.

mod designs;
mod detector;
mod fixture;
mod robust;
mod rules;
mod seeds;
mod waits;
