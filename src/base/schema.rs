//! JSON Schemas. Native builds make them with `schemars`; in wasm these macros expand to nothing.

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use schemars::JsonSchema as Schema;
#[cfg(target_arch = "wasm32")]
pub(crate) use synod_macros::NoSchema as Schema;

/// Gives a named schema to a type whose `Serialize` is not derived: that of another type, or one in
/// JSON. In the JSON, each name after `with` stands for the schema of its type.
macro_rules! schema {
    ($type:ident $(<$t:ident $(: $bound:path)?>)? as $name:literal $($schema:tt)+) => {
        #[cfg(not(target_arch = "wasm32"))]
        impl $(<$t $(: $bound)?>)? schemars::JsonSchema for $type $(<$t>)? {
            fn schema_name() -> std::borrow::Cow<'static, str> {
                $name.into()
            }

            fn json_schema(_generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
                $crate::base::schema!(@_generator $($schema)+)
            }
        }
    };
    (@$generator:ident like $other:ty) => {
        <$other as schemars::JsonSchema>::json_schema($generator)
    };
    (@$generator:ident $(with $($part:ident: $of:ty),+)? { $($json:tt)* }) => {{
        $($(let $part = $generator.subschema_for::<$of>();)+)?
        schemars::json_schema!({ $($json)* })
    }};
}
pub(crate) use schema;
