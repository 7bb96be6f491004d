//! The page's queries about a whole cluster. One declaration answers them and gives their JSON Schema. The page's types
//! and the manual's tables are made from that schema.

/// Declares the function `answer`, which takes the given arguments and then a query as JSON.
///
/// Each entry has a name, the fields of its query, the type of its answer, and the expression that answers it. The
/// first entry whose fields the query has is taken. Without one, the answer is null.
///
/// It also declares `define_types`. That adds the schema of the queries, and those of the types after `with`.
macro_rules! queries {
    (
        $title:literal with $($other:ty),+;
        fn answer $(<$m:ident: $bound:path>)? ($($argument:ident: $given:ty),+; $query:ident);
        $($(#[doc = $doc:literal])+
        $name:ident { $($field:ident: $type:ty),* } -> $answer:ty = $body:expr;)+
    ) => {
        // An entry without fields takes every query, and a field may only select its entry.
        #[allow(irrefutable_let_patterns, unused_variables)]
        pub(super) fn answer $(<$m: $bound>)? (
            $($argument: $given,)+
            $query: &serde_json::Value,
        ) -> serde_json::Value {
            $(if let ($(Ok($field),)*) =
                ($(<$type as serde::Deserialize>::deserialize(&$query[stringify!($field)]),)*)
            {
                let answer: $answer = $body;
                return serde_json::to_value(answer).unwrap_or_default();
            })+
            serde_json::Value::Null
        }

        #[cfg(all(feature = "hunt", not(target_arch = "wasm32")))]
        pub(crate) fn define_types(generator: &mut schemars::SchemaGenerator) {
            use $crate::base::queries::schema::{entry, field, object};
            $(generator.subschema_for::<$other>();)+
            let entries = vec![$({
                let query = vec![$(field::<$type>(stringify!($field), generator)),*];
                let answer = generator.subschema_for::<$answer>();
                entry(stringify!($name), concat!($($doc),+), query, answer)
            }),+];
            generator.definitions_mut().insert($title.to_owned(), object(entries));
        }
    };
}
pub(crate) use queries;

/// Declares the struct `Guarantees`: the rules of a protocol that its view relies on, each with the mutants that leave
/// it out. So a view asks whether a rule holds, and need not know what a mutant does.
macro_rules! guarantees {
    ($title:literal; $($(#[$doc:meta])+ $rule:ident unless $($mutant:ident)|+,)+) => {
        /// The rules that the nodes keep. A mutant breaks one or more.
        #[derive(serde::Serialize, $crate::base::Schema)]
        #[schemars(rename = $title)]
        struct Guarantees {
            $($(#[$doc])+ $rule: bool,)+
        }

        impl Guarantees {
            fn under(mutant: Option<Mutant>) -> Guarantees {
                Guarantees { $($rule: !matches!(mutant, Some($(Mutant::$mutant)|+)),)+ }
            }
        }
    };
}
pub(crate) use guarantees;

#[cfg(all(feature = "hunt", not(target_arch = "wasm32")))]
pub(crate) mod schema {
    use schemars::{JsonSchema, Schema, SchemaGenerator};
    use serde::de::DeserializeOwned;
    use serde_json::{Map, Value, json};

    pub struct Field {
        name: &'static str,
        schema: Value,
        is_required: bool,
    }

    /// A field of a query. It may be missing if it may be null.
    pub fn field<T: JsonSchema + DeserializeOwned>(
        name: &'static str,
        generator: &mut SchemaGenerator,
    ) -> Field {
        let is_required = T::deserialize(Value::Null).is_err();
        Field { name, schema: generator.subschema_for::<T>().into(), is_required }
    }

    /// A query with its answer. A query without fields is null.
    pub fn entry(name: &'static str, help: &str, query: Vec<Field>, answer: Schema) -> Field {
        let query = if query.is_empty() { json!({ "type": "null" }) } else { object(query) };
        let parts = [("query", query), ("answer", answer.into())];
        let parts = parts.map(|(name, schema)| Field { name, schema, is_required: true });
        let mut schema = object(parts.into());
        schema["description"] = help.trim().into();
        Field { name, schema, is_required: true }
    }

    pub fn object(fields: Vec<Field>) -> Value {
        let required = Vec::from_iter(fields.iter().filter(|it| it.is_required).map(|it| it.name));
        let properties = fields.into_iter().map(|it| (it.name.to_owned(), it.schema));
        json!({ "type": "object", "properties": Map::from_iter(properties), "required": required })
    }
}
