//! The parts of `Core` and `Wire` that are the same in all built-in protocols.

use super::describe::{Details, FactTable, Kinds, OptionTable};

/// Associated types for which the protocol has a type of the same name.
macro_rules! own_types {
    ($($name:ident),+) => { $(type $name = $name;)+ };
}
pub(crate) use own_types;

/// The items of `Wire` that follow from the derive `DescribeMessages`.
macro_rules! described_kinds {
    () => {
        const KINDS: &'static [&'static str] = Self::NAMES;

        fn kind(&self) -> usize {
            self.place()
        }

        fn is_reply(&self) -> bool {
            Self::DESCRIBED[self.place()].reply
        }
    };
}
pub(crate) use described_kinds;

/// The items of `Core` that show a node. The module has `View::of`, `weight` and a [`summary`].
macro_rules! shown_by {
    ($module:ident) => {
        const GLANCE: &'static [&'static str] = $module::SUMMARY;

        fn view(&self) -> Self::View {
            $module::View::of(self)
        }

        fn glance(&self, out: &mut Vec<f64>) {
            $module::summary(self, out);
        }

        fn weight(&self) -> usize {
            $module::weight(self)
        }
    };
}
pub(crate) use shown_by;

/// The items of `Core` that check and choose options. The options have `first_invalid`, and the
/// function chooses a test setup.
macro_rules! set_up_by {
    ($setup:path) => {
        fn check_options(
            options: &Self::Options,
            nodes: usize,
        ) -> Result<(), $crate::base::InvalidValue> {
            options.first_invalid(nodes).map_or(Ok(()), Err)
        }

        fn ground(
            mutant: Option<&str>,
            pace: $crate::base::Pace,
            rng: &mut $crate::base::Draws,
        ) -> $crate::base::TestSetup {
            $setup(mutant, pace, rng)
        }
    };
}
pub(crate) use set_up_by;

/// Declares the summary of a node from a list of named numbers: the function `summary`, which
/// writes the numbers, and `SUMMARY`, which has their names in the same order.
macro_rules! summary {
    (
        $(#[$doc:meta])*
        fn summary $(<$m:ident: $bound:path>)? ($node:ident: &$type:ty) {
            $(let $pattern:pat = $local:expr;)*
            [$($name:ident: $value:expr,)+]
        }
    ) => {
        pub(super) const SUMMARY: &[&str] = &[$(stringify!($name)),+];

        $(#[$doc])*
        pub(super) fn summary $(<$m: $bound>)? ($node: &$type, out: &mut Vec<f64>) {
            $(let $pattern = $local;)*
            out.extend([$($value as f64),+]);
        }
    };
}
pub(crate) use summary;

impl Details {
    /// The descriptions of a protocol's options, messages, roles and facts.
    pub(crate) fn of<O: OptionTable, M: Kinds, R: Kinds, F: FactTable>() -> Details {
        Details {
            options: O::DESCRIBED.to_vec(),
            messages: M::DESCRIBED.to_vec(),
            roles: R::DESCRIBED.to_vec(),
            facts: F::FACTS.to_vec(),
            ..Details::default()
        }
    }
}
