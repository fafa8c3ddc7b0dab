//! Where the compiler points when a model is wrong.

mod builds {
    #[test]
    #[ignore = "slow: compiles the SDK again"]
    fn mistakes_are_shown_at_the_field() {
        let cases = trybuild::TestCases::new();
        cases.compile_fail("tests/refused/*.rs");
        cases.pass("tests/accepted/*.rs");
    }
}
