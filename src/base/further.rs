//! Options and mutants that a core gains after its release. Its `Options` and its enum of mutants cannot grow: that
//! would break programs which write a struct literal or match on a mutant.
//!
//! A core declares them in [`Core::FURTHER`]. This module takes them out of a scenario's `options`, and adds them to
//! descriptions and errors. The core finds their values in its `Context` at the start, and in its `Cluster`.

use super::core::Core;
use super::describe::{Named, OptionInfo, OptionTable};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Map, Value};
use synod_types::InvalidValue;

/// A struct with the further options of a core whose own options are `O`.
pub(crate) trait FurtherOptions<O>: OptionTable + Serialize + DeserializeOwned {
    /// Checks them against the core's own options. A core whose own options are private can copy them there.
    fn join(&self, own: &mut O) -> Result<(), InvalidValue>;
}

/// What a core offers beside its own options `O`.
pub struct Further<O> {
    options: &'static [OptionInfo],
    /// All mutants, if there are further ones. Otherwise empty.
    mutants: &'static [Named],
    /// Checks the given options, and adds the defaults of the others.
    complete: fn(Value, &mut O) -> Result<Value, InvalidValue>,
}

impl<O> Further<O> {
    pub(crate) const NONE: Further<O> =
        Further { options: &[], mutants: &[], complete: |given, _| Ok(given) };

    /// Adds the fields of `T` as options.
    pub(crate) const fn with_options<T: FurtherOptions<O>>(self) -> Further<O> {
        let complete = |given, own: &mut O| {
            let further: T = InvalidValue::read(given)?;
            further.join(own)?;
            Ok(serde_json::to_value(further).unwrap_or_default())
        };
        Further { options: T::DESCRIBED, complete, ..self }
    }

    /// Gives the option `mutant` these choices: the core's own mutants, and then the further ones.
    pub(crate) const fn with_mutants(self, mutants: &'static [Named]) -> Further<O> {
        Further { mutants, ..self }
    }

    /// The names of all mutants, if there are further ones.
    pub(crate) fn mutants(&self) -> Option<Vec<String>> {
        let names = self.mutants.iter().map(|mutant| mutant.name.to_owned());
        (!self.mutants.is_empty()).then(|| names.collect())
    }

    /// Adds to the descriptions of the core's own options. Each further one comes last in its group.
    pub(crate) fn describe(&self, described: &mut Vec<OptionInfo>) {
        for option in self.options {
            let last = described.iter().rposition(|other| other.group == option.group);
            described.insert(last.map_or(described.len(), |last| last + 1), *option);
        }
        let mutant = described.iter_mut().find(|option| option.name == "mutant");
        if let Some(mutant) = mutant.filter(|_| !self.mutants.is_empty()) {
            mutant.choices = self.mutants;
        }
    }

    /// Adds to what an error in the core's own options expects.
    fn widen(&self, mut invalid: InvalidValue) -> InvalidValue {
        if let Some(names) = self.mutants().filter(|_| invalid.path == "mutant") {
            invalid.expected = format!("one of {}", names.join(", "));
        } else if invalid.found == format!("an unknown field `{}`", invalid.path) {
            invalid.expected.extend(self.options.iter().map(|it| format!(", `{}`", it.name)));
        }
        invalid
    }
}

/// The values of the further options in one run.
#[derive(Debug, Default)]
pub(crate) struct FurtherValues(Value);

impl FurtherValues {
    /// Outside a scenario, all further options have their defaults.
    pub(crate) const NONE: &FurtherValues = &FurtherValues(Value::Null);

    /// Reads a scenario's `options`: the core's own, and the further ones.
    pub(crate) fn read<C: Core>(mut json: Value) -> Result<(C::Options, Self), InvalidValue> {
        let (mut given, mut mutant) = (Map::new(), None);
        if let Some(fields) = json.as_object_mut() {
            given.extend(C::FURTHER.options.iter().filter_map(|it| fields.remove_entry(it.name)));
            let is_further = |name: &&mut Value| {
                C::FURTHER.mutants.iter().any(|mutant| **name == mutant.name)
                    && C::mutants().iter().all(|own| **name != *own)
            };
            mutant = fields.get_mut("mutant").filter(is_further).map(Value::take);
        }
        let mut own = C::read_options(json).map_err(|invalid| C::FURTHER.widen(invalid))?;
        let mut values = (C::FURTHER.complete)(given.into(), &mut own)?;
        if let Some(mutant) = mutant {
            values["mutant"] = mutant;
        }
        Ok((own, FurtherValues(values)))
    }

    /// The defaults of a core's further options.
    pub(crate) fn defaults<C: Core>() -> FurtherValues {
        let values = (C::FURTHER.complete)(Map::new().into(), &mut C::Options::default());
        FurtherValues(values.unwrap_or_default())
    }

    /// Adds the values to the core's own options in JSON.
    pub(crate) fn added_to(&self, mut own: Value) -> Value {
        for (name, value) in self.0.as_object().into_iter().flatten() {
            own[name] = value.clone();
        }
        own
    }

    /// The values as the struct that the core has declared.
    pub(crate) fn get<T: DeserializeOwned + Default>(&self) -> T {
        T::deserialize(&self.0).unwrap_or_default()
    }

    /// Whether this further mutant is switched on.
    pub(crate) fn is(&self, mutant: Named) -> bool {
        self.0["mutant"] == mutant.name
    }
}
